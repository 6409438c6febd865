package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// peerRecord tracks a peer's usage and behaviour in one space. All links to the peer share it and it outlives them, so
// reconnecting resets neither quota nor reputation (I11, I16).
type peerRecord struct {
	peer       step.Addr
	lastLinked time.Duration // when it was last seen to have a link

	windowEnd   time.Duration // end of the current rate-limit window
	pullsServed int           // in that window
	opsServed   int           // in that window

	waitsSince time.Duration // for the session of another; 0 if it does not

	repeatsLeft int // packs without news that its pulls may send, at most one for each parent that was requested from it by id

	suspect      bool          // the last pull from it did not deliver what it had claimed
	backoffUntil time.Duration // no pulls from it before this time
}

// recordOf returns a peer's record, creating one if necessary.
func (s *spaceSync) recordOf(peer step.Addr) *peerRecord {
	i := slices.IndexFunc(s.records, func(a *peerRecord) bool { return a.peer == peer })
	if i < 0 {
		i, s.records = len(s.records), append(s.records, &peerRecord{peer: peer})
	}
	s.records[i].lastLinked = s.now
	return s.records[i]
}

// renewWindow starts a new rate-limit window if the last one has ended.
func (a *peerRecord) renewWindow(now time.Duration) {
	if now >= a.windowEnd {
		a.windowEnd, a.pullsServed, a.opsServed = now+syncTimeout, 0, 0
	}
}

// dropRecords drops the records of disconnected peers whose window has ended. A bounded number of suspects' records are
// kept for a while.
func (s *spaceSync) dropRecords() {
	for _, p := range s.partners {
		p.lastLinked = s.now
	}
	retained := 0
	s.records = slices.DeleteFunc(s.records, func(a *peerRecord) bool {
		if a.lastLinked == s.now || s.now < a.windowEnd {
			return false
		}
		if !a.suspect || s.now >= a.lastLinked+suspicionPeriod {
			return true
		}
		retained++
		return retained > maxRetained
	})
}
