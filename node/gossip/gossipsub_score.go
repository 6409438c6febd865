package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// GossipSub v1.1 leaves weights and thresholds to the application. With these, the most that a peer can earn is
// outweighed by two invalid operations, by five broken promises, or by silence in a busy mesh. P6 (IP colocation) is
// omitted, because a node knows peers only by opaque addresses.
const (
	timeInMeshWeight   = 0.01 // P1, per heartbeat
	timeInMeshCap      = 100
	firstCap           = 10   // P2, with weight 1
	deliveredShare     = 0.01 // P3 and P3b, with weight -1: the share of traffic expected first or near-first from a mesh peer
	activation         = 10   // heartbeats in the mesh before P3 applies
	invalidWeight      = -10  // P4
	pinnedBonus        = 5    // P5, application-specific: for beacons and anchors, which Sybils cannot become
	behaviourThreshold = 1    // P7, with weight -1: this much is tolerated
	decay              = 0.97 // of all counters, per heartbeat

	// P3: a copy this soon after validation is near-first. The window is short, so that echoing earns nothing.
	deliveryWindow = 5 * time.Millisecond

	exchangeThreshold      = pinnedBonus // AcceptPXThreshold
	opportunisticThreshold = 1
	gossipThreshold        = -10
	publishThreshold       = -50
	graylistThreshold      = -80 // its control frames are ignored; operations are self-certifying

	maxRetained = limits.RetainedScores // negative records kept for disconnected peers, and as many backoffs (I16)
)

// scores holds a node's scores for its peers in one space. A negative score and a backoff outlive the connection.
type scores struct {
	all      []*score
	traffic  float64    // decaying count of recent operations
	recent   []delivery // oldest first
	departed int        // scores of disconnected peers that the last heartbeat kept
	backoffs []backoff  // of disconnected peers whose scores were dropped, oldest first; at most maxRetained
}

// backoff is the time until which a peer stays out of the mesh.
type backoff struct {
	peer  step.Addr
	until time.Duration
}

// delivery is an operation whose delivery window may still be open.
type delivery struct {
	id       wire.ShortID
	until    time.Duration
	credited []step.Addr
}

type score struct {
	peer  step.Addr
	value float64 // at the last heartbeat

	timeInMesh       int     // P1: heartbeats in the mesh
	firstDeliveries  float64 // P2: operations that it delivered first
	delivered        float64 // P3: operations that it delivered first or near-first while in the mesh
	failures         float64 // P3b: delivery deficits with which it left the mesh
	invalid          float64 // P4
	behaviourPenalty float64 // P7: broken promises, and grafts during the backoff

	backoff  time.Duration // it stays out of the mesh until this time
	unwanted [gossipWindows][]wire.ShortID
}

func (s *scores) of(p *Peer) *score {
	for _, x := range s.all {
		if x.peer == p.Link.Peer {
			return x
		}
	}
	x := &score{peer: p.Link.Peer}
	if i := slices.IndexFunc(s.backoffs, func(b backoff) bool { return b.peer == x.peer }); i >= 0 {
		x.backoff = s.backoffs[i].until
		s.backoffs = slices.Delete(s.backoffs, i, i+1)
	}
	s.all = append(s.all, x)
	return x
}

// declined reports whether the peer has recently sent IDONTWANT for an operation.
func (x *score) declined(id wire.ShortID) bool {
	return slices.ContainsFunc(x.unwanted[:], func(ids []wire.ShortID) bool { return slices.Contains(ids, id) })
}

// pruneBackoffs drops the backoffs that no longer delay a graft, and the oldest of too many.
func (s *scores) pruneBackoffs(t *Topic) {
	s.backoffs = slices.DeleteFunc(s.backoffs, func(b backoff) bool { return b.until+t.Timeout() <= t.Now() })
	s.backoffs = slices.Delete(s.backoffs, 0, max(0, len(s.backoffs)-maxRetained))
}

// validated opens an operation's delivery window, and credits the peers that have delivered it so far.
func (s *scores) validated(t *Topic, r *Rumour) {
	s.traffic++
	s.closeWindows(t)
	d := delivery{id: r.ID, until: t.Now() + deliveryWindow}
	s.credit(&d, r.From)
	for _, p := range r.copies {
		s.credit(&d, p)
	}
	s.recent = append(s.recent, d)
}

// duplicate credits a peer for a copy that arrives within the operation's delivery window.
func (s *scores) duplicate(t *Topic, p *Peer, id wire.ShortID) {
	s.closeWindows(t)
	if i := slices.IndexFunc(s.recent, func(d delivery) bool { return d.id == id }); i >= 0 {
		s.credit(&s.recent[i], p)
	}
}

func (s *scores) closeWindows(t *Topic) {
	for len(s.recent) > 0 && s.recent[0].until < t.Now() {
		s.recent = s.recent[1:]
	}
}

// credit counts an operation towards a mesh peer's P3, once. The counter thus never exceeds traffic, which is its cap.
func (s *scores) credit(d *delivery, p *Peer) {
	if p != nil && !p.gone && p.Eager && !slices.Contains(d.credited, p.Link.Peer) {
		d.credited = append(d.credited, p.Link.Peer)
		s.of(p).delivered++
	}
}

// deficit returns the square of a mesh peer's delivery shortfall.
func (s *scores) deficit(x *score) float64 {
	if x.timeInMesh < activation {
		return 0
	}
	return squaredExcess(float64(s.traffic*deliveredShare), x.delivered)
}

// squaredExcess returns the square of the amount by which a exceeds b. Here and below, the conversions prevent fused
// multiply-adds, whose rounding differs between machines.
func squaredExcess(a, b float64) float64 { return float64(max(0, a-b) * max(0, a-b)) }

// refresh recomputes the scores, decays the counters and clears one window of IDONTWANT ids.
func (s *scores) refresh(t *Topic, window int) {
	retained := 0
	s.departed = 0
	s.all = slices.DeleteFunc(s.all, func(x *score) bool {
		i := slices.IndexFunc(t.Peers, func(p *Peer) bool { return p.Link.Peer == x.peer })
		if x.timeInMesh++; i < 0 || !t.Peers[i].Eager {
			x.timeInMesh = 0
		}
		x.firstDeliveries, x.unwanted[window] = min(x.firstDeliveries, firstCap), nil
		x.value = float64(timeInMeshWeight*float64(min(x.timeInMesh, timeInMeshCap))) + x.firstDeliveries - s.deficit(x) - x.failures +
			float64(invalidWeight*squaredExcess(x.invalid, 0)) - squaredExcess(x.behaviourPenalty, behaviourThreshold)
		if i >= 0 && t.Pinned(t.Peers[i]) {
			x.value += pinnedBonus
		}
		for _, counter := range [...]*float64{&x.firstDeliveries, &x.delivered, &x.failures, &x.invalid, &x.behaviourPenalty} {
			if *counter *= decay; *counter < 0.01 {
				*counter = 0
			}
		}
		if i < 0 && x.value < 0 {
			retained++
		}
		dropped := i < 0 && (x.value >= 0 || retained > maxRetained)
		if i < 0 && !dropped {
			s.departed++
		}
		if dropped && x.backoff != 0 {
			s.backoffs = append(s.backoffs, backoff{x.peer, x.backoff})
		}
		return dropped
	})
	s.pruneBackoffs(t)
	s.traffic *= decay
}
