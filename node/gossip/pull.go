package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/gossip/setdiff"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// pull is the asker's end of a session. One that is overdue loses the turn and goes on, for its link may just be slow; and no other
// begins over that link meanwhile, so that none pile up behind a cut.
type pull struct {
	wire.Session
	claim        wire.Frontier
	count        uint32 // of the log when it began
	since, until time.Duration

	cells  int   // that were sent
	ranges int64 // that were answered
	sorted setdiff.Sorted

	first   wire.IDs // the first operation that it brought
	brought int
	resumed int // how many it had brought when more was last asked for
}

// small tells whether little is to come of a pull. Missing causes do not wait for such a one: over slow links one follows the other.
func (x *pull) small() bool { return x.claim.Count < x.count+pushOps && x.brought < pushOps }

// begin pulls what a neighbour claims: no more than it had then, for what came to it later is still being broadcast. Who has missed much
// takes all, for that broadcast is not coming, and each further pull would cost a round trip at each hop.
func (s *reconciling) begin(p *partner) {
	if p.sketch == nil {
		p.sketch = &setdiff.Sketch{Salt: s.random.Uint64()}
	}
	s.release()
	p.pulls++
	x := &pull{
		Session: wire.Session{Space: s.log.ID, Number: p.pulls},
		claim:   p.claim.Frontier, count: uint32(s.log.Count()), since: s.now, until: s.now + syncWait,
	}
	p.pull, p.claim, s.holder = x, nil, p
	s.claimants = slices.DeleteFunc(s.claimants, func(q *partner) bool { return q == p })
	f := wire.Pull{Session: x.Session, Upto: x.claim.Count, Count: x.count, Salt: p.sketch.Salt, Gently: s.now < s.gently}
	if s.now < s.hurry || x.claim.Count >= x.count+pushOps {
		f.Upto = uncounted
	}
	if heads := s.log.Heads(); len(heads) <= wire.MaxPullHeads {
		f.Heads = wire.IDsOf(heads...)
	}
	s.send(p, &f)
}

// release takes the turn from a pull whose link is gone. A relay may have closed it for a frame over its cap on bytes, and would do so
// again and again (NET-3).
func (s *reconciling) release() {
	if s.holder != nil && s.gone(s.holder) {
		s.holder.suspect = s.holder.suspect || s.holder.pull.brought == 0 // or a boaster would hang up in time
		s.holder, s.gently = nil, s.now+syncTurn
	}
}

// progress does what a supplier asks for, as far as an honest one would ask: for a quarter more cells each time, and no more than
// there are operations.
func (s *reconciling) progress(p *partner, f *wire.Progress) {
	switch x := p.pull; {
	case x == nil || x.Session != f.Session:
	case f.State == wire.NeedCells && f.Cells <= min(wire.MaxCells, x.count) && int(f.Cells) > x.cells*5/4 && s.goesOn(p):
		cells, hashed := p.sketch.Cells(s.log, x.count, x.cells, int(f.Cells))
		s.charge(hashed)
		x.cells = int(f.Cells)
		s.send(p, &wire.Cells{Session: x.Session, Cells: cells})
	case f.State == wire.More && x.brought > x.resumed && s.holder == p && s.busy():
		x.resumed = x.brought
		s.send(p, &wire.Resume{Session: x.Session})
	default:
		s.end(p)
	}
}

// ranges tells a supplier what this node had in them when the pull began.
func (s *reconciling) ranges(p *partner, f *wire.Ranges) {
	x := p.pull
	if x == nil || x.Session != f.Session {
		return
	}
	if x.ranges += int64(len(f.Ranges)); len(f.Ranges) == 0 || x.ranges > setdiff.MostRanges(x.count) || !s.goesOn(p) {
		s.end(p)
		return
	}
	if x.sorted == nil {
		x.sorted = setdiff.Sort(s.log, x.count, p.sketch.Salt)
		s.charge(x.count)
	}
	s.send(p, &wire.Fingerprints{Session: x.Session, Prints: x.sorted.Fingerprints(f.Ranges)})
}

// goesOn tells whether a pull is still of use.
func (s *reconciling) goesOn(p *partner) bool { return !s.met(&p.pull.claim) }

// charge costs the virtual time of hashing so many ids.
func (s *reconciling) charge(ids uint32) { s.out.Cost += op.CostLookup * time.Duration(ids) }

// Supplied is told the new operations that an answer brought, and returns whether they were pulled. Those are not for the
// broadcast: most neighbours have had them for long. A pull keeps the turn while it brings much, up to a limit.
func (r *Reconciler) Supplied(l *overlay.Link, space op.SpaceID, fresh []*journal.Entry, now time.Duration) (pulled bool) {
	s, p := r.shared(l, space)
	if s == nil || p.pull == nil {
		return false
	}
	x, size := p.pull, 0
	for _, e := range fresh {
		if size += len(e.Op.Bytes); x.first == nil {
			x.first = wire.IDsOf(e.Op.ID)
		}
	}
	if x.brought += len(fresh); size >= pushBytes {
		x.until = min(now+syncWait, x.since+syncTurn)
	}
	return true
}

// end ends a pull, and tells the neighbours of what it brought. Where that is not what was claimed, the supplier lied or short ids
// collided: the next pull from it has another salt.
func (s *reconciling) end(p *partner) {
	x := p.pull
	if p.pull = nil; s.holder == p {
		s.holder = nil
	}
	if p.suspect = !s.met(&x.claim) || x.brought == 0 && (p.suspect || s.now >= x.until); p.suspect {
		p.sketch = nil
	}
	if x.brought == 0 {
		if p.suspect {
			p.rest = s.now + syncWait
		}
		return
	}
	if x.brought >= pushOps && !p.suspect {
		s.hurry = s.now + syncWait
	}
	n := s.out.Note(step.NoteSynced)
	n.Peer, n.N = p.link.Peer, int64(x.brought)
	for _, l := range s.g.overlay.Links() {
		if l == p.link || s.compared(l, s.log.ID) {
			s.tell(s.partner(l), x.first)
		}
	}
}
