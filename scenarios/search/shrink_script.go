package search

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Unlike a checker's property, an assertion or a step's expected reply is easily made to fail by removing what it is
// about: a count is wrong once nothing is sent. This file keeps shrinking from doing that.

// scripted reports whether the preserved failure is that of a step or an assertion.
func (s *shrinker) scripted() bool { return slices.Contains(results.ScriptCheckers(), s.kind.Checker) }

// withoutOtherExpectations removes the assertions that are not the preserved failure. If that is no step or assertion,
// the steps also lose their expected replies, so that the shrunk plan passes once its bug is fixed.
func (s *shrinker) withoutOtherExpectations(p *scenarios.PlanFile) *scenarios.PlanFile {
	q := *p
	q.Scenario.Assert = slices.DeleteFunc(script.Named(p.Scenario.Assert), func(a scenarios.Assertion) bool {
		return results.AssertionsChecker+"/"+a.Name != s.kind.Reason
	})
	q.Plan.Scripts = slices.Clone(p.Plan.Scripts)
	for i, sc := range q.Plan.Scripts {
		if sc.Kind == script.StepKind && !s.scripted() {
			q.Plan.Scripts[i] = script.WithAnyReply(sc)
		}
	}
	return &q
}

// withValidSteps adjusts a candidate: it restores the steps that the failure is about, and removes those that use the
// name of a removed step. It returns nil if the candidate cannot show the same failure.
func (s *shrinker) withValidSteps(p *scenarios.PlanFile) *scenarios.PlanFile {
	if p == nil || s.cur == nil {
		return p
	}
	if s.scripted() && !sameTiming(&p.Scenario, &s.cur.Scenario) {
		return nil
	}
	owned := func(sc sim.Script) bool { return script.Owns(sc.Kind) }
	if !slices.ContainsFunc(s.cur.Plan.Scripts, owned) {
		return p
	}
	takesPart := func(h sim.HostID) bool { return p.Settings.Hosts.IsZero() || p.Settings.Hosts.Has(h) }
	remaining := map[string]sim.Script{} // the candidate's steps, by name
	for _, sc := range p.Plan.Scripts {
		if step, err := script.ParseStep(sc); sc.Kind == script.StepKind && err == nil {
			remaining[step.Label] = sc
		}
	}
	q := *p
	q.Plan.Scripts = slices.DeleteFunc(slices.Clone(p.Plan.Scripts), func(sc sim.Script) bool {
		return sc.Kind == script.StepKind || sc.Kind == script.SessionKind && s.scripted()
	})
	for _, sc := range s.cur.Plan.Scripts {
		if sc.Kind == script.SessionKind && s.scripted() && takesPart(sc.Host) {
			q.Plan.Scripts = append(q.Plan.Scripts, sc)
		}
		step, err := script.ParseStep(sc)
		if sc.Kind != script.StepKind || err != nil {
			continue
		}
		kept, remains := remaining[step.Label]
		switch needed := slices.Contains(s.violation.Steps, step.Label); {
		case needed && !takesPart(sc.Host):
			return nil
		case remains:
			q.Plan.Scripts = append(q.Plan.Scripts, kept)
		case needed:
			q.Plan.Scripts = append(q.Plan.Scripts, sc)
		}
	}
	q.Plan.Scripts = script.WithoutOrphans(q.Plan.Scripts, s.cur.Plan.Scripts)
	return &q
}

// sameTiming reports whether two scenarios have the same latencies and node settings, on which the times and thresholds
// of assertions depend.
func sameTiming(a, b *scenarios.Scenario) bool {
	return a.Network.Kind == b.Network.Kind && a.Network.Latency == b.Network.Latency && a.Network.Congestion == b.Network.Congestion &&
		a.Node == b.Node && a.Disk == b.Disk
}

// sameScriptFailure reports whether a run's step or assertion fails for the same reason as the original's: no other
// step has begun to fail, a value that was too low is no lower, one that was too high is still too high, any other is
// the same, and what held at the end still does.
func (s *shrinker) sameScriptFailure(r *results.Record) bool {
	v, violated := r.Failure(s.kind.Reason)
	if !violated || slices.ContainsFunc(failedSteps(r), func(id string) bool { return !slices.Contains(s.failedSteps, id) }) {
		return false
	}
	was, now := s.violation, v.FirstViolation()
	switch {
	case was.Want != now.Want || was.HeldAtEnd && !now.HeldAtEnd:
		return false
	case was.Gap < 0:
		return was.Gap <= now.Gap && now.Gap < 0
	case was.Gap > 0:
		return now.Gap > 0 && s.bound.allowsGap(now.Gap)
	}
	return was.Got == now.Got
}

// failedSteps returns the properties of the steps that were not answered as expected.
func failedSteps(r *results.Record) (ids []string) {
	v, _ := r.Verdict(results.StepsChecker)
	for _, x := range v.Violations {
		ids = append(ids, x.Property)
	}
	return ids
}
