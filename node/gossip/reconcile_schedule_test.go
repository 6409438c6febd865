package gossip

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestOutageCostsOneTimeout checks that three claimants which go offline together do not each hold the turn.
func TestOutageCostsOneTimeout(t *testing.T) {
	s := newStar(1, 3)
	claim := wire.Append(nil, wire.V3, &wire.Frontier{Space: s.hub.log.ID, Count: 2, Settled: true})
	for _, conn := range []step.Conn{2, 3, 4} {
		s.hub.hear(conn, claim)
	}
	s.rays[0].write(5)
	s.run(syncTimeout + time.Second)
	s.agreed(t, 5)
}

// TestDeadPeerIsAskedOnce has a peer with two links die after it was sent a pull. Its other link is tried only if it shows life.
func TestDeadPeerIsAskedOnce(t *testing.T) {
	s := newStar(0, 2)
	s.hub.overlay.Link(2).Peer = s.hub.overlay.Link(1).Peer
	claim := wire.Append(nil, wire.V3, &wire.Frontier{Space: s.hub.log.ID, Count: 2, Settled: true})
	s.hub.hear(1, claim)
	s.hub.hear(2, claim)
	s.run(2 * syncTimeout)
	if got := s.hub.said[wire.ClassPull]; got != 1 {
		t.Errorf("%d pulls from a dead peer, want 1", got)
	}
	s.hub.hear(2, claim)
	s.run(time.Second)
	if got := s.hub.said[wire.ClassPull]; got != 2 {
		t.Errorf("%d pulls after a new claim, want 2", got)
	}
}

// TestSteadySupplyKeepsTheTurn checks that no further neighbour is asked while one delivers enough in small frames, even after a
// late start, and that a trickle holds nobody up.
func TestSteadySupplyKeepsTheTurn(t *testing.T) {
	for _, c := range []struct {
		name           string
		silence        time.Duration
		bytesPerSecond int
		pulls          int
	}{
		{"steady", 0, pushBytes / 2, 1},
		{"late", syncTimeout + time.Second, pushBytes / 2, 2},
		{"trickle", 0, 1, 4},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newStar(1, 4)
			s.cut = true
			claim := wire.Append(nil, wire.V3, &wire.Frontier{Space: s.hub.log.ID, Count: 100000, Settled: true})
			for _, conn := range []step.Conn{2, 3, 4, 5} {
				s.hub.hear(conn, claim)
			}
			s.run(c.silence)
			for range 12 {
				for sent := 0; sent < c.bytesPerSecond; {
					raw := s.rays[0].write(1)[0].Op.Bytes
					s.hub.hear(2, wire.Append(nil, wire.V3, &wire.Push{Space: s.hub.log.ID, Ops: [][]byte{raw}}))
					sent += len(raw)
				}
				s.run(time.Second)
			}
			if got := s.hub.said[wire.ClassPull]; got != c.pulls {
				t.Errorf("%d pulls, want %d", got, c.pulls)
			}
		})
	}
}
