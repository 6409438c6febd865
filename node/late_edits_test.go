package node

import (
	"slices"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestLateEditResetsSubscriber has a newcomer watch a text of which it can read only the second edit. The first is decrypted when
// its author signs in.
func TestLateEditResetsSubscriber(t *testing.T) {
	d := desk{newStageWith(t, op.Charter{Secrecy: op.JoinedHistory}, "ann:owner").add("desk", wire.Newest)}
	d.boot()
	page := d.do("ann", "graph_create", deskFields{"type": "page"})
	edit := func() op.ID {
		return d.do("ann", "edit_text", deskFields{"element": page, "prop": "body", "patches": []any{[]any{0, 0, "a"}}}).Op()
	}
	first := edit()
	d.do("ann", "grant", deskFields{"who": []op.Key{keyOf("dan")}, "role": op.Member})
	second := edit()

	const watch = 1000
	var got []op.ID
	d.g.intercept = func(_ *peer, e step.Effect) bool {
		var update struct {
			Ops   []struct{ ID op.ID }
			Reset bool
		}
		if r, isReply := e.(*step.Reply); isReply && r.Request == watch {
			_ = cbor.Unmarshal(r.Body, &update) // a malformed one has no operations
		}
		if update.Reset {
			got = nil
		}
		for _, o := range update.Ops {
			got = append(got, o.ID)
		}
		return false
	}
	expect := func(want ...op.ID) {
		t.Helper()
		d.g.tick(time.Second)
		if !slices.Equal(got, want) {
			t.Fatalf("the updates lead to %v, want %v", got, want)
		}
	}
	d.signIn("dan")
	d.ask(watch, "watch_text", deskFields{"element": page, "prop": "body"})
	expect(second)
	d.signIn("ann")
	expect(first, second)
	expect(first, second, edit())
}
