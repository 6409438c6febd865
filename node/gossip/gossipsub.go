package gossip

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// GossipSub parameters, with the values of its specification.
const (
	meshDegree            = 6  // D
	meshByScore           = 4  // D_score: peers kept for their score when the mesh is cut down; the rest are random
	meshOutbound          = 2  // D_out: mesh peers that this node chose itself, which Sybils cannot displace
	gossipDivisor         = 4  // 1/GossipFactor
	gossipWindows         = 3  // mcache_gossip, in heartbeats
	prunePeers            = 16 // PrunePeers
	pruneBackoff          = time.Minute
	opportunisticInterval = 60 // heartbeats between opportunistic grafts
	opportunisticPeers    = 2  // peers per opportunistic graft
)

// Mesh holds the sizes of a GossipSub mesh. A zero field means its default, which for the default degree is the specification's.
type Mesh struct {
	Degree int // D: what a mesh that is out of bounds is brought to; 0 means 6
	Low    int // D_lo, at most Degree; 0 means two thirds of it, rounded up
	High   int // D_hi, at least Degree; 0 means twice that
	Lazy   int // D_lazy: the least number of peers outside the mesh that get announcements; 0 means Degree
}

// WithDefaults returns the sizes with the defaults filled in.
func (m Mesh) WithDefaults() Mesh {
	d := cmp.Or(m.Degree, meshDegree)
	return Mesh{Degree: d, Low: cmp.Or(m.Low, (2*d+2)/3), High: cmp.Or(m.High, 2*d), Lazy: cmp.Or(m.Lazy, d)}
}

// outbound returns D_out, which the specification keeps below D_lo and within half of D.
func (m Mesh) outbound() int { return min(meshOutbound, m.Low-1, m.Degree/2) }

// GossipSub sends operations over a mesh of about six neighbours, and announces recent ones to some others at each
// heartbeat (libp2p's gossipsub v1.1, with v1.2's IDONTWANT for large operations). It needs an active view of about
// twice the mesh size. Peers from peer exchange only enter the passive view, since the overlay decides whom to dial.
type GossipSub struct {
	NoIDontWant    bool // it sends no IDONTWANT, as v1.1
	NoFloodPublish bool // the node's own operations go only to its mesh, as in v1.0
	Mesh           Mesh

	scores  scores
	windows [gossipWindows][]wire.Mention // operations spread in each recent heartbeat interval
	beats   int
}

// Spread implements Strategy. The node's own operations are flooded, unless NoFloodPublish is set.
func (s *GossipSub) Spread(t *Topic, r *Rumour) {
	s.windows[s.beats%gossipWindows] = append(s.windows[s.beats%gossipWindows], r.Mention())
	s.scores.validated(t, r)
	if r.From != nil && !r.waited {
		s.decline(t, r)
	}
	floods := r.Hops == 0 && !r.Stray && !s.NoFloodPublish
	for _, p := range t.Peers {
		x := s.scores.of(p)
		switch {
		case p == r.From:
			x.firstDeliveries++
		case x.declined(r.ID):
		case p.Eager, floods && x.value >= publishThreshold:
			t.Push(p, r)
		}
	}
}

// decline sends IDONTWANT for a large operation to the mesh. It is called for the first copy, even if that cannot be
// admitted yet. A peer that has declined the operation itself is told too, since its own copy may still be queued.
func (s *GossipSub) decline(t *Topic, r *Rumour) {
	if s.NoIDontWant || len(r.received.Bytes) <= smallBytes {
		return
	}
	for _, p := range t.Peers {
		if p.Eager && p != r.From {
			t.Send(p, &wire.IDontWant{Space: t.Space, ID: r.ID})
		}
	}
}

// Hear implements Strategy.
func (s *GossipSub) Hear(t *Topic, e Event) {
	if e.Kind == Heartbeat {
		s.heartbeat(t)
		return
	}
	p, x := e.Peer, s.scores.of(e.Peer)
	if x.value < graylistThreshold {
		return
	}
	switch e.Kind {
	case Buffered:
		s.decline(t, t.rumours[e.ID])
	case Duplicate:
		s.scores.duplicate(t, p, e.ID)
	case Invalid:
		x.invalid++
	case Withheld:
		x.behaviourPenalty++
	case Announced, Overdue:
		if x.value >= gossipThreshold {
			t.Ask(p, e.ID)
		}
	case Unwanted:
		if ids := &x.unwanted[s.beats%gossipWindows]; t.node.limits.Allows(limits.AnnouncementsLimit, len(*ids)+1) {
			*ids = append(*ids, e.ID)
		}
	case Pruned:
		s.leave(t, p)
		if peers := e.Frame.(*wire.Prune).Peers; x.value >= exchangeThreshold {
			t.Learn(peers[:min(len(peers), prunePeers)]...)
		}
	case Grafted:
		early := t.Now() < x.backoff
		if early {
			x.behaviourPenalty++
		}
		full := !p.Eager && !t.Outbound(p) && countMesh(t, func(*Peer) bool { return true }) >= s.Mesh.WithDefaults().High
		if p.Eager = true; early || x.value < 0 {
			s.prune(t, p)
		} else if full {
			s.prune(t, p, s.exchangePeers(t, p)...)
		}
	}
}

// heartbeat keeps the mesh within its bounds and free of negatively scored peers, and gossips to some peers outside it.
func (s *GossipSub) heartbeat(t *Topic) {
	s.beats++
	size := s.Mesh.WithDefaults()
	s.scores.refresh(t, s.beats%gossipWindows)
	for _, p := range s.selectPeers(t, true, func(_ *Peer, x *score) bool { return x.value < 0 }) {
		s.prune(t, p)
	}
	mesh := s.selectPeers(t, true, func(*Peer, *score) bool { return true })
	slices.SortStableFunc(mesh, func(a, b *Peer) int { return cmp.Compare(s.scores.of(b).value, s.scores.of(a).value) })
	switch {
	case len(mesh) < size.Low:
		s.graft(t, size.Degree-len(mesh), func(_ *Peer, v float64) bool { return v >= 0 })
	case len(mesh) > size.High:
		shuffle(t, mesh[min(meshByScore, size.Degree):])
		for i, front := 0, 0; i < len(mesh) && front < size.outbound(); i++ {
			if p := mesh[i]; t.Outbound(p) {
				mesh, front = slices.Insert(slices.Delete(mesh, i, i+1), 0, p), front+1
			}
		}
		for _, p := range mesh[size.Degree:] {
			s.prune(t, p, s.exchangePeers(t, p)...)
		}
	case s.beats%opportunisticInterval == 0:
		if median := s.scores.of(mesh[len(mesh)/2]).value; median < opportunisticThreshold {
			s.graft(t, opportunisticPeers, func(_ *Peer, v float64) bool { return v > median })
		}
	}
	if lacks := size.outbound() - countMesh(t, t.Outbound); lacks > 0 {
		s.graft(t, lacks, func(p *Peer, v float64) bool { return v >= 0 && t.Outbound(p) })
	}
	lazy := s.selectPeers(t, false, func(_ *Peer, x *score) bool { return x.value >= gossipThreshold })
	for _, m := range slices.Concat(s.windows[:]...) {
		for _, p := range lazy[:min(len(lazy), max(size.Lazy, len(lazy)/gossipDivisor))] {
			t.Announce(p, m)
		}
	}
	s.windows[s.beats%gossipWindows] = nil
}

// selectPeers returns the matching peers inside (eager) or outside the mesh, in random order.
func (s *GossipSub) selectPeers(t *Topic, eager bool, kind func(*Peer, *score) bool) []*Peer {
	peers := slices.DeleteFunc(slices.Clone(t.Peers), func(p *Peer) bool { return p.Eager != eager || !kind(p, s.scores.of(p)) })
	shuffle(t, peers)
	return peers
}

// countMesh counts the matching peers in the mesh.
func countMesh(t *Topic, kind func(*Peer) bool) (n int) {
	for _, p := range t.Peers {
		if p.Eager && kind(p) {
			n++
		}
	}
	return n
}

func shuffle(t *Topic, peers []*Peer) {
	t.Rand().Shuffle(len(peers), func(i, j int) { peers[i], peers[j] = peers[j], peers[i] })
}

// graft adds up to n peers to the mesh. It waits one timeout beyond the backoff, because the other end's backoff may
// have started that much later.
func (s *GossipSub) graft(t *Topic, n int, good func(p *Peer, score float64) bool) {
	peers := s.selectPeers(t, false, func(p *Peer, x *score) bool {
		return good(p, x.value) && (x.backoff == 0 || x.backoff+t.Timeout() <= t.Now())
	})
	for _, p := range peers[:min(n, len(peers))] {
		p.Eager = true
		t.Send(p, &wire.Graft{Space: t.Space})
	}
}

// exchangePeers samples the peers to suggest to one that is pruned only because the mesh is full.
func (s *GossipSub) exchangePeers(t *Topic, to *Peer) (others []step.Addr) {
	peers := slices.DeleteFunc(slices.Clone(t.Peers), func(p *Peer) bool { return p == to || s.scores.of(p).value < 0 })
	shuffle(t, peers)
	for _, p := range peers[:min(len(peers), prunePeers)] {
		others = append(others, p.Link.Peer)
	}
	return others
}

func (s *GossipSub) prune(t *Topic, p *Peer, others ...step.Addr) {
	s.leave(t, p)
	t.Send(p, &wire.Prune{Space: t.Space, Peers: others})
}

func (s *GossipSub) leave(t *Topic, p *Peer) {
	x := s.scores.of(p)
	x.failures += s.scores.deficit(x)
	p.Eager, x.timeInMesh, x.backoff = false, 0, t.Now()+pruneBackoff
}
