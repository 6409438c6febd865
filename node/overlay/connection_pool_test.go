package overlay

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// newNeighbourAt returns a node with one neighbour, which has dialled it from some distance.
func newNeighbourAt(roundTrip time.Duration) (*rig, *Link) {
	r := newMember(1, 5)
	r.meet(100, 7, hello(1, 3, "a"))
	l := r.Link(100)
	r.At(roundTrip)
	r.Heard(l, &r.out)
	r.Take(l, &wire.Neighbour{Space: theSpace}, &r.out)
	return r, l
}

// TestProbeOutlastsOneLoss checks that a silent neighbour has three round trips for its answer, and is still dropped in
// time. The peer has dialled, so the node has measured no request.
func TestProbeOutlastsOneLoss(t *testing.T) {
	const ms = time.Millisecond
	for _, roundTrip := range []time.Duration{100 * ms, 1700 * ms, 2600 * ms, 3200 * ms} {
		r, l := newNeighbourAt(roundTrip)
		cycle := r.cfg.Membership.Cycle
		for r.Link(100) != nil && r.now < time.Minute {
			r.At(r.now + cycle/Ticks)
			r.Tick(&r.out)
		}
		if waited := r.now - l.probedAt; waited <= 3*roundTrip {
			t.Errorf("round trip of %v: the answer was awaited for only %v", roundTrip, waited)
		}
		if silence := r.now - l.lastHeard; silence > cycle+probeTimeout {
			t.Errorf("round trip of %v: the peer was dropped only after %v of silence", roundTrip, silence)
		}
	}
}
