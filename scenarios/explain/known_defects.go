package explain

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/results"
)

// A violation that a known defect of a release explains fails nothing, but it has a story like any other.

// earliestDefect returns the known defect that showed first, or nil. A name restricts it to a checker or a property.
func earliestDefect(r *results.Record, name string) (first *results.KnownDefect) {
	for _, v := range r.Verdicts {
		for i := range v.Known {
			k := &v.Known[i]
			isNamed := name == "" || name == v.Checker || name == k.First.Property
			if isNamed && (first == nil || k.First.At < first.First.At) {
				first = k
			}
		}
	}
	return first
}

// verdictOfDefect returns a verdict that has the first violation by a known defect in a run, or nil if the run has none.
func verdictOfDefect(r *results.Record, defect *results.KnownDefect) *results.Verdict {
	for _, v := range r.Verdicts {
		for _, k := range v.Known {
			isSameDefect := k.Build == defect.Build && k.Defect == defect.Defect
			if !isSameDefect || k.First.Property != defect.First.Property || k.First.Space != defect.First.Space {
				continue
			}
			v.Violations = []results.Violation{{}, k.First} // Focus words only a violation that is not the first
			v, _ = v.Focus(k.First.Property)
			v.Violations = v.Violations[:1]
			return &v
		}
	}
	return nil
}

// describeDefect names the known defect behind the violation, or returns "" if there is none.
func (r *Report) describeDefect() string {
	k := r.defect
	if k == nil {
		return ""
	}
	return fmt.Sprintf("%s %s (%s); this is a known defect, so it does not fail the run", k.Build, k.What, k.Defect)
}
