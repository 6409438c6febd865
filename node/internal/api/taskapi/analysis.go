package taskapi

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/analysis"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// costElement is the virtual CPU cost of reading and encoding a vertex or an edge, as in a query.
const costElement = 250 * time.Nanosecond

// Analyze implements kit.Analyst. The request's fields have been checked against the analysis's.
func Analyze(h Host, r module.Request, ask func() (analysis.Question, error)) error {
	var spec tasks.Spec
	err := codec.Lenient.Decode(r.Body, &spec)
	if err != nil {
		return err
	}
	err = h.Tasks().MaySubmit(r.Log)
	if err != nil {
		return err
	}
	q, err := ask()
	if err != nil {
		return err
	}
	h.Effects().Cost += costElement * time.Duration(len(q.Vertices)+len(q.From))
	job, err := q.Job(spec.Verify == tasks.Bisection)
	if err != nil {
		return err
	}
	if int64(job.Steps)*int64(len(job.Input)) > tasks.MaxStepBytes {
		return step.DenyLimit.Errorf("bisection keeps %d states of %d bytes, and the limit is %d bytes in all; use fewer rounds",
			job.Steps, len(job.Input), tasks.MaxStepBytes)
	}
	spec.Name = job.Name
	spec.Input = job.Input
	spec.Steps = job.Steps
	spec.Legend = job.Legend
	if spec.Verify == tasks.Bisection && job.Steps == 1 {
		err = spec.BisectOneStep()
	}
	if err == nil {
		_, err = h.Tasks().SubmitFor(r.ID, r.Log, spec, watcher(h, r.ID))
	}
	return err
}
