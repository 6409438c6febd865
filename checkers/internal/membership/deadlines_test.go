package membership

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestSymmetryOnAStalledLink has host 2 drop host 1, which follows 20 s later. Only a stall of their own link counts, and only
// for as long as it lasts.
func TestSymmetryOnAStalledLink(t *testing.T) {
	for _, c := range []struct {
		to    sim.HostID
		stall time.Duration
		fails bool
	}{{1, 20 * time.Second, false}, {1, 17 * time.Second, true}, {3, 20 * time.Second, true}} {
		s, message := newRing(t), []byte("disconnect")
		s.Event(2, sim.OnSend, nil, &step.Send{Conn: step.Conn(c.to), Channel: step.Reliable, Bytes: message})
		s.remove(2, 1)
		s.Now += c.stall
		s.Event(c.to, sim.OnPacket, &step.Packet{Conn: 2, Channel: step.Reliable, Bytes: message}, nil)
		s.Now += 20*time.Second - c.stall
		s.remove(1, 2)
		if o := s.Checkers[0].(*Overlay); o.Violations > 0 != c.fails {
			t.Errorf("%+v: %d violations: %s", c, o.Violations, o.FirstViolation)
		}
	}
}

// TestStallBesideASecondConnection has host 2 send equal frames on a stalled connection and on a second one. The frame that arrives
// on the second must not end the flight of those on the first.
func TestStallBesideASecondConnection(t *testing.T) {
	const second = 50
	s := newRing(t)
	s.Event(2, sim.OnConnUp, &step.ConnUp{Conn: second, Peer: sim.AddrOf(1), Dialed: true}, nil)
	s.Event(1, sim.OnConnUp, &step.ConnUp{Conn: second, Peer: sim.AddrOf(2)}, nil)
	send := func(conn step.Conn, message string) {
		s.Event(2, sim.OnSend, nil, &step.Send{Conn: conn, Channel: step.Reliable, Bytes: []byte(message)})
	}
	receive := func(conn step.Conn, message string) {
		s.Event(1, sim.OnPacket, &step.Packet{Conn: conn, Channel: step.Reliable, Bytes: []byte(message)}, nil)
	}
	send(second, "hello")
	receive(second, "hello")
	send(1, "disconnect")
	send(1, "offer")
	send(second, "offer")
	s.Event(2, sim.OnClose, nil, &step.Close{Conn: second})
	s.remove(2, 1)
	receive(second, "offer")
	s.Event(1, sim.OnConnDown, &step.ConnDown{Conn: second}, nil)
	s.Now += 20 * time.Second
	receive(2, "disconnect")
	s.remove(1, 2)
	if o := s.Checkers[0].(*Overlay); o.Violations > 0 {
		t.Error(o.FirstViolation)
	}
}

// TestFailureDetectionAfterAFreeze has host 1 drop a crashed peer after 30 s. A short freeze does not excuse that.
func TestFailureDetectionAfterAFreeze(t *testing.T) {
	for frozen, fails := range map[time.Duration]bool{17 * time.Second: false, 15 * time.Second: true} {
		s := newRing(t)
		s.Truth.Faults = []sim.Window{{Kind: "frozen-tab", Begin: s.Now, End: s.Now + frozen}}
		s.Truth.Reach = []truth.Cut{{Parts: func(a, _ sim.HostID) bool { return a == 1 }}}
		s.Event(2, sim.OnCrash, nil, nil)
		s.Now += 30 * time.Second
		s.remove(1, 2)
		if o := s.Checkers[0].(*Overlay); o.Violations > 0 != fails {
			t.Errorf("frozen for %v: %d violations: %s", frozen, o.Violations, o.FirstViolation)
		}
	}
}
