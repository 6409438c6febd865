package gossip

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Plumtree sends operations along one tree that all authors share, and announces them on the other links (Leitão,
// Pereira, Rodrigues: Epidemic Broadcast Trees, SRDS 2007). A duplicate prunes its link, and an announcement whose
// operation does not arrive grafts its link.
//
// The paper assumes one broadcast at a time. Two that travel round a cycle concurrently produce duplicates on different
// links and would prune both. The grafts that repair the split close new cycles, and the tree never stabilizes. So here
// only the leading operation may change the tree: the one with the lowest id among those seen in the last timeout. Each
// of the two operations has crossed the link on which the other is duplicated, so one end of that link knows both. An
// operation that travels alone always leads.
type Plumtree struct {
	// Threshold enables the paper's optimisation: a link whose announcement arrived earlier, with at least this many
	// fewer hops, replaces the link that delivered the operation. 0 disables it.
	Threshold int
	// Survey is the minimum interval at which a changed tree is rebuilt along the fastest links. 0 disables rebuilds,
	// as in the paper.
	Survey time.Duration

	leaders  []leader // the leader, then its successors as it expires; sorted by both time and id
	rebuild  treeRebuild
	election *rootElection // in progress until the rebuild arrives
}

type leader struct {
	id    wire.ShortID
	until time.Duration
	stray bool // its duplicates do not indicate a cycle
}

// Spread implements Strategy.
func (s *Plumtree) Spread(t *Topic, r *Rumour) {
	s.pruneRedundant(t)
	if s.startRebuildIfDue(t); s.rebuild.treeChanged {
		s.startElection(t, s.Survey)
	}
	for _, p := range t.Peers {
		switch {
		case p == r.From:
		case p.Eager && r.offerIndex(p) < 0:
			t.Push(p, r)
		default:
			t.Announce(p, r.Mention())
		}
	}
	s.leaders = slices.DeleteFunc(s.leaders, func(l leader) bool { return l.until <= t.Now() || bytes.Compare(l.id[:], r.ID[:]) > 0 })
	// Of n random ids about ln n are kept, but ids can be brute-forced to ascend.
	if t.node.limits.Allows(limits.TreeLeadersLimit, len(s.leaders)+1) {
		s.leaders = append(s.leaders, leader{r.ID, t.Now() + t.Timeout(), r.Stray})
	}
	if r.From != nil && s.leads(t, r.ID) {
		s.graft(t, r.From)
		s.optimise(t, r)
	}
}

// Hear implements Strategy.
func (s *Plumtree) Hear(t *Topic, e Event) {
	switch p := e.Peer; e.Kind {
	case Heartbeat:
		s.pruneRedundant(t)
		s.startRebuildIfDue(t)
	case Sounded:
		s.onSounding(t, p, e.Frame.(*wire.Sounding))
	case Surveyed:
		s.onSurvey(t, p, e.ID)
	case Joined:
		s.onJoined(t, p)
	case Left:
		s.onLeft(t, p)
	case Grafted:
		p.Eager = true
	case Duplicate:
		if s.leads(t, e.ID) {
			s.rebuild.treeChanged = s.rebuild.treeChanged || p.Eager
			s.prune(t, p, e.ID)
		}
	case Pruned:
		switch joined := e.ID == (wire.ShortID{}); {
		case joined && !s.rebuild.rooted:
			s.setParent(t, p)
		case joined, e.ID == s.rebuild.id, s.leads(t, e.ID):
			p.Eager = false
		case p.Eager:
			t.Send(p, &wire.Graft{Space: t.Space})
		}
	case Overdue:
		p.Eager, s.rebuild.treeChanged = false, true // send a Graft even if this end had the link as eager
		s.graft(t, p)
		t.Ask(p, t.Offered(p)...) // or each operation would graft a different link
	}
}

// leads reports whether an operation may change the tree: there was no recent rebuild, and no operation of the last
// timeout outranks it.
func (s *Plumtree) leads(t *Topic, id wire.ShortID) bool {
	if s.rebuild.within(t, rebuildQuietTimeouts*t.Timeout()) {
		return false
	}
	for _, l := range s.leaders {
		if l.until > t.Now() {
			return bytes.Compare(id[:], l.id[:]) < 0 || id == l.id && !l.stray
		}
	}
	return true
}

func (s *Plumtree) optimise(t *Topic, r *Rumour) {
	best := Offer{r.From, r.Hops}
	for _, o := range r.Offers {
		if o.Hops > 0 && o.Hops < best.Hops {
			best = o
		}
	}
	if s.Threshold > 0 && best.Peer != r.From && int(r.Hops-best.Hops) >= s.Threshold {
		s.graft(t, best.Peer)
		s.prune(t, r.From, r.ID)
	}
}

func (*Plumtree) graft(t *Topic, p *Peer) {
	if !p.Eager {
		p.Eager = true
		t.Send(p, &wire.Graft{Space: t.Space})
	}
}

func (*Plumtree) prune(t *Topic, p *Peer, id wire.ShortID) {
	p.Eager = false
	t.Send(p, &wire.Prune{Space: t.Space, ID: id})
}
