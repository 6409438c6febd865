package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// GossipSub v1.1 leaves weights and thresholds to the application. With these, all that a peer can earn is outweighed by two
// invalid operations, by five broken promises, or by silence in a busy mesh. There is no P6, which counts peers at one IP
// address: a node knows a peer by an opaque name alone.
const (
	meshedWeight     = 0.01 // P1, a heartbeat
	meshedCap        = 100
	firstCap         = 10   // P2, of weight 1
	deliveredShare   = 0.05 // P3 and P3b, of weight -1: so much of the traffic is expected of a peer in the mesh
	activation       = 10   // heartbeats in the mesh after which it is
	invalidWeight    = -10  // P4
	pinnedBonus      = 5    // P5, the application's own: for beacons and anchors, which no stranger can become
	misbehavedExcess = 1    // P7, of weight -1: so much is forgiven
	decay            = 0.97 // of all counters, a heartbeat

	exchangeThreshold = pinnedBonus // AcceptPXThreshold
	improveThreshold  = 1
	gossipThreshold   = -10
	publishThreshold  = -50
	graylistThreshold = -80 // its control frames are passed over; operations prove themselves

	maxRetained = 64 // bad opinions of peers who left (I16)
)

// scores are what one node thinks of its peers in a space. A bad one outlasts the connection.
type scores struct {
	all     []*score
	traffic float64 // operations lately
}

type score struct {
	peer  step.Addr
	value float64 // at the last heartbeat

	meshed     int     // P1: heartbeats in the mesh
	first      float64 // P2: operations that it brought first
	delivered  float64 // P3: those that it brought at all
	failures   float64 // P3b: deficits with which it left the mesh
	invalid    float64 // P4
	misbehaved float64 // P7: broken promises, and grafts within the backoff

	backoff  time.Duration // until when it stays out of the mesh
	unwanted [gossipWindows][]wire.ShortID
}

func (s *scores) of(p *Peer) *score {
	for _, x := range s.all {
		if x.peer == p.Link.Peer {
			return x
		}
	}
	s.all = append(s.all, &score{peer: p.Link.Peer})
	return s.all[len(s.all)-1]
}

// deficit is the square of what a peer in the mesh delivered too little.
func (s *scores) deficit(x *score) float64 {
	if x.meshed < activation {
		return 0
	}
	return excess(float64(s.traffic*deliveredShare), x.delivered)
}

// excess is the square of by how much a exceeds b. Here and below a conversion keeps a product from being fused with a sum.
func excess(a, b float64) float64 { return float64(max(0, a-b) * max(0, a-b)) }

// beat computes the scores anew, lets the counters decay, and empties a window of what is unwanted.
func (s *scores) beat(t *Topic, window int) {
	retained := 0
	s.all = slices.DeleteFunc(s.all, func(x *score) bool {
		i := slices.IndexFunc(t.Peers, func(p *Peer) bool { return p.Link.Peer == x.peer })
		if x.meshed++; i < 0 || !t.Peers[i].Eager {
			x.meshed = 0
		}
		x.first, x.unwanted[window] = min(x.first, firstCap), nil
		x.value = float64(meshedWeight*float64(min(x.meshed, meshedCap))) + x.first - s.deficit(x) - x.failures +
			float64(invalidWeight*excess(x.invalid, 0)) - excess(x.misbehaved, misbehavedExcess)
		if i >= 0 && t.Pinned(t.Peers[i]) {
			x.value += pinnedBonus
		}
		for _, counter := range [...]*float64{&x.first, &x.delivered, &x.failures, &x.invalid, &x.misbehaved} {
			if *counter *= decay; *counter < 0.01 {
				*counter = 0
			}
		}
		if i < 0 && x.value < 0 {
			retained++
		}
		return i < 0 && (x.value >= 0 || retained > maxRetained)
	})
	s.traffic *= decay
}
