package replica

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestSilentNeighbourIsProbed checks that a neighbour that gives no receipts is not sent the whole backlog every period,
// and that it is asked for all of it again once it answers.
func TestSilentNeighbourIsProbed(t *testing.T) {
	const writes = 30
	h := newHost(1, op.NewStore(1<<20), 1)
	for i := range writes {
		h.Saved(h.log.ID, h.write(), uint64(i), 0, &h.out)
	}
	var now time.Duration
	requestsIn := func(periods int) (n int) {
		for range periods {
			now += time.Second
			h.overlay.Drained(&step.Drained{Conn: 1})
			h.Retry(now, &h.out)
			h.carry()
			n += h.sent[1]
		}
		return n
	}
	requestsIn(stalledAttempts + 10)
	if got, want := requestsIn(stalledAttempts), stalledAttempts+writes-1; got != want {
		t.Errorf("%d requests, want %d: the oldest write every period, and the others once", got, want)
	}
	h.receipt(1, h.waiting[0].entry.Op.ID)
	if got := requestsIn(1); got != writes-1 {
		t.Errorf("%d requests after a receipt, want %d", got, writes-1)
	}
}
