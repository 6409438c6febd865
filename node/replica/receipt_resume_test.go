package replica

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestResume checks that a link without credit is asked exactly once when it regains it, and that a lost neighbour is
// replaced.
func TestResume(t *testing.T) {
	h := newHost(1, op.NewStore(1<<20), 4)
	h.overlay.Broadcast(h.overlay.Links()[1:], step.Reliable, &wire.Push{Ops: [][]byte{make([]byte, step.SendCredit)}}, &h.out)
	h.Saved(h.log.ID, h.write(), 7, 0, &h.out)
	h.carry()
	asks := func(c step.Conn, want int) {
		t.Helper()
		h.Resume(0, &h.out)
		if h.carry(); h.sent[c] != want || len(h.sent) != want {
			t.Fatalf("asked %v; link %d was to be asked %d times", h.sent, c, want)
		}
	}
	for i, want := range []int{1, 1, 0} {
		h.overlay.Drained(&step.Drained{Conn: step.Conn(2 + i)})
		asks(step.Conn(2+i), want)
	}
	h.overlay.ConnDown(&step.ConnDown{Conn: 2})
	asks(4, 1)
}

// TestRefill checks that the backlog of earlier boots is requested as fast as receipts arrive, without any time
// passing.
func TestRefill(t *testing.T) {
	h := newHost(1, op.NewStore(1<<20), 2)
	var own []*journal.Entry
	for range maxRecovered + 5 {
		own = append(own, h.write())
	}
	h.Recovered(own)
	for i, want := range []int{maxRecovered, 1, 1, 1, 1, 1, 0} {
		h.Refill(0, &h.out)
		if h.carry(); h.sent[1] != want {
			t.Fatalf("after %d were durable it asked about %d", i, h.sent[1])
		}
		h.receipt(1, own[i].Op.ID)
		h.receipt(2, own[i].Op.ID)
	}
}

// TestGroupCommit checks that twenty receipt requests cost two strict commits if they arrive while the disk is busy
// with the first.
func TestGroupCommit(t *testing.T) {
	store := op.NewStore(1 << 20)
	author, h := newHost(1, store, 0), newHost(2, store, 0)
	for range 20 {
		h.journal.Secure(h.log, h.journal.Receive(1, author.write().Op.Bytes, &h.out)[0])
		h.journal.Sync(&h.out)
	}
	h.carry()
	_, first := h.disk()
	if _, rest := h.disk(); len(first) != 1 || len(rest) != 19 || len(h.commits) > 0 {
		t.Errorf("%d, then %d are safe, and %d commits are left", len(first), len(rest), len(h.commits))
	}
}

// TestRecoveredWriteIsRetried checks that steps in which no neighbour can be asked do not put off the retries of a recovered write.
func TestRecoveredWriteIsRetried(t *testing.T) {
	h := newHost(1, op.NewStore(1<<20), 0)
	e := h.write()
	h.Recovered([]*journal.Entry{e})
	for second := range time.Duration(5) {
		h.Refill(second*time.Second+time.Second/2, &h.out)
		h.Retry((second+1)*time.Second, &h.out)
	}
	if got := h.own[e.Op.ID].attempts; got != 5 {
		t.Errorf("%d attempts in 5 retry periods, want 5", got)
	}
}
