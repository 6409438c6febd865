package node

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/testdata/poll"
)

// TestPoll runs the example application on two nodes. Its operations are authorized, replicated, made durable and
// recovered after a crash without any code of its own.
func TestPoll(t *testing.T) {
	g := newStage(t, "ann:owner", "bob:guest")
	g.modules = append(g.modules, poll.Module())
	ann, bob := g.add("ann", 4), g.add("bob", 4, "ann")
	for _, p := range g.peers {
		p.boot()
		p.signIn(p.name)
	}
	g.tick(3 * time.Second)
	g.said = nil

	bob.ask(2, "view_poll", map[string]any{"subscribe": true})
	for i, option := range []string{"tea", "coffee", "tea", ""} {
		ann.ask(uint64(2+i), "cast_vote", map[string]any{"option": option})
	}
	bob.ask(3, "cast_vote", map[string]any{"option": "tea"})
	g.tick(3 * time.Second)
	ann.ask(6, "graph_set", map[string]any{"element": g.element("op1"), "prop": "option", "value": "coffee"})
	said := strings.Join(g.said, "\n")
	for _, want := range []string{
		"bob: request 2 shown: map[role:guest votes:map[]]",
		"ann: request 2 accepted: op1",
		"ann: request 4 durable: op3",
		"ann: request 5 denied: cast_vote: option must be a text of 1 to 100 bytes",
		`ann: request 6 denied: cannot change "option" of this Vote (register): only the operation that creates the Vote can`,
		"bob: request 3 denied: rights: you have no right to " + poll.BorrowedKind,
		"bob: request 2 shown: map[role:guest votes:map[coffee:1 tea:2]]",
	} {
		if !strings.Contains(said, want) {
			t.Errorf("no reply %q in:\n%s", want, said)
		}
	}

	ann.crash()
	bob.crash()
	bob.boot()
	bob.signIn("bob")
	if got := fmt.Sprint(answered(t, bob, step.Shown, "view_poll", map[string]any{})["votes"]); got != "map[coffee:1 tea:2]" {
		t.Errorf("after a restart the votes are %s", got)
	}
}
