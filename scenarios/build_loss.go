package scenarios

import (
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Under congestion control, loss limits a connection's window to sqrt(1.5/loss) segments on average (Mathis et al. 1997). The
// checkers' deadlines allow for that.

// backlogDelay returns how long a connection needs for its send credit with the window that its loss allows.
func backlogDelay(s *Scenario, roundTrip time.Duration) time.Duration {
	if !s.Network.Congestion {
		return 0
	}
	return time.Duration(roundTripsFor(step.SendCredit, s.Network.Loss) * float64(roundTrip))
}

// roundTripsFor returns how many round trips some bytes need at a loss rate.
func roundTripsFor(bytes, loss float64) float64 {
	return bytes / netsim.SegmentBytes * math.Sqrt(loss/1.5)
}

// rateUnderLoss returns the function for NetFigures.RateUnderLoss.
func (b *builder) rateUnderLoss(net *netsim.Network) func(h, peer sim.HostID) float64 {
	network := &b.scenario.Network
	if !network.Congestion || network.Loss == 0 {
		return nil
	}
	return func(h, peer sim.HostID) float64 {
		if !b.mayLink(h, peer) {
			return 0
		}
		roundTrip := net.Latency(h, peer) + net.Latency(peer, h)
		return 8 / (roundTripsFor(1, network.Loss) * roundTrip.Seconds())
	}
}

// mayLink reports whether the topology lets two hosts connect.
func (b *builder) mayLink(h, peer sim.HostID) bool {
	if b.topology == nil {
		return h != peer
	}
	return slices.ContainsFunc(b.topology, func(g linkGraph) bool { return slices.Contains(g[h], peer) })
}
