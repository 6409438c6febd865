package replica

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestStoringNeighbourKeepsItsRank checks that of two neighbours that are overdue with a write, only the one is demoted that has
// stored nothing since the request.
func TestStoringNeighbourKeepsItsRank(t *testing.T) {
	h := newHost(1, op.NewStore(1<<20), 2)
	for _, l := range h.overlay.Links() {
		l.Version = wire.V5
	}
	entries := []*journal.Entry{h.write(), h.write()}
	for i, e := range entries {
		h.Saved(h.log.ID, e, uint64(i), time.Second, &h.out)
		h.carry()
	}
	h.overlay.At(2 * time.Second)
	h.receipt(1, entries[0].Op.ID)
	if !h.demoteOverdue(h.own[entries[1].Op.ID], time.Minute) {
		t.Error("the overdue write is not requested again")
	}
	if h.receipts[1] != 1 || h.receipts[2] >= 0 {
		t.Errorf("ranks %v, want 1 for the storing neighbour and less than 0 for the other", h.receipts)
	}
}

// TestFirstCopyWaitsForTheBestNeighbour checks that an overdue first copy goes to no other neighbour while the best one's link carries it.
func TestFirstCopyWaitsForTheBestNeighbour(t *testing.T) {
	h := newHost(1, op.NewStore(1<<20), 1)
	h.overlay.Link(1).Version = wire.V5
	e := h.write()
	h.Saved(h.log.ID, e, 0, time.Second, &h.out)
	h.link(2, 102).Version = wire.V5
	h.carry()
	h.hold(h.own[e.Op.ID])
	h.sendFirstCopies(h.overlay.Links(), time.Minute, &h.out)
	h.flushBatches(&h.out)
	h.carry()
	if len(h.sent) > 0 {
		t.Errorf("requests by connection: %v, want none", h.sent)
	}
}
