package gossip

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestBacklog checks that an advertised backlog shrinks as operations arrive, and ends if the neighbour does not deliver.
func TestBacklog(t *testing.T) {
	s := newStar(1, 1)
	s.cut = true
	want := func(when string, operations int) {
		t.Helper()
		if got := s.hub.r.Backlog(s.hub.log); got != operations {
			t.Errorf("%s: the backlog is %d, want %d", when, got, operations)
		}
	}
	want("at first", 0)
	advertised := uint32(s.hub.log.Count() + 100)
	s.hub.hear(2, wire.Append(nil, wire.V3, &wire.Frontier{Space: s.hub.log.ID, Count: advertised, Settled: true}))
	want("after a frontier", 100)
	s.hub.give(s.rays[0].write(30))
	want("after 30 operations", 70)
	s.run(2*maxSyncDuration + time.Minute)
	want("after an unanswered pull", 0)
}
