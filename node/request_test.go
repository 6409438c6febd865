package node

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestDenials checks the order of the router's checks, the codes, and that no reason names a Go type.
func TestDenials(t *testing.T) {
	g := newStage(t, "ann:owner")
	ann := g.add("ann", 2)
	ann.boot()
	ann.signIn("ann")
	g.settle()
	bob := [][]byte{keyBytes("bob")}
	clause := func(key string) any { return []map[string]any{{key: []string{"Note"}}} }
	for _, c := range []struct {
		do     string
		fields map[string]any
		code   step.DenialCode
		why    string
	}{
		{"nonsense", map[string]any{}, step.DenyUnsupported, `unknown request "nonsense"`},
		{"nonsense", map[string]any{"space": []byte{1}}, step.DenyInvalid, "space must be an id of 32 bytes"},
		{"find", map[string]any{"space": make([]byte, 32)}, step.DenyNotFound, "this node does not replicate the space"},
		{"sign_in", map[string]any{"space": []byte{1}}, step.DenyInvalid, "seed must be 32 bytes"},
		{"view_quorum", map[string]any{}, step.DenyUnsupported, `unknown request "view_quorum"`}, // it needs protocol 3
		{"find", map[string]any{"seed": 1}, step.DenyInvalid, "malformed request: field seed cannot take this positive integer"},
		{"edit_text", map[string]any{"patches": 1}, step.DenyInvalid, "edit_text: field patches cannot take this positive integer"},
		{"grant", map[string]any{"role": "x"}, step.DenyInvalid, "grant: field role cannot take this UTF-8 text string"},
		{"send_message", map[string]any{"colour": 1}, step.DenyInvalid, `send_message: unknown field "colour"`},
		{"grant", map[string]any{"who": bob, "role": 2, "polcy": clause("types")}, step.DenyInvalid, `grant: unknown field "polcy"`},
		{"grant", map[string]any{"who": bob, "role": 2, "policy": clause("typs")}, step.DenyInvalid, `grant: unknown field "typs" in policy`},
		{"grant", map[string]any{"who": bob, "role": 2, "Until": 0, "until": 5}, step.DenyInvalid, `grant: repeated field "until"`},
		{"delegate", map[string]any{"who": bob, "role": 2, "untl": 5}, step.DenyInvalid, `delegate: unknown field "untl"`},
		{"delete_message", map[string]any{"message": make([]byte, 33)}, step.DenyNotFound, "there is no such Message"},
	} {
		got := answered(t, ann, step.Denied, c.do, c.fields)
		if got["code"] != string(c.code) || got["why"] != c.why {
			t.Errorf("%s %v is denied with %q, want %s: %q", c.do, c.fields, got, c.code, c.why)
		}
	}
}

// The requests that accept more than a new one does. These lists must not grow.
const (
	// They ignore unknown keys, and match keys in any letter case.
	lenientRequests = `sign_in revoke recall begin_epoch view_storage export_space import_space view_quorum place_space
		view_across search_index list_channels edit_text watch_text graph_create graph_relate graph_move graph_delete
		graph_set graph_add graph_remove graph_count graph_meta graph_assign map_put map_remove tree_move tree_remove
		list_insert list_move list_set list_remove mark_text find query view_text view_blocks view_cursors view_set
		view_values view_map view_tree view_list`
	// They deny unknown keys, but match keys in any letter case.
	anyCaseRequests = `grant delegate consent submit_task set_terms run_task task_status cancel_task power_status
		create_channel create_thread send_message edit_message delete_message add_reaction remove_reaction view_chat`
)

// TestKeysOfAllRequests gives every request an unknown key, and then a known key in upper case.
func TestKeysOfAllRequests(t *testing.T) {
	g := newStage(t, "ann:owner")
	ann := g.add("ann", wire.Newest)
	ann.boot()
	ann.signIn("ann")
	g.settle()
	// outcome returns whether a denial names a key, and the keys that notes name.
	outcome := func(fields map[string]any, key string) (denied bool, ignored []string) {
		g.said = nil
		ann.step(&step.Request{ID: 99, Body: codec.Encode(fields)})
		for _, e := range ann.out.List {
			if n, ok := e.(*step.Note); ok && n.Kind == step.NoteIgnored && n.N == 99 {
				ignored = append(ignored, n.Text)
			}
		}
		return slices.ContainsFunc(g.said, func(line string) bool {
			return strings.Contains(line, "request 99 denied") && strings.Contains(line, fmt.Sprintf("field %q", key))
		}), ignored
	}
	for _, do := range router.Names() {
		lenient := slices.Contains(strings.Fields(lenientRequests), do)
		anyCase := lenient || slices.Contains(strings.Fields(anyCaseRequests), do)
		var wantIgnored []string
		if lenient {
			wantIgnored = []string{"colour"}
		}
		denied, ignored := outcome(map[string]any{"do": do, "space": g.space[:], "colour": 1}, "colour")
		if denied == lenient || !slices.Equal(ignored, wantIgnored) {
			t.Errorf("%s with an unknown key: want it denied: %t, and notes on %q; got %q", do, !lenient, wantIgnored, g.said)
		}
		denied, ignored = outcome(map[string]any{"do": do, "Space": g.space[:]}, "Space")
		if denied == anyCase || ignored != nil {
			t.Errorf("%s with a key in upper case: want it denied: %t, and no note; got %q", do, !anyCase, g.said)
		}
	}
}

// TestReleasedRequestsStayAccepted checks that the fields in another case, or beside ignored keys, have their effect.
func TestReleasedRequestsStayAccepted(t *testing.T) {
	g := newStage(t, "ann:owner")
	ann := g.add("ann", 4)
	ann.boot()
	ann.signIn("ann")
	g.settle()
	g.said = nil
	bob := [][]byte{keyBytes("bob")}
	ann.ask(2, "grant", map[string]any{"WHO": bob, "Role": 2, "Policy": []map[string]any{{"Types": []string{"Note"}}}})
	ann.ask(3, "revoke", map[string]any{"who": bob, "role": 2})
	many := map[string]any{"Type": "Note"}
	for i := range 2 * maxIgnoredNotes {
		many[fmt.Sprint("key", i)] = i
	}
	ann.ask(4, "graph_create", many)
	g.settle()
	said := strings.Join(g.said, "\n")
	for _, want := range []string{"request 2 accepted", "request 3 accepted", `ignores "role" in request 3`, "request 4 accepted"} {
		if !strings.Contains(said, want) {
			t.Errorf("no %q in:\n%s", want, said)
		}
	}
	if got := strings.Count(said, "ignores"); got != 1+maxIgnoredNotes {
		t.Errorf("want %d notes on ignored keys, got %d:\n%s", 1+maxIgnoredNotes, got, said)
	}
}
