package gossip

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/gossip/setdiff"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const (
	idlePeriods  = 20 // between two comparisons with a neighbour who holds the same
	sweepPeriods = 8  // what is kept of a link that is gone is dropped within so many
)

// Reconciler brings a node of kernel 3 what broadcast did not (VM-6, VM-7, I11). Neighbours tell each other their frontiers. Who
// goes on lacking what one told pulls it, and that neighbour works out what to supply in three tiers: from the asker's heads, where
// it has them all; else from its sketch; else from ranges. Over links of older versions Gossip catches up as it ever did.
type Reconciler struct {
	g       *Gossip
	random  *rand.Rand
	awaited func(op.SpaceID, op.ID) bool
	spaces  []*reconciling
	periods int
	now     time.Duration
	out     *step.Effects
}

// reconciling is one space.
type reconciling struct {
	*Reconciler
	log      *journal.Log
	partners []*partner // ascending by connection
	accounts []*account
	counts   [2]int        // of the log as this period began, and the one before
	grown    time.Duration // when a period last found it grown

	claimants []*partner    // those with a claim, oldest first
	holder    *partner      // whose pull has the turn, unless it is overdue
	hurry     time.Duration // until when no claim waits: who has missed much was cut off from the broadcast, and the last of that is not coming
	gently    time.Duration // until when pulls begin with small frames
	wishes    map[op.ID]wish
}

// partner is the other end of one link in one space.
type partner struct {
	*account
	link   *overlay.Link
	told   int  // the period in which it was last told our frontier
	knows  int  // the count that it was told
	heard  bool // it has told its own
	agreed int  // the count at which it was last found to hold the same

	claim    *claim
	pull     *pull
	pulls    uint32
	sketch   *setdiff.Sketch // under the salt that we drew for it
	supplier *supplier
	wanted   []*journal.Entry // what it asked for by name, and waits for the link's credit
}

// NewReconciler makes one beside a node's gossip. It draws salts from random; awaited tells whether the broadcast was told of an
// operation and is about to fetch it.
func NewReconciler(g *Gossip, random *rand.Rand, awaited func(op.SpaceID, op.ID) bool) *Reconciler {
	return &Reconciler{g: g, random: random, awaited: awaited}
}

func (r *Reconciler) space(log *journal.Log) *reconciling {
	for _, s := range r.spaces {
		if s.log == log {
			return s
		}
	}
	r.spaces = append(r.spaces, &reconciling{Reconciler: r, log: log})
	return r.spaces[len(r.spaces)-1]
}

func (s *reconciling) partner(l *overlay.Link) *partner {
	i, found := slices.BinarySearchFunc(s.partners, l.Conn, func(p *partner, c step.Conn) int { return cmp.Compare(p.link.Conn, c) })
	if !found {
		s.partners = slices.Insert(s.partners, i, &partner{account: s.account(l.Peer), link: l, told: -1})
	}
	return s.partners[i]
}

// shared gives a space and the partner at a link, or nil where the link is not open for it.
func (r *Reconciler) shared(l *overlay.Link, space op.SpaceID) (*reconciling, *partner) {
	log := r.g.journal.Log(space)
	if log == nil || !l.Open(space) {
		return nil, nil
	}
	s := r.space(log)
	return s, s.partner(l)
}

func (s *reconciling) gone(p *partner) bool {
	return s.g.overlay.Link(p.link.Conn) != p.link || !p.link.Open(s.log.ID)
}

func (s *reconciling) send(p *partner, f wire.Frame) {
	s.g.overlay.Send(p.link, step.Reliable, f, s.out)
}

// compared tells whether this end begins comparisons over a link: to a neighbour, an anchor, or a beacon that it pinned.
func (r *Reconciler) compared(l *overlay.Link, space op.SpaceID) bool {
	return l.First(space) || l.Open(space) && r.g.overlay.Pinned(l)
}

// Compare begins a period: in each space it tells the frontier to the neighbours who were told it longest ago. While a log grows
// one is enough, for each operation shows which of its causes are missing.
func (r *Reconciler) Compare(now time.Duration, out *step.Effects) {
	r.now, r.out = now, out
	if r.periods++; r.periods%sweepPeriods == 0 {
		r.sweep()
	}
	for _, log := range r.g.journal.Logs() {
		s, turns := r.space(log), r.g.cfg.Heads
		if s.counts = [2]int{log.Count(), s.counts[0]}; s.counts[0] != s.counts[1] {
			s.grown, turns = now, 1
		}
		for range turns {
			p := s.due()
			if p == nil {
				break
			}
			s.tell(p, nil)
		}
	}
}

// due is whose turn it is to be told, or nil.
func (s *reconciling) due() (next *partner) {
	for _, l := range s.g.overlay.Links() {
		if !s.compared(l, s.log.ID) || !l.Roomy() {
			continue
		}
		p, pause := s.partner(l), 1
		if p.agreed == s.log.Count() && p.knows == p.agreed {
			pause = idlePeriods
		}
		if p.told+pause <= s.periods && (next == nil || p.told < next.told) {
			next = p
		}
	}
	return next
}

// sweep drops what is kept of spaces, links and wishes that are gone, and of sessions that were left.
func (r *Reconciler) sweep() {
	r.spaces = slices.DeleteFunc(r.spaces, func(s *reconciling) bool { return r.g.journal.Log(s.log.ID) != s.log })
	for _, s := range r.spaces {
		s.partners = slices.DeleteFunc(s.partners, s.gone)
		s.release()
		s.closeAccounts()
		maps.DeleteFunc(s.wishes, func(id op.ID, _ wish) bool { _, missing := s.log.Owing(id); return !missing })
		for _, p := range s.partners {
			if p.pull != nil && r.now >= p.pull.until+syncTurn {
				s.end(p)
			}
			if x := p.supplier; x != nil && x.supply != nil && r.now >= x.active+2*syncTurn {
				x.supply = nil
			}
		}
	}
}

// Opened tells the frontiers over a link that has greeted, where it has turns from then on.
func (r *Reconciler) Opened(l *overlay.Link, now time.Duration, out *step.Effects) {
	for _, space := range l.Shared {
		if r.compared(l, space) {
			r.Greet(l, space, now, out)
		}
	}
}

// Greet tells the frontier of a space over any link, out of turn.
func (r *Reconciler) Greet(l *overlay.Link, space op.SpaceID, now time.Duration, out *step.Effects) {
	r.now, r.out = now, out
	if s, p := r.shared(l, space); s != nil {
		s.tell(p, nil)
	}
}

// tell sends the frontier. With word of what was pulled it must not be lost: no broadcast follows.
func (s *reconciling) tell(p *partner, pulled wire.IDs) {
	if !p.link.Roomy() {
		return
	}
	n := s.log.Count()
	if p.told, p.knows = s.periods, n; p.link.Version < wire.V3 {
		s.g.sendHeads(p.link, s.log, s.out)
		return
	}
	f := wire.Frontier{Space: s.log.ID, Count: uint32(n), Digest: s.log.HeadsDigest(), Pulled: pulled}
	f.Settled = n == s.counts[0] && s.now >= s.grown+syncWait
	if heads := s.log.Heads(); p.agreed != n {
		f.Heads = wire.IDsOf(heads[:min(len(heads), wire.MaxNamed)]...)
	}
	if pulled != nil {
		s.send(p, &f)
	} else {
		s.g.overlay.Send(p.link, step.Unreliable, &f, s.out)
	}
}

// Take takes a frame of reconciliation, and ignores any other. It returns whether Repair has something to do.
func (r *Reconciler) Take(l *overlay.Link, f wire.Frame, now time.Duration, out *step.Effects) (pending bool) {
	r.now, r.out = now, out
	switch f := f.(type) {
	case *wire.Frontier:
		return hand(r, l, f.Space, f, (*reconciling).frontier)
	case *wire.Progress:
		return hand(r, l, f.Space, f, (*reconciling).progress)
	case *wire.Ranges:
		return hand(r, l, f.Space, f, (*reconciling).ranges)
	case *wire.Pull:
		return hand(r, l, f.Space, f, (*reconciling).asked)
	case *wire.Cells:
		return hand(r, l, f.Space, f, (*reconciling).cells)
	case *wire.Fingerprints:
		return hand(r, l, f.Space, f, (*reconciling).fingerprints)
	case *wire.Want:
		return hand(r, l, f.Space, f, (*reconciling).want)
	case *wire.Resume:
		return hand(r, l, f.Space, f, (*reconciling).resume)
	}
	return false
}

func hand[F wire.Frame](r *Reconciler, l *overlay.Link, space op.SpaceID, f F, to func(*reconciling, *partner, F)) (pending bool) {
	s, p := r.shared(l, space)
	if s == nil {
		return false
	}
	to(s, p, f)
	return s.choose()
}
