package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// How long what a neighbour has is left to the broadcast.
const (
	briefWait  = 250 * time.Millisecond // where it will not come from that neighbour, who is new or has pulled it, but may from others
	flightTime = 2 * time.Second        // where nobody has announced it: the tree may lag so far behind a wish for a receipt
	claimWait  = syncWait + time.Second // where it is said to be coming: causes are asked for by name before that
)

// claim is a frontier that tells of something that this node lacks. Most are met by the broadcast before they are ripe.
type claim struct {
	wire.Frontier
	at, due time.Duration // when it was made, and when what is not coming is pulled
}

// frontier compares a neighbour's with ours. Who has less than we had a whole period ago is told so.
func (s *reconciling) frontier(p *partner, f *wire.Frontier) {
	if f.Digest == s.log.HeadsDigest() {
		p.agreed = s.log.Count()
	} else if f.Count < uint32(s.counts[1]) {
		s.tell(p, nil)
	}
	if !s.met(f) {
		s.claims(p, f)
	}
	p.heard = true
}

// claims notes a claim. A later one takes the place in line of one that is open, but only if it is ripe sooner.
func (s *reconciling) claims(p *partner, f *wire.Frontier) {
	c := claim{*f, s.now, s.now + flightTime}
	if !p.heard || len(f.Pulled) > 0 {
		c.due = s.now + briefWait
	}
	switch {
	case p.claim == nil:
		p.claim, s.claimants = &c, append(s.claimants, p)
	case s.met(&p.claim.Frontier):
		*p.claim = c
	case c.due < p.claim.due || s.ripe(&c):
		p.claim.Frontier, p.claim.due = *f, min(c.due, p.claim.due)
	}
}

// met tells whether nothing shows that this node lacks something of a frontier. Where it has more, and yet lacks a head that is
// not named, the other end pulls first, and then has more.
func (s *reconciling) met(f *wire.Frontier) bool {
	n := uint32(s.log.Count())
	absent, _ := s.absent(f.Heads)
	pulled, _ := s.absent(f.Pulled)
	return absent+pulled == 0 && (f.Count < n || f.Count == uncounted || f.Digest == s.log.HeadsDigest())
}

// absent counts the operations that are not admitted, and those of them that are coming: they wait for causes, or are awaited.
func (s *reconciling) absent(ids wire.IDs) (absent, coming int) {
	for id := range ids.All() {
		if _, ok := s.log.Number(id); ok {
			continue
		}
		if absent++; s.log.Waiting(id) || s.awaited(s.log.ID, id) {
			coming++
		}
	}
	return absent, coming
}

// ripe tells whether it is time to pull what a claim tells of. It is at once where no broadcast is under way, and where either
// end has just pulled much: so what was written behind a cut crosses the overlay in a round trip and a half a link.
func (s *reconciling) ripe(c *claim) bool {
	pulled, awaited := s.absent(c.Pulled)
	if s.now < s.hurry || pulled > awaited && (s.now >= c.due || c.Count >= uint32(s.log.Count()+pushOps)) {
		return true
	}
	absent, coming := s.absent(c.Heads)
	return c.Settled && coming == 0 || (coming == 0 || absent > coming) && s.now >= c.due || s.now >= c.at+claimWait
}

// choose begins a pull if one is due, and returns whether claims are left. One pull has the turn at a time, so that nothing comes
// from two neighbours. Claims take it in the order of their age, so that no number of boasters keeps one from it; and those who
// have boasted before go behind the others, and give way to them.
func (s *reconciling) choose() (pending bool) {
	s.claimants = slices.DeleteFunc(s.claimants, func(p *partner) bool {
		if s.met(&p.claim.Frontier) || s.gone(p) {
			p.claim = nil
		}
		return p.claim == nil
	})
	var next *partner
	for _, p := range s.claimants {
		free := !s.busy() || s.holder.suspect && !p.suspect
		if free && p.pull == nil && s.now >= p.rest && p.link.Roomy() && (next == nil || p.rank() < next.rank()) && s.ripe(p.claim) {
			next = p
		}
	}
	if next != nil {
		s.begin(next)
	}
	return len(s.claimants) > 0
}

func (p *partner) rank() time.Duration {
	if p.suspect {
		return p.claim.at + 2*syncWait
	}
	return p.claim.at
}

// busy tells whether a pull has the turn.
func (s *reconciling) busy() bool {
	return s.holder != nil && s.now < s.holder.pull.until && !s.gone(s.holder)
}
