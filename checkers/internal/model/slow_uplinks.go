package model

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// slowUplink records when a slow uplink was saturated. A node then holds back what it would send on any of its links, so no
// message in flight shows the wait. The properties about backlogs and repeats bound what it may fill the uplink with.
type slowUplink struct {
	freeAt    time.Duration // when all that was sent has left
	saturated []truth.Pause
}

// loadUplink queues a message on a host's uplink, if that is slow.
func (s *Stalls) loadUplink(h sim.HostID, bytes int, now time.Duration) {
	const headers, longQueue = 113, 250 * time.Millisecond
	if s.truth.Net.Rates == nil || int(h) >= len(s.uplinks) {
		return
	}
	rate, _ := s.truth.Net.Rates(h)
	if rate == 0 || rate > truth.SlowRate {
		return
	}
	u := &s.uplinks[h]
	u.freeAt = max(u.freeAt, now) + time.Duration(float64(bytes+headers)*8e9/rate)
	if u.freeAt-now < longQueue {
		return
	}
	until := u.freeAt + s.truth.Node.Retry // what was held back goes with the next retry at the latest
	if last := len(u.saturated) - 1; last >= 0 && now <= u.saturated[last].End {
		u.saturated[last].End = until
		return
	}
	u.saturated = append(u.saturated, truth.Pause{Begin: now, End: until})
}

// WasSaturated reports whether a host's slow uplink has been saturated at or after a time.
func (s *Stalls) WasSaturated(h sim.HostID, since time.Duration) bool {
	periods := s.uplinks[h].saturated
	return len(periods) > 0 && periods[len(periods)-1].End >= since
}
