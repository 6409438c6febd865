package node

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// moduleWork holds what modules wait for through module.Worker.
type moduleWork struct {
	lastJob uint64
	jobs    map[uint64]func([]byte, error) // by the job's id
	parts   map[uint64]func(op.ID, error)  // by the request's id
	durable map[op.ID]func(durable bool)
	pairs   map[uint64]*pairedWrite // by the request's id
}

// boot prepares the ids of jobs, whose top byte is 'J'. They must differ from those of earlier boots.
func (w *moduleWork) boot(entropy [32]byte) {
	sum := sha256.Sum256(append(entropy[:], "jobs"...))
	*w = moduleWork{lastJob: 'J'<<56 | binary.BigEndian.Uint64(sum[:])>>9}
}

// RunJob implements module.Worker.
func (h host) RunJob(name string, input []byte, done func([]byte, error)) {
	model, missing := h.n.compute.Model(name, h.n.out)
	if missing == nil {
		h.startJob(name, input, done).Model = model
		return
	}
	h.startJob(step.Fetch, missing, func(file []byte, err error) {
		if h.n.compute.StoreModel(name, file, h.n.out) {
			h.RunJob(name, input, done)
			return
		}
		done(nil, fmt.Errorf("the model of %s could not be fetched: %w", name, cmp.Or(err, errors.New("the file has the wrong hash"))))
	})
}

func (h host) startJob(name string, input []byte, done func([]byte, error)) *step.Run {
	w := &h.n.work
	w.lastJob++
	if w.jobs == nil {
		w.jobs = map[uint64]func([]byte, error){}
	}
	w.jobs[w.lastJob] = done
	return h.n.out.Run(w.lastJob, name, input)
}

// jobDone takes the result of a job, if it is a module's.
func (w *moduleWork) jobDone(in *step.JobDone) {
	done := w.jobs[in.ID]
	switch delete(w.jobs, in.ID); {
	case done == nil:
	case in.Err != "":
		done(nil, errors.New(in.Err))
	default:
		done(in.Out, nil)
	}
}

// AuthorPart implements module.Worker.
func (h host) AuthorPart(r module.Request, d op.Draft, saved func(op.ID, error)) error {
	if err := h.Author(r, d); err != nil {
		return err
	}
	if h.n.work.parts == nil {
		h.n.work.parts = map[uint64]func(op.ID, error){}
	}
	h.n.work.parts[r.ID] = saved
	return nil
}

// takePart returns the function that waits for the commit of a request's operation, or nil.
func (w *moduleWork) takePart(request uint64) func(op.ID, error) {
	saved := w.parts[request]
	delete(w.parts, request)
	return saved
}

// OnDurable implements module.Worker.
func (h host) OnDurable(id op.ID, then func(durable bool)) {
	if h.n.work.durable == nil {
		h.n.work.durable = map[op.ID]func(bool){}
	}
	h.n.work.durable[id] = then
}

// endPart calls the function that waits for an operation to become durable, if there is one.
func (w *moduleWork) endPart(id op.ID, durable bool) {
	then := w.durable[id]
	delete(w.durable, id)
	if then != nil {
		then(durable)
	}
}
