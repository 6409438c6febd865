package runner

import (
	"bytes"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// doCustom runs a job of a Custom kernel. Its output is always the Reference's.
//
// A self-test shows little of an arbitrary shader: exp may have the reference's bits on every case, and others on the next
// input. A host that got those would make the digest depend on the device. So a GPU only computes the job as well, to be checked.
func (r *Runner) doCustom(k gpu.Kernel, job *step.Run) (out []byte, work uint64, exact bool, err error) {
	in, err := k.Parse(job.Input)
	if err != nil {
		r.count(func(s *Stats) { s.Asked++; s.Refused++ })
		return nil, 0, true, err
	}
	res := r.entry(keyOf(job))
	res.once.Do(func() {
		res.out, _, res.err = k.Reference(job.Input)
		if res.err != nil {
			return
		}
		if err := r.checkShader(k, job.Input, res.out); err != nil {
			r.countFallback(fmt.Errorf("%w for the header %v", err, in.Fields))
		}
	})
	if res.err != nil {
		r.count(func(s *Stats) { s.Refused++ })
		return nil, 0, true, res.err
	}
	return res.out, in.Work, true, nil
}

// checkShader runs a job on the GPU, if that may run it, and compares the output.
func (r *Runner) checkShader(k gpu.Kernel, input, want []byte) error {
	if !r.device.Has(k.Name) { // this opens a lazy device, so it must come first
		return nil
	}
	if info := r.device.Info(); info.Kind == device.CPU || info.Excludes(k.Name) {
		return nil
	}
	got, err := r.device.Do(k.Name, input)
	if err != nil || bytes.Equal(got, want) || k.Floats && k.Close(input, got, want) {
		return err
	}
	return fmt.Errorf("%s differs from its reference", k.Name)
}
