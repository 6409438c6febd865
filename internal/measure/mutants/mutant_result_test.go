package mutants

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// TestMutantPredictsProperty checks that a predicted property must be violated, and which property a report names.
func TestMutantPredictsProperty(t *testing.T) {
	r := &results.Record{Outcome: results.Fail, Verdicts: []results.Verdict{{
		Checker: "policy", Outcome: results.Fail, Violations: []results.Violation{{Property: "policy/a"}, {Property: "policy/b"}},
	}}}
	for predicted, want := range map[string]string{"": "policy/a", "policy/b": "policy/b", "policy/c": ""} {
		m := &Mutant{CaughtBy: "policy", Property: predicted}
		status, _, why := verdict(m, r, "")
		if got := catchingProperty(m, r); got != want || (status == Killed) != (want != "") {
			t.Errorf("predicted %q: %s by %q (%s), want %q", predicted, status, got, why, want)
		}
	}
	m := Mutant{File: "a.go", Find: "a", About: "a", Scenario: "calm-day", CaughtBy: "bounds", Silent: []string{"policy"}}
	for property, want := range map[string]string{search.PropertiesOf("bounds")[0]: "", search.PropertiesOf("signaling")[0]: "property"} {
		m.Property = property
		if field, why := m.check(); field != want {
			t.Errorf("%s: field %q (%s), want %q", property, field, why, want)
		}
	}
}
