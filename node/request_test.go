package node

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestDenials pins the order of the router's checks, and the denials that name Go types: their text enters digests.
func TestDenials(t *testing.T) {
	g := newStage(t, "ann:owner")
	ann := g.add("ann", 2)
	ann.boot()
	ann.signIn("ann")
	g.settle()
	for _, c := range []struct {
		do     string
		fields map[string]any
		want   string
	}{
		{"nonsense", map[string]any{}, `there is no request "nonsense"`},
		{"nonsense", map[string]any{"space": []byte{1}}, "space is not 32 bytes"},
		{"find", map[string]any{"space": make([]byte, 32)}, "this node does not hold the space"},
		{"sign_in", map[string]any{"space": []byte{1}}, "seed is not 32 bytes"},
		{"view_quorum", map[string]any{}, `there is no request "view_quorum"`}, // it needs protocol 3
		{"find", map[string]any{"seed": 1}, "Go struct field node.heading.seed of type []uint8"},
		{"find", map[string]any{"type": 1}, "find: cbor: cannot unmarshal positive integer into Go struct field node.graphFields.type of type string"},
		{"list_channels", map[string]any{"at": "x"}, "Go struct field node.graphFields.at of type int"},
		{"edit_text", map[string]any{"patches": 1}, "Go struct field node.graphFields.patches of type []node.patch"},
		{"grant", map[string]any{"role": "x"}, "Go struct field node.rightsFields.role of type uint8"},
		{"send_message", map[string]any{"text": 1}, "Go struct field chat.request.text of type string"},
	} {
		if why := answered(t, ann, step.Denied, c.do, c.fields)["why"].(string); !strings.HasSuffix(why, c.want) {
			t.Errorf("%s %v is denied with %q, want %q at its end", c.do, c.fields, why, c.want)
		}
	}
}
