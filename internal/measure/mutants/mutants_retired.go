package mutants

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/results"
)

// whyRetired says that the build waives the rule which a mutant's file predicts, or returns "". Such a mutant is not even built, for
// the mechanism that it edits may be gone.
func (m *Mutant) whyRetired(waivers []results.WaivedRule) string {
	why := conformance.WhyIn(waivers, m.Property)
	if why == "" {
		return ""
	}
	return "this build waives " + m.Property + ": " + why
}

// whyRetiredIn is whyRetired for a mutant that predicts only a checker, after a run in which that did not fail. It says that the
// checker found a rule violated which the build waives, or returns "".
func (m *Mutant) whyRetiredIn(r *results.Record) string {
	if r == nil || m.Property != "" {
		return ""
	}
	v, _ := r.Verdict(m.CaughtBy)
	i := slices.IndexFunc(v.Excused, func(x results.Violation) bool { return conformance.WhyIn(r.WaivedRules, x.Property) != "" })
	if i < 0 || v.Outcome == results.Fail {
		return ""
	}
	violated := Mutant{Property: v.Excused[i].Property}
	return "of its checker's properties it violates only waived rules; " + violated.whyRetired(r.WaivedRules)
}

// withoutRetired removes the mutants that whyRetired names, and returns their results.
func withoutRetired(list []Mutant, waivers []results.WaivedRule) (rest []Mutant, retired []Fate) {
	for i := range list {
		f := list[i].untestedFate()
		f.Status, f.Why = Retired, list[i].whyRetired(waivers)
		if f.Why == "" {
			rest = append(rest, list[i])
		} else {
			retired = append(retired, f)
		}
	}
	return rest, retired
}
