package search

import (
	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// This file measures how much a failure depends on the network seed. A plan that fails only with its own timing may pass after any
// change of the node, and so is a poor test of a fix.

// runsForRobust is the part of the budget that the reductions leave to findRobust.
// That is up to a fifth, for whole measurements and one record.
func (s *shrinker) runsForRobust() int {
	const mostMeasurements = 5
	measurements := min((s.o.Tries/5-1)/otherSeeds, mostMeasurements)
	if measurements <= 0 {
		return 0
	}
	return measurements*otherSeeds + 1
}

// stabilityOf runs a plan with the other network seeds, in parallel. It counts none if it is interrupted.
func (s *shrinker) stabilityOf(p *scenarios.PlanFile) shrunk.Stability {
	s.doing = "trying other network seeds"
	s.reportProgress()
	held := make([]bool, otherSeeds)
	inorder.Each(otherSeeds, s.o.Jobs, func(i int) {
		other := shrunk.WithOtherSeed(*p, i+1)
		held[i] = s.recurs(&other)
	})
	if s.o.Context.Err() != nil {
		return shrunk.Stability{}
	}
	s.out.Tries += otherSeeds
	stability := shrunk.Stability{Seeds: otherSeeds}
	for _, h := range held {
		if h {
			stability.Failing++
		}
	}
	return stability
}

// recurs reports whether a variation of a plan has the preserved failure.
func (s *shrinker) recurs(p *scenarios.PlanFile) bool {
	r, err := s.run(s.o.Context, p, trialSettings{onlyChecker: s.out.trials.onlyChecker})
	if err != nil {
		return false
	}
	problem, hasProblem := ProblemKind(r)
	return shrunk.Recurs(r, s.kind.Name()) || hasProblem && problem == s.kind
}

// findRobust returns nil unless the result fails with fewer other network seeds than the input. It then bisects the plans between
// them for the last one that does not, as far as the budget allows.
func (s *shrinker) findRobust() (*Shrunk, error) {
	mayMeasure := func() bool { return s.out.Tries+otherSeeds < s.o.Tries && s.o.Context.Err() == nil } // one run is for the record
	robust, fragile := 0, len(s.adopted)-1
	if !s.out.Fragile() || robust == fragile || !mayMeasure() {
		return nil, nil
	}
	input := s.stabilityOf(s.adopted[robust])
	if input.Failing <= s.out.Failing {
		return nil, nil
	}
	best := input
	for fragile-robust > 1 && mayMeasure() {
		middle := (robust + fragile) / 2
		if stability := s.stabilityOf(s.adopted[middle]); stability.Failing >= input.Failing {
			robust, best = middle, stability
		} else {
			fragile = middle
		}
	}
	out := s.out
	out.Lucks, out.Failing = best.Seeds, best.Failing
	_, err := s.complete(&out, s.adopted[robust])
	return &out, err
}
