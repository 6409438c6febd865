package search

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestZerosSurviveSweepsAndShrinking(t *testing.T) {
	const control = `duration: 4s
groups:
  - {name: honest, role: owner}
  - {name: attackers, count: 0, role: member, liar: withholder}
nodes: 3
work: {kind: broadcasts, operations: 2}
faults: {kind: tab-crash, times: 0}
assert: {query: Absent | count, equals: 1, invariant: true}`
	s, err := scenarios.Parse("control.yaml", []byte(control))
	if err != nil {
		t.Fatal(err)
	}
	swarm := Swarm{Seed: 1}
	err = swarm.AddBase(s)
	if err != nil {
		t.Fatal(err)
	}
	s, set, _, err := swarm.Make(Recipe{0})
	if err != nil {
		t.Fatal(err)
	}
	swept, err := scenarios.NewPlan(s, set)
	if err != nil {
		t.Fatal(err)
	}
	shrunk, err := Shrink(swept, Shrinking{Tries: 8, Jobs: 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range []*scenarios.PlanFile{swept, shrunk.Plan} {
		text, err := p.Bytes()
		if err != nil {
			t.Fatal(err)
		}
		p, err = scenarios.ReadPlan("plan.yaml", text)
		if err != nil || p.Liars()+len(p.Plan.Faults) > 0 {
			t.Errorf("want no attacker and no fault, got %v in\n%s", err, text)
		}
	}
}
