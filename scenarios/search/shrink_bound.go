package search

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A metric sums up a whole run, so a smaller run can break its bound for a reason of its own. Once little work is left, a write
// that waits for the first connections decides a percentile, and the idle traffic decides a ratio. No fix would make such a plan
// pass. Three rules keep the original failure:
//
//   - If the bound holds without some fault or other disturbance, each candidate must fail with it, and not fail without it.
//   - An upper bound on a percentile is narrowed to a period in which the original's slow work began.
//   - If neither applies, the value may not move much further from the bound. What grows as work is removed is not caused by it.

// failedBound is what candidates must keep of a failed bound on a metric. The zero value demands nothing.
type failedBound struct {
	causes []disturbance     // without all of which the original run does not fail
	maxGap float64           // by which a value may be too high; 0 means any
	holds  map[[32]byte]bool // whether the bound holds, by the key of each plan that was run without disturbances
}

// gapGrowth allows for the noise in a value when a run changes.
const gapGrowth = 1.25

// disturbance is a part of a plan that can make a correct node break a bound.
type disturbance struct {
	name   string
	remove func(p *scenarios.PlanFile) // replaces the slices that it changes
}

// disturbancesOf lists a plan's kinds of faults, its Byzantine hosts, and the impairments of its network.
func disturbancesOf(p *scenarios.PlanFile) (all []disturbance) {
	var kinds []string
	for _, w := range p.Plan.Faults {
		kinds = append(kinds, w.Kind)
	}
	slices.Sort(kinds)
	for _, kind := range slices.Compact(kinds) {
		all = append(all, disturbance{"the fault " + kind, func(p *scenarios.PlanFile) {
			p.Plan.Faults = slices.DeleteFunc(slices.Clone(p.Plan.Faults), func(w sim.Window) bool { return w.Kind == kind })
		}})
	}
	all = append(all,
		disturbance{"the Byzantine hosts", func(p *scenarios.PlanFile) {
			p.Scenario.Groups = slices.Clone(p.Scenario.Groups)
			for i := range p.Scenario.Groups {
				p.Scenario.Groups[i].Liar = nil
			}
		}},
		disturbance{"the network's unreliability", func(p *scenarios.PlanFile) {
			n := &p.Scenario.Network
			n.Loss, n.Duplicate, n.Reorder = 0, 0, 0
		}},
		disturbance{"the limited rates", func(p *scenarios.PlanFile) {
			p.Scenario.Groups = slices.Clone(p.Scenario.Groups)
			spec.RemoveRates(&p.Scenario)
		}},
	)
	return slices.DeleteFunc(all, func(d disturbance) bool { return !d.isIn(p) })
}

func (d disturbance) isIn(p *scenarios.PlanFile) bool { return keyOf(undisturbed(p, d)) != keyOf(p) }

// undisturbed returns a plan without some disturbances.
func undisturbed(p *scenarios.PlanFile, list ...disturbance) *scenarios.PlanFile {
	q := *p
	for _, d := range list {
		d.remove(&q)
	}
	return &q
}

// pinBound applies the rules above if the preserved failure is that of a bound on a metric.
func (s *shrinker) pinBound() {
	assertions := script.Named(s.cur.Scenario.Assert)
	i := slices.IndexFunc(assertions, func(a scenarios.Assertion) bool {
		return a.Metric != "" && results.AssertionsChecker+"/"+a.Name == s.kind.Reason
	})
	if i < 0 || countsEffectsOfFault(assertions[i], s.cur) {
		return
	}
	s.doing = "finding the cause"
	s.bound.holds = map[[32]byte]bool{}
	s.bound.causes = s.findCauses()
	narrowed := s.adoptAny("narrowing the bound", s.narrowedBounds(assertions[i]))
	if !narrowed && len(s.bound.causes) == 0 {
		s.bound.maxGap = gapGrowth * max(s.violation.Gap, 0)
	}
}

// countsEffectsOfFault reports whether a bound is on what one of a plan's faults did. It names its cause itself, and a plan
// without that fault is not valid.
func countsEffectsOfFault(a scenarios.Assertion, p *scenarios.PlanFile) bool {
	return slices.ContainsFunc(p.Plan.Faults, func(w sim.Window) bool { return strings.HasPrefix(a.Metric, w.Kind+"/") })
}

// findCauses returns the disturbances of which the failure needs each or, if there are none, all those of which it needs some.
func (s *shrinker) findCauses() []disturbance {
	explain := func(list ...disturbance) bool {
		return len(list) > 0 && !s.exhausted() && s.boundHolds(undisturbed(s.cur, list...))
	}
	all := disturbancesOf(s.cur)
	needed := slices.DeleteFunc(slices.Clone(all), func(d disturbance) bool { return !explain(d) })
	switch {
	case explain(needed...):
		return needed
	case len(needed) > 0:
		return needed[:1]
	case explain(all...):
		return all
	}
	return nil
}

// boundHolds runs a plan, and reports whether it reaches its end without the preserved failure.
func (s *shrinker) boundHolds(p *scenarios.PlanFile) bool {
	key := keyOf(p)
	holds, known := s.bound.holds[key]
	if known {
		return holds
	}
	s.out.Tries++
	r, err := s.run(s.o.Context, p, s.out.trials)
	if err == nil && r.Cut == "" && r.Broke == "" {
		_, violated := r.Failure(s.kind.Reason)
		holds = !violated
	}
	s.bound.holds[key] = holds
	s.reportProgress()
	return holds
}

// narrowedBounds returns the plan with an upper bound on a percentile limited to periods of its slow work, and nothing for
// another bound.
func (s *shrinker) narrowedBounds(a scenarios.Assertion) (list []*scenarios.PlanFile) {
	slowWork := script.NewSlowWork(a)
	if slowWork == nil || s.violation.Gap < 0 || s.exhausted() {
		return nil
	}
	withBound := func(a scenarios.Assertion) *scenarios.PlanFile {
		q := *s.cur
		q.Scenario.Assert = []scenarios.Assertion{a}
		return &q
	}
	set := s.o.Base
	set.Observe, set.Limits.MaxEvents = slowWork, s.maxEvents
	s.out.trials.applyTo(&set)
	s.out.Tries++
	_, err := runCandidate(s.o.Context, withBound(slowWork.Sampled()), set, s.o.Run)
	if err != nil {
		return nil
	}
	for _, narrowed := range slowWork.Narrowed() {
		list = append(list, withBound(narrowed))
	}
	return list
}

// failsByCause reports whether a failing candidate owes that to the causes of the original failure, as far as they are known.
func (s *shrinker) failsByCause(p *scenarios.PlanFile) bool {
	return len(s.bound.causes) == 0 || s.boundHolds(undisturbed(p, s.bound.causes...))
}

// lostCause reports whether a candidate has none of the causes, so that it need not be run.
func (b *failedBound) lostCause(p *scenarios.PlanFile) bool {
	return len(b.causes) > 0 && b.causeIn(p) == ""
}

// causeIn names the causes that a plan has.
func (b *failedBound) causeIn(p *scenarios.PlanFile) string {
	var names []string
	for _, d := range b.causes {
		if d.isIn(p) {
			names = append(names, d.name)
		}
	}
	return strings.Join(names, " and ")
}

func (b *failedBound) allowsGap(gap float64) bool { return b.maxGap == 0 || gap <= b.maxGap }
