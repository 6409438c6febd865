package runner

import (
	"bytes"
	"cmp"
	"context"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func infer(job string, input []byte) ([]byte, error) {
	return models.Do(context.Background(), models.Options{}, job, input)
}

// doText runs a job of a pretrained model. Its output is inexact, so the simulator records it with the plan.
func (r *Runner) doText(job *step.Run) (out []byte, work uint64, exact bool, err error) {
	work, err = gpu.TextWork(job.Kernel, job.Input)
	if err == nil && !bytes.Equal(job.Model, r.Manifest(job.Kernel)) {
		err = &gpu.InputError{Kernel: job.Kernel, What: "the job does not bring its model"}
	}
	if err != nil {
		r.count(func(s *Stats) { s.Asked++; s.Refused++ })
		return nil, 0, true, err
	}
	res := r.entry(keyOf(job))
	res.once.Do(func() {
		if res.err = r.Err(); res.err != nil { // do not repeat a download that has failed
			return
		}
		res.out, res.err = r.Infer(job.Kernel, job.Input)
		r.lock.Lock()
		defer r.lock.Unlock()
		r.setupErr = cmp.Or(r.setupErr, res.err)
	})
	if res.err != nil {
		return nil, 0, false, res.err
	}
	return res.out, work, false, nil
}

// Err returns the first failure of a valid job: this machine lacks a pretrained model or ONNX Runtime. The simulation in
// which that happened is not the one that was planned, and the caller must discard it.
func (r *Runner) Err() error {
	r.lock.Lock()
	defer r.lock.Unlock()
	return r.setupErr
}
