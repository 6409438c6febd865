package node

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestCursors: ann's cursor is unknown to bob until her text arrives, and then moves with his edits (APP-EDITOR).
func TestCursors(t *testing.T) {
	g := newStage(t, "ann:owner", "bob:member")
	ann, bob := g.add("ann", 2), g.add("bob", 2, "ann")
	for _, p := range g.peers {
		p.boot()
		p.signIn(p.name)
	}
	ann.ask(2, "graph_create", map[string]any{"type": "page"})
	g.tick(3 * time.Second)
	with := func(field string, value any) map[string]any {
		return map[string]any{"element": g.element("op1"), "prop": "body", field: value}
	}
	g.cut = true
	ann.ask(3, "edit_text", with("patches", [][]any{{0, 0, "world"}}))
	g.settle()
	cursors := answered(t, ann, step.Shown, "view_cursors", with("positions", []int{0, 2, 9}))["cursors"]
	finds := func(want string) {
		t.Helper()
		if got := fmt.Sprint(answered(t, bob, step.Shown, "view_cursors", with("cursors", cursors))["positions"]); got != want {
			t.Errorf("bob finds them at %s, want %s", got, want)
		}
	}
	finds("[0 <nil> <nil>]")
	g.cut = false
	g.tick(5 * time.Second)
	bob.ask(3, "edit_text", with("patches", [][]any{{0, 0, "hello "}}))
	g.settle()
	finds("[0 8 11]")
	for field, value := range map[string]any{"cursors": [][]byte{{1}}, "positions": []int{-1}} {
		if why := answered(t, bob, step.Denied, "view_cursors", with(field, value))["why"].(string); !strings.Contains(strings.TrimPrefix(why, "view_cursors"), field) {
			t.Errorf("%s are at fault, and it says %q", field, why)
		}
	}
}
