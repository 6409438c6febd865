package replica

import (
	"bytes"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestCarriedRequestIsNotRepeated checks the seconds at which a request is repeated on a link. That is never while the link may
// carry it, and in every retry period once the neighbour has passed over it or runs a node release before 5.
func TestCarriedRequestIsNotRepeated(t *testing.T) {
	for _, c := range []struct {
		answered int // which of three requests; -1 for none
		version  uint8
		want     string // the seconds at which the middle one is repeated
	}{{-1, wire.V5, ""}, {0, wire.V5, ""}, {0, wire.V4, "12345678"}, {2, wire.V5, "1"}} {
		h := newHost(1, op.NewStore(1<<20), 1)
		h.overlay.Link(1).Version = c.version
		var entries []*journal.Entry
		for i := range 3 {
			entries = append(entries, h.write())
			h.Saved(h.log.ID, entries[i], uint64(i), 0, &h.out)
			h.carry()
		}
		if c.answered >= 0 {
			h.receipt(1, entries[c.answered].Op.ID)
		}
		got := ""
		for second := 1; second <= 8; second++ {
			h.Retry(time.Duration(second)*time.Second, &h.out)
			if slices.ContainsFunc(h.out.List, func(e step.Effect) bool { return bytes.Contains(e.(*step.Send).Bytes, entries[1].Op.Bytes) }) {
				got += strconv.Itoa(second)
			}
			h.carry()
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
