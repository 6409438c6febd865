package gossip

import (
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// wish is a missing cause.
type wish struct {
	since time.Duration // when Repair first found it missing
	asked step.Conn     // over which it was asked for; 0 before
}

// Repair pulls what neighbours have claimed for long enough, and asks for missing causes. It returns whether it is to be called again.
func (r *Reconciler) Repair(now time.Duration, out *step.Effects) (pending bool) {
	r.now, r.out = now, out
	for _, log := range r.g.journal.Logs() {
		s := r.space(log)
		if !log.Waits() {
			s.wishes = nil
		} else if !s.busy() || s.holder.suspect || s.holder.pull.small() {
			s.repair()
		}
		pending = s.choose() || log.Waits() || pending
	}
	return pending
}

// repair asks for causes that were missing the last time too, and that the broadcast does not await. It asks who brought the
// operation that names them: he has them, or pays for having made them up. It asks once, for the channel loses nothing; what
// he does not give shows in the frontiers of others.
func (s *reconciling) repair() {
	if s.wishes == nil {
		s.wishes = map[op.ID]wish{}
	}
	owed := map[step.Addr][]op.ID{}
	for _, id := range s.log.Missing() {
		if w, seen := s.wishes[id]; !seen {
			s.wishes[id] = wish{since: s.now}
		} else if s.now >= w.since+syncWait || !s.awaited(s.log.ID, id) {
			peer, _ := s.log.Owing(id)
			owed[peer] = append(owed[peer], id)
		}
	}
	for _, l := range s.g.overlay.Links() {
		if ids := owed[l.Peer]; ids != nil && l.Open(s.log.ID) {
			delete(owed, l.Peer)
			s.ask(l, slices.DeleteFunc(ids, func(id op.ID) bool { return s.wishes[id].asked == l.Conn }))
		}
	}
}

// ask asks for causes by name, or for all that a neighbour has where that has led further and further back.
func (s *reconciling) ask(l *overlay.Link, ids []op.ID) {
	if len(ids) == 0 || !l.Roomy() {
		return
	}
	for _, id := range ids {
		s.wishes[id] = wish{s.wishes[id].since, l.Conn}
	}
	if slices.Contains(s.log.Deep(), l.Peer) {
		if l.Version >= wire.V3 {
			s.claims(s.partner(l), &wire.Frontier{Count: uncounted, Pulled: wire.IDsOf(ids[0])})
			return
		}
		s.g.catchUp(l, s.log, s.now, s.out)
	}
	s.g.overlay.Send(l, step.Reliable, &wire.Want{Space: s.log.ID, IDs: wire.IDsOf(ids...)}, s.out)
}

// maxWanted operations wait for one link's credit at most (I16); the asker finds the others in a frontier.
const maxWanted = 4 * wire.MaxIDs

// want takes a wish, which is made only once: what the link has no credit for waits. What is beyond the peer's quota it has to pull.
func (s *reconciling) want(p *partner, f *wire.Want) {
	for id := range f.IDs.All() {
		if e, ok := s.log.Get(id); ok && len(p.wanted) < maxWanted && !slices.Contains(p.wanted, e) && s.g.overlay.Grants(p.link, len(e.Op.Bytes)) {
			p.wanted = append(p.wanted, e)
		}
	}
	s.grant(p)
}

// grant sends what was wished for, as far as the link's credit goes.
func (s *reconciling) grant(p *partner) {
	s.g.batches(p.wanted, func(ops [][]byte) {
		if p.link.Roomy() {
			s.send(p, &wire.Push{Space: s.log.ID, Ops: ops})
			p.wanted = p.wanted[len(ops):]
		}
	})
}

// uncounted is the count of a claim that no frontier made.
const uncounted = math.MaxUint32
