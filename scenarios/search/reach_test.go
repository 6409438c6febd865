package search

import (
	"context"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

const collidingUsers = `
name: colliding-users
duration: 10s
groups:
  - {name: owners, count: 1, role: owner}
  - {name: people, count: 2, role: member}
  - {name: shared, count: 1, role: member}
work:
  - {kind: collisions, groups: [owners, people], shared: [shared], apps: [goals], operations: 300}
`

// The client knows no application, yet it reaches all of Goals. The sweep says what it has not reached.
func TestSweepReportsWhatItNeverReached(t *testing.T) {
	o := SweepOptions{Swarm: swarmOf(t, Swarm{Seed: 1}, collidingUsers), Fresh: 1, Runs: 1, Jobs: 1, Out: t.TempDir()}
	s, err := Sweep(context.Background(), o)
	if err != nil || s.Tally[results.Pass] != 1 {
		t.Fatalf("%v, %s, findings %v", err, s.TallyText(), s.First)
	}
	var never []string
	for _, r := range s.Reach {
		never = append(never, r.Never...)
	}
	for name, want := range map[string]bool{
		"add_dependency": false, "remove_dependency": false, "delete_milestone": false, "view_kanban": false, "create_room": true,
		"convergence/goals-views": false, "convergence/editor-views": true,
		"sealed space + workload collisions": true,
		"sealed space + workload quorum":     false, // no run can have it
	} {
		if slices.Contains(never, name) != want {
			t.Errorf("%s is listed as never reached: %v, want %v", name, !want, want)
		}
	}
}

func TestGeneratorsKeepTheirRecipesApart(t *testing.T) {
	for generator, want := range map[int]string{0: "drawn", 1: "drawn", 2: "generated"} {
		w := Swarm{Seed: 1, Generator: generator}
		s, _, _, err := w.Make(Recipe{17, 203})
		if err != nil || s.Name != want {
			t.Errorf("generator %d made %q (%v), want %q", generator, s.Name, err, want)
		}
	}
}
