package replica

import (
	"strconv"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestQueuedRequestIsNotRepeated checks the seconds at which a request is repeated on a link. It is every retry period if
// the neighbour has never answered, at once if it has passed over the request, and rarely while it answers earlier ones.
func TestQueuedRequestIsNotRepeated(t *testing.T) {
	for _, c := range []struct {
		answered int // which of three requests, sent 1 ms apart; -1 for none
		version  uint8
		want     string // the seconds at which the middle one is repeated
	}{{-1, wire.V5, "12345678"}, {0, wire.V5, "48"}, {0, wire.V4, "12345678"}, {2, wire.V5, "15"}} {
		h := newHost(1, op.NewStore(1<<20), 1)
		h.overlay.Link(1).Version = c.version
		var ids []op.ID
		for i := range 3 {
			e := h.write()
			h.Saved(h.log.ID, e, uint64(i), time.Duration(i)*time.Millisecond, &h.out)
			h.carry()
			ids = append(ids, e.Op.ID)
		}
		if c.answered >= 0 {
			h.receipt(1, ids[c.answered])
		}
		got := ""
		for second := 1; second <= 8; second++ {
			before := h.own[ids[1]].sentOn(1).last
			h.Retry(time.Duration(second)*time.Second+2*time.Millisecond, &h.out)
			h.carry()
			if h.own[ids[1]].sentOn(1).last != before && h.sent[1] > 0 {
				got += strconv.Itoa(second)
			}
		}
		if got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

// TestStalledWritesShareATimer checks that a node without receipts wakes once a retry period, however many writes wait, and
// still asks about each of them every time.
func TestStalledWritesShareATimer(t *testing.T) {
	h := newHost(1, op.NewStore(1<<20), 1)
	for i := range 30 {
		h.Saved(h.log.ID, h.write(), uint64(i), time.Duration(i)*30*time.Millisecond, &h.out)
	}
	now := time.Second
	for now < 2*time.Minute {
		now += h.Retry(now, &h.out)
		h.carry()
	}
	if wait := h.Retry(now, &h.out); wait != time.Second {
		t.Errorf("the next retry is in %v, want 1s", wait)
	}
	for i, p := range h.waiting {
		if p.askedAt != now {
			t.Fatalf("write %d was last asked about at %v, want %v", i, p.askedAt, now)
		}
	}
}
