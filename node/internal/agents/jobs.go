package agents

import (
	"errors"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// compute has a job computed, by workers or by the host's own device, and calls done in a later Flush.
func (r *run) compute(name string, input []byte, onWorkers bool, done func(output []byte, err error)) {
	if onWorkers && len(r.scopesRead) > 0 {
		r.resume = func() { done(nil, errPrivateJob()) }
		return
	}
	if onWorkers {
		r.submit(name, input, done)
		return
	}
	out := r.host.Effects()
	model, missing := r.host.Compute().Model(name, out)
	if missing != nil {
		out.Run(r.current(), step.Fetch, missing)
		r.onJob = func(fetched *step.JobDone) {
			if r.host.Compute().StoreModel(name, fetched.Out, r.host.Effects()) {
				r.compute(name, input, false, done)
			} else {
				done(nil, step.DenyNotFound.Errorf("the model %s could not be fetched", name))
			}
		}
		return
	}
	out.Run(r.current(), name, input).Model = model
	r.onJob = func(job *step.JobDone) {
		if job.Err != "" {
			done(nil, errors.New(job.Err))
		} else {
			done(job.Out, nil)
		}
	}
}

// submit makes a job a private task. The run goes on with the task's first result, and ignores a later revision.
func (r *run) submit(name string, input []byte, done func(output []byte, err error)) {
	ended := false
	watch := func(u tasks.Update) {
		if !ended && (u.State == tasks.Done || u.State == tasks.Failed) {
			ended, r.resume = true, func() { done(u.Output, u.Err) }
		}
	}
	left := max(r.deadline-r.host.Now(), 0)/time.Millisecond + 1
	id, err := r.host.Tasks().Submit(r.log, tasks.Spec{Name: name, Input: input, Verify: r.Verify, Deadline: uint32(left)}, watch)
	if err != nil {
		r.resume = func() { done(nil, err) }
		return
	}
	r.note(step.AgentTask, r.current(), r.host.Tasks().NoteData(r.log, id, input)).Op = id
}
