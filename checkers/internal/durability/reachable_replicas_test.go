package durability

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestOnlyFullDisksExcuseMissingReceipts(t *testing.T) {
	const receipts = 2
	for _, c := range []struct {
		neighbours, full sim.HostID
		want             bool
	}{{3, 2, true}, {4, 2, false}, {3, 1, false}, {1, 1, false}} {
		var n peerState
		for h := range c.neighbours {
			n.activeView = append(n.activeView, viewEntry{peer: h})
		}
		isFull := func(h sim.HostID) bool { return h < c.full }
		if got := n.lacksRoomAround(decode.Key{}, receipts, isFull); got != c.want {
			t.Errorf("%d of %d neighbours are full: want %t, got %t", c.full, c.neighbours, c.want, got)
		}
	}
}
