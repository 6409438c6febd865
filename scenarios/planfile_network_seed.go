package scenarios

import "github.com/lifegraph-os/lgos-sim/sim"

// HasRandomNetwork reports whether the network seed decides anything outside the fault windows of the plan.
func (p *PlanFile) HasRandomNetwork() bool {
	n := p.Scenario.Network
	return n.Jitter > 0 || n.JitterTime > 0 || n.Loss > 0 || n.Duplicate > 0 || n.Reorder > 0
}

// NeedsJitter reports whether WithNetworkSeed adds jitter to the plan. The times and thresholds of assertions hold only for the
// network that they were written for, so with jitter they could fail on a correct node.
func (p *PlanFile) NeedsJitter() bool {
	return !p.HasRandomNetwork() && len(p.Scenario.Assert) == 0
}

// WithNetworkSeed returns the plan that replay --luck runs: one in which the seed decides the timing of the whole run.
func (p *PlanFile) WithNetworkSeed(seed uint64) PlanFile {
	q := *p
	q.LuckAt = sim.Perturb{} // otherwise all seeds would give way to one from that time on
	if q.NeedsJitter() {
		q = q.Jittered()
	}
	q.Settings.Luck = seed
	return q
}
