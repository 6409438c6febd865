package node

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestRoomIsSavedWithItsTitle lets the disk refuse all commits after the first few. A denied room must leave nothing behind.
func TestRoomIsSavedWithItsTitle(t *testing.T) {
	for stored, want := range []string{"storage", "ok"} {
		d := desk{newStageWith(t, op.Charter{Version: op.CharterV3}, "ann:owner").add("desk", wire.Newest)}
		d.boot()
		channel := d.do("ann", "create_channel", deskFields{"name": "pay"})
		before := d.log().Count()
		outcomes := d.burst(deskWrite{"create_room", deskFields{"title": "Pay", "kind": "private", "channel": channel}})
		for range stored {
			d.disked(0)
		}
		if len(d.node.journal.Pending(d.log())) > 0 {
			d.refuseOldestWrite()
		}
		got := outcomes()
		added := d.log().Count() - before
		if got != want || (added > 0) != (want == "ok") {
			t.Errorf("after %d commits: got %q and %d operations, want %q", stored, got, added, want)
		}
	}
}
