package model

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// BetweenSteps returns a checker that lets c inspect hosts only between their steps. The state of a host whose effects still
// wait for its CPU time is ahead of its events, so it is not up for c's views, like one that is still opening its disk.
func BetweenSteps(c sim.Checker) sim.Checker { return betweenSteps{c} }

type betweenSteps struct{ sim.Checker }

func (c betweenSteps) Sample(at time.Duration, v sim.View) { c.Checker.Sample(at, steadyView{v}) }

func (c betweenSteps) Verdict(end sim.End) sim.Verdict {
	end.View = steadyView{end.View}
	return c.Checker.Verdict(end)
}

type stepper interface{ MidStep(sim.HostID) bool }

var _ stepper = (*sim.World)(nil)

type steadyView struct{ sim.View }

func (v steadyView) Up(h sim.HostID) bool {
	world, hasSteps := v.View.(stepper)
	return v.View.Up(h) && (!hasSteps || !world.MidStep(h))
}

func (v steadyView) Inspect(h sim.HostID, query string) []byte {
	if !v.Up(h) {
		return nil
	}
	return v.View.Inspect(h, query)
}
