package convergence_test

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// expect ends the run and requires that the first violation is of the property, or that the checker passes if property
// is "". If several rules share the property, detail is the part of the violation's text that tells them apart.
func expect(t *testing.T, s *checktest.Fixture, property, detail string) sim.Verdict {
	t.Helper()
	v := s.Finish()["convergence"]
	if property == "" && v.Outcome != sim.Pass || property != "" && (len(v.Violations) == 0 ||
		v.Violations[0].Property != "convergence/"+property || !strings.Contains(v.Violations[0].String(), detail)) {
		t.Fatalf("%v: %s\nwant property %q with %q", v.Outcome, v.Why, property, detail)
	}
	return v
}

// ifDetail returns the property for a case that expects a violation, and "" for one that does not.
func ifDetail(detail, property string) string {
	if detail == "" {
		return ""
	}
	return property
}

// resultOf returns the counts of one property.
func resultOf(t *testing.T, v sim.Verdict, property string) sim.PropertyResult {
	t.Helper()
	for _, p := range v.Properties {
		if p.ID == "convergence/"+property {
			return p
		}
	}
	t.Fatalf("property %s is not declared", property)
	return sim.PropertyResult{}
}
