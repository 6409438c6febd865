package scenarios

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// leftOutWhy ends the sentence about steps or assertions that do not count.
const leftOutWhy = " left out, because the run checks only invariants"

// countedAssertions returns the assertions that the run checks.
func (b *builder) countedAssertions() []Assertion {
	if !b.leavesOutClaims() {
		return b.scenario.Assert
	}
	return slices.DeleteFunc(script.Named(b.scenario.Assert), b.leavesOut)
}

// leavesOut reports whether an assertion does not apply to the run.
func (b *builder) leavesOut(a Assertion) bool {
	tooLarge := a.MaxNodes > 0 && len(b.layout.hosts) > a.MaxNodes
	return tooLarge || spec.ChecksOnlyInvariants(b.settings.Set) && !a.Invariant
}

func (b *builder) leavesOutClaims() bool {
	return spec.ChecksOnlyInvariants(b.settings.Set) || slices.ContainsFunc(b.scenario.Assert, b.leavesOut)
}

// countedVerdicts returns the verdicts on steps and assertions as they count. They say what was left out.
func (b *builder) countedVerdicts(verdicts []results.Verdict) []results.Verdict {
	if !b.leavesOutClaims() {
		return verdicts
	}
	waived := func(checker, why string) results.Verdict {
		return results.Verdict{Checker: checker, Outcome: results.Vacuous, Why: why, Waived: why}
	}
	var counted []results.Verdict
	steps := len(script.StepsOf(&b.config.Plan))
	because := leftOutWhy
	switch {
	case !spec.ChecksOnlyInvariants(b.settings.Set):
		because = " left out, because the run exceeds max_nodes"
		counted = slices.DeleteFunc(slices.Clone(verdicts), func(v results.Verdict) bool { return v.Checker != results.StepsChecker })
	case steps > 0:
		counted = append(counted, waived(results.StepsChecker, "the results of "+plural.Count(steps, "step")+leftOutWhy))
	}
	leftOut := len(b.scenario.Assert) - len(b.countedAssertions())
	why := plural.Count(leftOut, "assertion") + because
	i := slices.IndexFunc(verdicts, func(v results.Verdict) bool { return v.Checker == results.AssertionsChecker })
	switch {
	case i >= 0:
		if leftOut > 0 && verdicts[i].Outcome == results.Pass {
			verdicts[i].Why += "; " + why
		}
		counted = append(counted, verdicts[i])
	case leftOut > 0:
		counted = append(counted, waived(results.AssertionsChecker, why))
	}
	return counted
}
