package overlay

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An offer that waits in a long queue is answered too late, so its sender makes another. The offers of a dozen peers then keep a
// slow link full by themselves. A node in that state leaves the services for a while, and they turn its callers away.

const (
	heavySignalBytes = 16 << 10 // in one renewInterval: a fifth of the slowest link
	callPause        = timing.LongestWait
)

// signalLoad counts the bytes that the services have sent in the current period.
type signalLoad struct {
	bytes int
	since time.Duration
}

// shedCalls takes the size of a service's packet, and leaves the services if their signals congest the link.
func (s *Signaler) shedCalls(bytes int, out *step.Effects) {
	if s.now >= s.load.since+renewInterval {
		s.load = signalLoad{since: s.now}
	}
	s.load.bytes += bytes
	if s.load.bytes < heavySignalBytes || !s.overlay.IsSparing() || !s.overlay.Uplink().HasLongQueue(s.now) || !s.overlay.hasNeighbours() {
		return
	}
	for i := range s.services {
		if l := &s.services[i]; l.up {
			out.Close(l.conn)
			l.conn, l.up, l.wait = 0, false, redialMax
			out.SetTimer(serviceTimer+step.TimerID(i), callPause)
		}
	}
}
