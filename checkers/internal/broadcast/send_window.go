package broadcast

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A node's pushes share a window, so a copy may wait for the answers to earlier ones even on a fast link. The node drops it if the
// peer's own copy arrives first. A flood is then cheaper than the overlay's degrees predict.

// heavyBytes is half of a node's first window. The other half may be older, and not yet probed.
const heavyBytes = 16 << 10

// sendHistory records when a host has sent enough to fill its window.
type sendHistory struct {
	current, previous int           // bytes of the current period, and of the one before
	since             time.Duration // when the current one began
	heavy             []truth.Pause
}

// add takes sent bytes, which may stay unconfirmed for a period.
func (s *sendHistory) add(bytes int, now, period time.Duration) {
	switch {
	case now >= s.since+2*period:
		s.current, s.previous, s.since = 0, 0, now
	case now >= s.since+period:
		s.current, s.previous, s.since = 0, s.current, now
	}
	s.current += bytes
	switch last := len(s.heavy) - 1; {
	case s.current+s.previous < heavyBytes:
	case last >= 0 && now <= s.heavy[last].End:
		s.heavy[last].End = now + period
	default:
		s.heavy = append(s.heavy, truth.Pause{Begin: now, End: now + period})
	}
}

func (c *Conservation) countSent(e *sim.Event, bytes int) {
	c.sendHistories[e.Host].add(bytes, e.Key.At, 2*c.History.Truth.Net.Latency+time.Second)
}

// mayHaveWaited reports whether the window of a host may have held up a broadcast. Late answers shrink it for a while.
func (c *Conservation) mayHaveWaited(b *broadcast) bool {
	overlaps := func(p truth.Pause) bool { return p.Begin <= b.last && p.End >= b.began }
	for i := range c.History.Truth.Hosts {
		h := sim.HostID(i + 1)
		if !b.reached.Has(int(h)) {
			continue
		}
		if slices.ContainsFunc(c.sendHistories[h].heavy, overlaps) || c.History.Conns.Stalls.HadLaggingPeer(h, b.began, b.last) {
			return true
		}
	}
	return false
}
