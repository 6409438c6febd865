package overlay

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// withTwelveNeighbours returns a node that has timed one answer of each neighbour.
func withTwelveNeighbours() *rig {
	r := newMember(1, 12)
	r.At(time.Second)
	for c := step.Conn(1); c <= 12; c++ {
		r.meet(c, step.Addr(c), hello(1, 3, "a"))
		r.Take(r.Link(c), &wire.Neighbour{Space: theSpace}, &r.out)
	}
	r.roundTrip(100*time.Millisecond, r.Neighbours(theSpace))
	return r
}

// roundTrip probes some neighbours, lets them answer after a delay, and then ticks.
func (r *rig) roundTrip(delay time.Duration, links []*Link) {
	for _, l := range links {
		r.Probe(l, &r.out)
	}
	r.At(r.Now() + delay)
	for _, l := range links {
		r.Heard(l, &r.out)
		r.Take(l, &wire.Welcome{Space: theSpace}, &r.out)
	}
	r.Tick(&r.out)
}

func TestCongestedLinkKeepsFewNeighbours(t *testing.T) {
	r := withTwelveNeighbours()
	for range 3 {
		r.roundTrip(3*time.Second, slices.Clone(r.Neighbours(theSpace)))
	}
	if n := len(r.Neighbours(theSpace)); n != sparingNeighbours {
		t.Fatalf("%d neighbours behind a standing queue", n)
	}
	isAdmitted := func(c step.Conn) bool {
		r.meet(c, step.Addr(c), hello(1, 3, "a"))
		r.Take(r.Link(c), &wire.Neighbour{Space: theSpace, Urgent: true}, &r.out)
		return r.Link(c).First(theSpace)
	}
	if isAdmitted(20) {
		t.Error("a further neighbour is admitted")
	}
	for end := r.Now() + sparingPeriod; r.Now() <= end; {
		r.roundTrip(100*time.Millisecond, slices.Clone(r.Neighbours(theSpace)))
	}
	if !isAdmitted(21) {
		t.Error("no neighbour is admitted long after the queue has gone")
	}
}

// The connections of a lossy link are late one by one, and an idle one is not.
func TestLateConnectionsAreNoCongestedLink(t *testing.T) {
	r := withTwelveNeighbours()
	all := slices.Clone(r.Neighbours(theSpace))
	r.roundTrip(3*time.Second, all[1:])
	r.roundTrip(3*time.Second, all[1:])
	for range 5 {
		r.Probe(all[0], &r.out)
		r.At(r.Now() + 100*time.Millisecond)
		r.Heard(all[0], &r.out)
		r.Take(all[0], &wire.Welcome{Space: theSpace}, &r.out)
		r.roundTrip(3*time.Second, all[1:])
	}
	if !r.Uplink().HasLongQueue(r.Now()) || len(r.Neighbours(theSpace)) != len(all) {
		t.Errorf("long queue %v, %d neighbours", r.Uplink().HasLongQueue(r.Now()), len(r.Neighbours(theSpace)))
	}
}

func TestSignalsThatCongestALinkEndItsRegistration(t *testing.T) {
	for _, delay := range []time.Duration{100 * time.Millisecond, 3 * time.Second} {
		r, s := withTwelveNeighbours(), signaler(100, 50)
		for range 3 {
			r.roundTrip(delay, slices.Clone(r.Neighbours(theSpace)))
		}
		r.out.NextConn = 100
		s.Start(r.Overlay, &r.out)
		s.Step(r.Now(), &step.ConnUp{Conn: 100, Peer: 50, Dialed: true}, &r.out)
		r.wants()
		s.Step(r.Now(), &step.Packet{Conn: 100, Bytes: make([]byte, heavySignalBytes)}, &r.out)
		if _, closed := r.wants(); slices.Contains(closed, 100) != (delay > time.Second) {
			t.Errorf("with round trips of %v, it closed %v", delay, closed)
		}
	}
}

// keeps ends the handling of a packet, and reports whether its link stays open.
func (r *rig) keeps(l *Link) bool {
	r.BanIfWasteful(l, &r.out)
	return r.Link(l.Conn) != nil
}

func TestWastefulPeerIsBannedOnlyOnACongestedLink(t *testing.T) {
	for _, delay := range []time.Duration{100 * time.Millisecond, 3 * time.Second} {
		r, isCongested := withTwelveNeighbours(), delay > time.Second
		for range 3 {
			r.roundTrip(delay, slices.Clone(r.Neighbours(theSpace)))
		}
		wasteful, frugal := r.Neighbours(theSpace)[0], r.Neighbours(theSpace)[1]
		r.NoteWaste(wasteful, 60_000)
		r.NoteWaste(frugal, 20_000)
		if isKept := r.keeps(wasteful); isKept == isCongested || !r.keeps(frugal) {
			t.Fatalf("with round trips of %v, the wasteful peer is kept: %v", delay, isKept)
		}
		r.ConnUp(&step.ConnUp{Conn: 20, Peer: wasteful.Peer}, r.Now(), &r.out)
		if isBanned := r.Link(20) == nil; isBanned != isCongested || r.avoids(wasteful.Peer) != isCongested {
			t.Errorf("with round trips of %v, the wasteful peer is banned: %v", delay, isBanned)
		}
		r.At(r.Now() + banPeriod)
		if r.avoids(wasteful.Peer) {
			t.Error("the ban does not end")
		}
	}
}

func TestMalformedFramesAndALateProbeEndALink(t *testing.T) {
	r := withTwelveNeighbours()
	flooder, other := r.Link(1), r.Link(2)
	for range 1000 {
		r.NoteMalformed(flooder, 2)
	}
	r.Probe(other, &r.out)
	r.NoteMalformed(flooder, 2)
	if !r.keeps(flooder) {
		t.Fatal("the link is closed although no answer is late")
	}
	r.At(r.Now() + 2*time.Second)
	for range 100 {
		r.NoteMalformed(flooder, 2)
	}
	if r.keeps(flooder) {
		t.Error("the link stays open while a probe is late")
	}
}
