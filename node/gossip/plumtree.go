package gossip

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Plumtree sends operations along one tree that all authors share, and announces them on the other links (Leitão, Pereira,
// Rodrigues: Epidemic Broadcast Trees, SRDS 2007). A duplicate prunes its link; an announcement that nothing follows grafts its own.
//
// The paper has one broadcast at a time. Two that go round a cycle at once meet themselves on different links and would prune
// both; the grafts that mend the tear close new cycles, and the tree never settles. So here only the operation that leads may
// change the tree: the one of the least id among those of the last timeout. Each of the two has crossed the link on which the
// other meets itself, so that one end of it knows both. An operation that runs alone always leads.
type Plumtree struct {
	// Threshold is the paper's optimisation: a link whose announcement came sooner, and by so many hops fewer, takes the place of
	// the one that brought the operation. With 0 none does.
	Threshold int
	// Survey is how often at most a tree that has changed is laid anew along the quickest links. With 0 it never is, as in the paper.
	Survey time.Duration

	leaders  []leader // who leads, and who will as those before grow old: ascending by time and by id
	survey   survey
	sounding *sounding // until the survey comes
}

type leader struct {
	id    wire.ShortID
	until time.Duration
	stray bool // its duplicates show no cycle
}

// maxLeaders is never reached but by ids that were ground to ascend: of n by chance, ln n are kept.
const maxLeaders = 32

// Spread implements Strategy.
func (s *Plumtree) Spread(t *Topic, r *Rumour) {
	s.clear(t)
	if s.resurvey(t); s.survey.worn {
		s.sound(t, s.Survey)
	}
	for _, p := range t.Peers {
		switch {
		case p == r.From:
		case p.Eager && r.offer(p) < 0:
			t.Push(p, r)
		default:
			t.Announce(p, r.Mention())
		}
	}
	s.leaders = slices.DeleteFunc(s.leaders, func(l leader) bool { return l.until <= t.Now() || bytes.Compare(l.id[:], r.ID[:]) > 0 })
	if len(s.leaders) < maxLeaders {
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
		s.clear(t)
		s.resurvey(t)
	case Sounded:
		s.sounded(t, p, e.Frame.(*wire.Sounding))
	case Surveyed:
		s.surveyed(t, p, e.ID)
	case Joined:
		s.joined(t, p)
	case Left:
		s.left(t, p)
	case Grafted:
		p.Eager = true
	case Duplicate:
		if s.leads(t, e.ID) {
			s.survey.worn = s.survey.worn || p.Eager
			s.prune(t, p, e.ID)
		}
	case Pruned:
		switch joined := e.ID == (wire.ShortID{}); {
		case joined && !s.survey.rooted:
			s.adopt(t, p)
		case joined, e.ID == s.survey.id, s.leads(t, e.ID):
			p.Eager = false
		case p.Eager:
			t.Send(p, &wire.Graft{Space: t.Space})
		}
	case Overdue:
		p.Eager, s.survey.worn = false, true // whatever this end thought
		s.graft(t, p)
		t.Ask(p, t.Offered(p)...) // or each would graft a link of its own
	}
}

// leads tells whether no survey and no operation of the last timeout goes before this one.
func (s *Plumtree) leads(t *Topic, id wire.ShortID) bool {
	if s.survey.within(t, surveyRest*t.Timeout()) {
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
