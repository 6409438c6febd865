package tests

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestBudgetUpToMaxNodes checks that a budget of stored bytes fails up to max_nodes, and that steps count beyond it.
func TestBudgetUpToMaxNodes(t *testing.T) {
	const text = `
duration: 8s
groups: [{name: ann, count: 1, role: owner}, {name: rest, role: member}]
steps: [{at: 2s, by: ann, do: graph_create, with: {type: note}}]
assert: [{metric: bytes stored, below: 1kB, max_nodes: 4}]
`
	s, err := Parse("budget.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		nodes int
		want  results.Outcome
		says  string
	}{{4, results.Fail, "bytes stored"}, {5, results.Pass, "exceeds max_nodes"}} {
		o, err := Run(s, Settings{Seed: 1, Nodes: c.nodes})
		if err != nil {
			t.Fatal(err)
		}
		steps, _ := o.Record.Verdict("steps")
		budget, _ := o.Record.Verdict("assertions")
		if o.Record.Outcome != c.want || steps.Outcome != results.Pass || !strings.Contains(budget.Why, c.says) {
			t.Errorf("%d nodes: want %s, got %s; steps: %s; assertions: %s", c.nodes, c.want, o.Record.Outcome, steps.Why, budget.Why)
		}
	}
	_, err = Parse("budget.yaml", []byte(strings.Replace(text, "max_nodes: 4", "max_nodes: -1", 1)))
	if err == nil || !strings.Contains(err.Error(), "max_nodes") {
		t.Errorf("a negative max_nodes: %v", err)
	}
}
