package gossip

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/gossip/setdiff"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const (
	idlePeriods  = limits.IdlePeriods // between comparisons with a neighbour that has the same operations
	sweepPeriods = 8                  // the state of a closed link is dropped within this many periods

	// A neighbour that stays behind is sent the same frontier a few times, and then more rarely. Its link may be slow.
	frontierRepeats = 3
	catchUpPeriods  = 4
)

// Reconciler fetches the operations that broadcast did not deliver, on a node of release 3 (VM-6, VM-7, I11).
// Neighbours exchange frontiers. A node that keeps lacking part of one pulls from that neighbour, which computes the
// difference in up to three tiers: from the requester's heads, if it has them all; else from the requester's sketch;
// else from ranges. Links of older protocols use Gossip's catch-up instead.
type Reconciler struct {
	g       *Gossip
	random  *rand.Rand
	awaited func(op.SpaceID, op.ID) bool
	spaces  []*spaceSync
	byLog   map[*journal.Log]*spaceSync // the same
	periods int
	now     time.Duration
	out     *step.Effects

	frontier wire.Frontier // reused by sendFrontier
}

// spaceSync is the reconciliation state of one space.
type spaceSync struct {
	*Reconciler
	log      *journal.Log
	partners []*partner // sorted by connection
	records  []*peerRecord
	counts   [2]int        // size of the log at the start of this period and of the previous one
	grown    time.Duration // start of the last period that found the log grown

	claimants      []*partner    // partners with a claim, oldest first
	turnHolder     *partner      // its pull has the turn, unless overdue
	urgentUntil    time.Duration // claims are due at once until then: a node that was far behind has missed the broadcast
	slowStartUntil time.Duration // pulls start with small frames until then
	missingParents map[op.ID]missingParent
}

// partner is the other end of one link in one space.
type partner struct {
	*peerRecord
	link             *overlay.Link
	sentPeriod       int    // the period in which it was last sent our frontier
	sentCount        int    // the count in that frontier
	repeats          int    // how often it has been sent that count before
	lags             int    // how many of its frontiers in a row had less than this node a period before
	toldLag          int    // how often this node, as a leaf, has answered its polls since they last agreed
	advertisedCount  uint32 // in its last frontier
	receivedFrontier bool   // it has sent its own frontier
	agreedCount      int    // the count at which both ends last had the same operations

	digest    [16]byte      // of the heads in its last frontier
	heads     wire.IDs      // those named in its last frontier or pull
	claimedAt time.Duration // when it last made or renewed a claim

	quietState

	claim  *claim
	pull   *pull
	pulls  uint32
	owed   int             // bytes that its last pull may still bring, even after it has ended
	sketch *setdiff.Sketch // under the salt that we chose for this partner
	server *pullServer
	wanted []*journal.Entry // requested by id, and waiting for send credit
}

// NewReconciler returns a Reconciler that works alongside g. It takes salts from random. awaited reports whether an
// operation was announced to the broadcast, which is about to fetch it.
func NewReconciler(g *Gossip, random *rand.Rand, awaited func(op.SpaceID, op.ID) bool) *Reconciler {
	return &Reconciler{g: g, random: random, awaited: awaited, byLog: map[*journal.Log]*spaceSync{}}
}

func (r *Reconciler) space(log *journal.Log) *spaceSync {
	s := r.byLog[log]
	if s == nil {
		s = &spaceSync{Reconciler: r, log: log}
		r.spaces = append(r.spaces, s)
		r.byLog[log] = s
	}
	return s
}

func (s *spaceSync) partner(l *overlay.Link) *partner {
	i, found := slices.BinarySearchFunc(s.partners, l.Conn, func(p *partner, c step.Conn) int { return cmp.Compare(p.link.Conn, c) })
	if !found {
		s.partners = slices.Insert(s.partners, i, &partner{peerRecord: s.recordOf(l.Peer), link: l, sentPeriod: -1})
	}
	return s.partners[i]
}

// shared returns a space's state and the link's partner in it, or nil if the link is not open for the space.
func (r *Reconciler) shared(l *overlay.Link, space op.SpaceID) (*spaceSync, *partner) {
	log := r.g.journal.Log(space)
	if log == nil || !l.Open(space) {
		return nil, nil
	}
	s := r.space(log)
	return s, s.partner(l)
}

func (s *spaceSync) gone(p *partner) bool {
	return s.g.overlay.Link(p.link.Conn) != p.link || !p.link.Open(s.log.ID)
}

func (s *spaceSync) send(p *partner, f wire.Frame) {
	s.g.overlay.Send(p.link, step.Reliable, f, s.out)
}

// comparesOver reports whether this end initiates comparisons on a link: one to a neighbour, a bridge, an anchor or a pinned beacon.
func (r *Reconciler) comparesOver(l *overlay.Link, space op.SpaceID) bool {
	return l.Serves(space) || l.Open(space) && r.g.overlay.Pinned(l)
}

// Compare starts a period. In each space it sends the frontier to the neighbours that were sent it least recently. One
// is enough while the log is growing, because each new operation reveals which of its parents are missing.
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
			p := s.nextPartner()
			if p == nil {
				break
			}
			s.sendFrontier(p, nil)
		}
		s.notify()
		s.reportBacklog()
	}
}

// nextPartner returns the partner that is next due a frontier, or nil. An anchor or a pinned beacon usually sends no
// frontiers of its own, so it is not known to agree and keeps its turns. That polling is how an eclipsed node learns of news.
func (s *spaceSync) nextPartner() (next *partner) {
	for _, l := range s.g.overlay.Links() {
		if !s.comparesOver(l, s.log.ID) || !l.Roomy() {
			continue
		}
		p, pause := s.partner(l), 1
		if s.isQuietAnchor(p) || s.awaitsTurnToPoll(p) {
			continue
		}
		if p.agreedCount == s.log.Count() && p.sentCount == p.agreedCount {
			pause = idlePeriods
		} else if p.isCatchingUp(s.log.Count()) && (!s.g.overlay.Pinned(l) || p.lags > frontierRepeats) {
			pause = catchUpPeriods
		}
		if p.sentPeriod+pause <= s.periods && (next == nil || p.sentPeriod < next.sentPeriod) {
			next = p
		}
	}
	return next
}

// isCatchingUp reports whether a partner that does not agree has been told often enough. It may have more operations than this
// node, and still lack some.
func (p *partner) isCatchingUp(count int) bool {
	isTold := p.sentCount == count && p.repeats >= frontierRepeats
	keepsLagging := int(p.advertisedCount) < count && p.lags > frontierRepeats
	return p.receivedFrontier && (isTold || keepsLagging)
}

// sweep drops the state of removed spaces, closed links, parents that are no longer missing, and abandoned sessions.
func (r *Reconciler) sweep() {
	r.spaces = slices.DeleteFunc(r.spaces, func(s *spaceSync) bool {
		isRemoved := r.g.journal.Log(s.log.ID) != s.log
		if isRemoved {
			delete(r.byLog, s.log)
		}
		return isRemoved
	})
	r.g.copies.sweep(r.g.overlay, r.g.journal)
	for _, s := range r.spaces {
		s.partners = slices.DeleteFunc(s.partners, s.gone)
		s.releaseTurn()
		s.dropRecords()
		maps.DeleteFunc(s.missingParents, func(id op.ID, _ missingParent) bool { _, missing := s.log.Owing(id); return !missing })
		for _, p := range s.partners {
			if p.pull != nil && r.now >= p.pull.deadline()+maxSyncDuration && !r.g.overlay.MayBeQueued(p.pull.since) {
				s.endPull(p)
			}
			if x := p.server; x != nil && x.pullSession != nil && r.now >= x.active+maxIdleSession {
				x.pullSession = nil
			}
		}
	}
}

// Opened sends the frontiers on a link that has completed its handshake, if the link takes part in periodic
// comparisons.
func (r *Reconciler) Opened(l *overlay.Link, now time.Duration, out *step.Effects) {
	for _, space := range l.Shared {
		if r.comparesOver(l, space) {
			r.Greet(l, space, now, out)
		}
	}
}

// Greet sends the frontier of a space on any link, out of turn.
func (r *Reconciler) Greet(l *overlay.Link, space op.SpaceID, now time.Duration, out *step.Effects) {
	r.now, r.out = now, out
	if s, p := r.shared(l, space); s != nil {
		s.sendFrontier(p, nil)
	}
}

// sendFrontier sends the frontier. It does so reliably after a pull, because no broadcast follows, and on a quiet link.
func (s *spaceSync) sendFrontier(p *partner, pulled wire.IDs) {
	if !p.link.Roomy() {
		return
	}
	n := s.log.Count()
	p.repeats++
	if p.sentCount != n {
		p.repeats = 0
		p.hasSentNews = p.sentPeriod >= 0
	}
	if p.sentPeriod, p.sentCount = s.periods, n; p.link.Version < wire.V3 {
		s.g.sendHeads(p.link, s.log, s.out)
		return
	}
	f := &s.frontier
	*f = wire.Frontier{Space: s.log.ID, Count: uint32(n), Digest: s.log.HeadsDigest(), Heads: f.Heads[:0], Pulled: pulled}
	f.Settled = n == s.counts[0] && s.now >= s.grown+syncTimeout
	if heads := s.log.Heads(); p.agreedCount != n {
		for _, id := range heads[:min(len(heads), wire.MaxNamed)] {
			f.Heads = f.Heads.Add(id)
		}
	}
	if pulled != nil || s.isQuietAnchor(p) || s.isListener(p) || s.owesAnswer(p) {
		p.isPollOpen = false
		s.send(p, f)
	} else {
		s.g.overlay.Send(p.link, step.Unreliable, f, s.out)
	}
}

// Take handles a reconciliation frame and ignores any other. It reports whether Repair has work to do.
func (r *Reconciler) Take(l *overlay.Link, f wire.Frame, now time.Duration, out *step.Effects) (pending bool) {
	r.now, r.out = now, out
	switch f := f.(type) {
	case *wire.Frontier:
		return dispatch(r, l, f.Space, f, (*spaceSync).onFrontier)
	case *wire.Progress:
		return dispatch(r, l, f.Space, f, (*spaceSync).onProgress)
	case *wire.Ranges:
		return dispatch(r, l, f.Space, f, (*spaceSync).onRanges)
	case *wire.Pull:
		return dispatch(r, l, f.Space, f, (*spaceSync).onPull)
	case *wire.Cells:
		return dispatch(r, l, f.Space, f, (*spaceSync).onCells)
	case *wire.Fingerprints:
		return dispatch(r, l, f.Space, f, (*spaceSync).onFingerprints)
	case *wire.Want:
		return dispatch(r, l, f.Space, f, (*spaceSync).onWant)
	case *wire.Resume:
		return dispatch(r, l, f.Space, f, (*spaceSync).onResume)
	}
	return false
}

func dispatch[F wire.Frame](r *Reconciler, l *overlay.Link, space op.SpaceID, f F, to func(*spaceSync, *partner, F)) (pending bool) {
	s, p := r.shared(l, space)
	if s == nil {
		return false
	}
	to(s, p, f)
	return s.startNextPull()
}
