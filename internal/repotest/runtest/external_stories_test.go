package runtest

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// TestStoriesOfProgressAndInsertions checks that each story fails with the node's fault, and passes without it.
func TestStoriesOfProgressAndInsertions(t *testing.T) {
	slow.Skip(t)
	type story struct{ fault, property, more, why string }
	const crash = "faults: [{kind: tab-crash, hosts: 1, begin: 4s, end: 7s, restart: 1s}]"
	for _, c := range []story{
		{"ignores-writes", "progress", "", "got no reply"},
		{"refuses-after-crash", "progress", crash, "got a denial"},
		{"shifts-left", "insertion-in-place", "", "^assertions/insertion-in-place"},
		{"shifts-right", "insertion-in-place", "", "^assertions/insertion-in-place"},
	} {
		t.Run(c.fault, func(t *testing.T) {
			s := parse(t, "nodes: 3\nduration: 8s\nwork: [{kind: history, type: text, operations: 30}]\ngroups: [{name: peers, command: [node]}]\n"+c.more)
			s.Groups[0].Command = faulty(t, c.fault, "text").Groups[0].Command
			t.Cleanup(scenarios.AllowExec())
			p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1})
			check(t, err)
			shrunk, err := search.Shrink(p, search.Shrinking{Checker: "history/" + c.property, Tries: 6, Jobs: 1})
			check(t, err)
			story, err := search.WriteStory(shrunk, search.Shrinking{Tries: 4})
			check(t, err)
			wantMatches(t, story.Why, c.why)
			fixed := parse(t, strings.ReplaceAll(string(story.Text), c.fault, "none"))
			check(t, scenarios.Check(fixed, scenarios.Settings{Seed: fixed.Seed}))
		})
	}
}
