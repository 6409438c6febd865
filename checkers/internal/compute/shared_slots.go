package compute

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// observeSharedSlots records the hosts whose public tasks may have to wait: they share their job slots with private
// jobs, or their user has set limits. It reports whether the event concerns a private job, which the checks of public
// tasks ignore.
func (c *Checker) observeSharedSlots(e *sim.Event) (private bool) {
	var job uint64
	switch e.Kind {
	case sim.OnRun:
		job = e.Effect.(*step.Run).ID
	case sim.OnJobDone:
		job = e.Input.(*step.JobDone).ID
		if decode.IsTaskID(job) {
			c.recordTriggers(e) // its slot is free
		}
	case sim.OnRequest:
		if r := c.History.RequestByID[model.RequestID{Host: e.Host, ID: e.Input.(*step.Request).ID}]; r != nil && r.Kind == "set_terms" {
			t, _ := c.History.RequestedTerms(r)
			c.limited[e.Host] = c.limited[e.Host] || t.Share < 100 || t.Hours != nil || t.Battery > 0 || t.Kinds != nil
		}
	}
	c.ranPrivate[e.Host] = c.ranPrivate[e.Host] || decode.IsTaskID(job)
	return decode.IsTaskID(job) || model.OfAgent(job) || model.OfModule(job) // jobs for the host's own user take no slot
}
