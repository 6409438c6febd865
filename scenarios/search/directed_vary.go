package search

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// vary returns a variation of a run that has made a difference at some moments.
func vary(dice stream, parent *subject, moments []probed.Moment) *directedTrial {
	x := &subject{name: parent.name}
	return &directedTrial{subject: x, build: func() (*scenarios.PlanFile, error) {
		p, err := scenarios.ReadPlan(results.PlanName, parent.plan)
		if err != nil {
			return nil, err
		}
		p, how := varyPlan(dice, forAnyFault(p), moments)
		x.name += ", with " + how
		return p, nil
	}}
}

// varyPlan changes the requests around one of the moments, and says how. Where that is not possible, it changes only the network seed.
func varyPlan(dice stream, p *scenarios.PlanFile, moments []probed.Moment) (_ *scenarios.PlanFile, how string) {
	if len(moments) == 0 {
		p.Settings.Luck, p.LuckAt = dice.seed(), sim.Perturb{}
		return p, "another network seed"
	}
	m := moments[dice.IntN(len(moments))]
	if len(p.Scenario.Expect) > 0 { // fewer requests could remove the cause of an expected failure
		return p, reseedAfter(dice, p, m)
	}
	return varyRequests(dice, p, m)
}

// reseedAfter changes the network seed after a moment. A plan can do that once, so an earlier change gives way.
func reseedAfter(dice stream, p *scenarios.PlanFile, m probed.Moment) string {
	from := m.At + 1
	if p.LuckAt.Luck != 0 {
		from = min(from, p.LuckAt.From)
	}
	p.LuckAt = sim.Perturb{Luck: dice.seed(), From: from}
	return fmt.Sprintf("another network seed from %v", from.Round(time.Millisecond))
}
