package search

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const fourSpaces = `
name: four-spaces
nodes: 5
duration: 5s
network: {kind: fixed, latency: 20ms}
spaces: [a, b, c, d]
charters: [{space: b, version: 2}]
groups:
  - {name: ann, count: 1, all: true, role: owner}
  - {name: bob, count: 1, spaces: [a], role: member}
  - {name: team, all: true, role: member}
steps:
  - {at: 2s, by: ann, space: a, do: create_channel, with: {name: one}}
  - {at: 3s, by: ann, space: c, do: create_channel, with: {name: two}}
`

func planOfFourSpaces(t *testing.T) *scenarios.PlanFile {
	t.Helper()
	s, err := scenarios.Parse("four-spaces.yaml", []byte(fourSpaces))
	if err != nil {
		t.Fatal(err)
	}
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// TestKeepSpaces checks that the requests of a space still succeed once the spaces before it are gone, which changes its id.
func TestKeepSpaces(t *testing.T) {
	p := new(shrinker).keepSpaces(withoutGenerators(planOfFourSpaces(t)), []int{2})
	if p == nil {
		t.Fatal("there is no plan with only the space c")
	}
	if size := sizeOf(p); !slices.Equal(p.Scenario.Spaces, []string{"c"}) || size.Hosts != 4 || size.Requests != 1 {
		t.Errorf("left are the spaces %v, and %v", p.Scenario.Spaces, size)
	}
	o, err := p.Run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	if v, _ := o.Record.Verdict("delivery"); o.Record.Outcome != results.Pass || v.Checked == 0 {
		t.Errorf("%s with %d deliveries: %s", o.Record.Outcome, v.Checked, o.Record.Why)
	}
}

// TestShrinkKeepsRobustPlan has a failure that needs the space c. It depends on the network seed once the plan has fewer spaces than
// a given number.
func TestShrinkKeepsRobustPlan(t *testing.T) {
	for _, c := range []struct{ robustFrom, want int }{{1, 0}, {2, 2}, {4, 4}, {5, 0}} {
		run := func(_ context.Context, p *scenarios.PlanFile, _ scenarios.Settings) (*results.Record, error) {
			spaces := p.Scenario.Spaces
			if !slices.Contains(spaces, "c") || p.Settings.Luck != 0 && len(spaces) < c.robustFrom {
				return &results.Record{Outcome: results.Pass}, nil
			}
			v := results.Verdict{Checker: "delivery", Outcome: results.Fail, Why: "late", Violations: []results.Violation{{Property: "delivery/late"}}}
			return &results.Record{Outcome: results.Fail, Verdicts: []results.Verdict{v}}, nil
		}
		s, err := Shrink(planOfFourSpaces(t), Shrinking{Run: run, Tries: 100})
		if err != nil {
			t.Fatal(err)
		}
		if s.Before.Spaces != 4 || s.After.Spaces != 1 || s.Tries > 100 || s.Fragile() != (c.robustFrom > 1) {
			t.Errorf("robust from %d spaces: %v became %v in %d runs, and %s", c.robustFrom, s.Before, s.After, s.Tries, s.Luck())
		}
		if (s.Robust != nil) != (c.want > 0) {
			t.Fatalf("robust from %d spaces: the robust plan is %+v", c.robustFrom, s.Robust)
		}
		if s.Robust == nil {
			continue
		}
		text, err := s.Robust.Bytes("a test")
		if err != nil || s.Robust.After.Spaces != c.want || !strings.Contains(string(text), "It also fails with each of 3 other") {
			t.Errorf("robust from %d spaces: kept %v (%v):\n%s", c.robustFrom, s.Robust.After, err, text)
		}
	}
}
