package explain

import (
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// FirstDifference describes where the run of a plan first differs from that of a base, which does not have the failure. Its error says
// why there is no such cause. A search.Predecessor provides one.
type FirstDifference = func(plan *scenarios.PlanFile, rec *results.Record, failure *results.Verdict) (string, error)

// compareWithBase makes the first difference the cause. If there is none, the explanation stands without it.
func (x *explainer) compareWithBase(r *Report) {
	x.opts.Say("comparing the run with that of the base")
	cause, err := x.opts.FirstDifference(x.plan, x.rec, &r.Verdict)
	if err != nil {
		r.conclusions = append(r.conclusions, conclusion{"change", err.Error()})
		return
	}
	r.Cause = cause
}
