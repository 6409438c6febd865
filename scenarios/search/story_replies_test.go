package search

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestFirstSuspect(t *testing.T) {
	steps := []scenarios.Step{{By: "ann", Do: "demote"}, {By: "bob", Do: "graph_create"}, {By: "bob", Do: "graph_create"}, {By: "cat", Do: "view_hub"}}
	for _, c := range []struct {
		name  string
		named []int
		want  int
	}{{"a write that follows a forbidden one", []int{2}, 1}, {"only a view", []int{3}, 0}, {"no step", nil, 0}} {
		if got := firstSuspect(steps, c.named); got != c.want {
			t.Errorf("%s: want step %d, got %d", c.name, c.want, got)
		}
	}
}
