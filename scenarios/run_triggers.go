package scenarios

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/trigger"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The checkers derive their deadlines from the times of all faults, including those that are still to come. The time of a
// triggered fault shows only in the run. So a run with triggers is first rehearsed, without checkers and only until the
// last trigger has fired. The run itself repeats the rehearsal exactly.

func isTriggered(w sim.Window) bool { return w.Trigger != nil }

// checkTriggers checks the labels in the triggers of some windows.
func checkTriggers(windows []sim.Window) error {
	for _, w := range windows {
		err := trigger.Check(w.Trigger)
		if err != nil {
			return fmt.Errorf("trigger: %w", err)
		}
	}
	return nil
}

// rehearse runs the builder's plan until no trigger is left. The builder cannot run again.
func (b *builder) rehearse() (*sim.World, *sim.Result, error) {
	c := b.simConfig()
	c.Checkers, c.Record, c.Tape, c.Until, c.Progress = nil, nil, nil, nil, nil
	c.KeepEvents, c.Workers, c.ConcurrentCheckers = 0, 0, false
	c.Links, c.UntilTriggered = nil, true
	return b.simulate(c)
}

// timedWindows returns the windows with the times that they had in a rehearsal, without those that were never triggered.
// Without a rehearsal it returns them as they are.
func timedWindows(planned []sim.Window, rehearsal *sim.Ledger) (timed []sim.Window) {
	if rehearsal == nil {
		return planned
	}
	for i, w := range planned {
		c := &rehearsal.Causes[i]
		if w.Trigger == nil || c.Triggered {
			timed = append(timed, sim.Window{Kind: w.Kind, Begin: c.Begin, End: c.End, Args: w.Args, Lasting: w.Lasting})
		}
	}
	return timed
}

// checkRehearsal returns an error if a fault was triggered at another time than the checkers were told.
func (b *builder) checkRehearsal(res *sim.Result) error {
	if b.rehearsal == nil || res.Problem.Code == sim.Hung || res.Cut != "" {
		return nil
	}
	for i, c := range res.Ledger.Causes {
		was := &b.rehearsal.Causes[i]
		if c.Triggered != was.Triggered || c.Begin != was.Begin {
			return fmt.Errorf("fault %d (%s) was triggered differently in two runs of one plan, so a node, client or fault is not deterministic",
				c.Cause, c.Kind)
		}
	}
	return nil
}

// neverTriggered returns the trigger of a kind of fault none of whose windows began, or nil.
func (b *builder) neverTriggered(kind string, l *sim.Ledger) *sim.Trigger {
	windows := b.config.Plan.Faults
	began := func(c sim.CauseCount) bool {
		return c.Kind == kind && (c.Triggered || !isTriggered(windows[c.Cause-1]))
	}
	first := slices.IndexFunc(windows, func(w sim.Window) bool { return w.Kind == kind })
	if first < 0 || slices.ContainsFunc(l.Causes, began) {
		return nil
	}
	return windows[first].Trigger
}
