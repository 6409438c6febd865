package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// How long to wait for the broadcast before pulling operations that a neighbour has.
const (
	shortDelay     = 250 * time.Millisecond    // the neighbour is new or pulled them itself, so only others may broadcast them
	broadcastDelay = 2 * time.Second           // not yet announced: the tree may lag this far behind a receipt request
	maxClaimDelay  = syncTimeout + time.Second // reportedly on their way; missing parents are requested by id before this
)

// claimTransit is how long after a peer's death its last claim is assumed to arrive.
const claimTransit = syncTimeout / 3

// claim is a neighbour's frontier that shows operations that this node lacks. The broadcast satisfies most claims
// before they are due.
type claim struct {
	wire.Frontier
	at, due time.Duration // when it was made, and when to pull what is not on its way
}

// onFrontier compares a neighbour's frontier with ours. If the neighbour has less than we had a full period ago, it is
// sent our frontier, unless its pull would be turned away.
func (s *spaceSync) onFrontier(p *partner, f *wire.Frontier) {
	p.lags++
	if f.Count >= uint32(s.counts[1]) {
		p.lags = 0
	}
	s.noteListener(p)
	p.noteHeads(f.Heads)
	if f.Digest == s.log.HeadsDigest() {
		p.agreedCount, p.toldLag = s.log.Count(), 0
	} else if p.lags > 0 && !s.g.overlay.IsStoring() && !s.keepsLagging(p) {
		s.sendFrontier(p, nil)
	} else if s.g.overlay.IsLeaf() && !s.comparesOver(p.link, s.log.ID) && p.toldLag <= frontierRepeats {
		p.toldLag++ // it has this node as an anchor, and polls less often once it knows that this node stays behind
		s.sendFrontier(p, nil)
	}
	if !s.satisfied(f) {
		s.addClaim(p, f)
	}
	p.receivedFrontier, p.digest, p.advertisedCount = true, f.Digest, f.Count
}

// keepsLagging reports whether a partner stays behind although it has recently been sent our frontier. It then hears it only in
// turn, since the frontiers of all its neighbours would take much of a slow downlink.
func (s *spaceSync) keepsLagging(p *partner) bool {
	return p.lags > frontierRepeats && s.periods < p.sentPeriod+catchUpPeriods
}

// addClaim records a claim. A later claim replaces the peer's unsatisfied one, keeping its place in the queue, but only
// if it is due sooner.
func (s *spaceSync) addClaim(p *partner, f *wire.Frontier) {
	p.claimedAt = s.now
	c := claim{*f, s.now, s.now + broadcastDelay}
	if !p.receivedFrontier || len(f.Pulled) > 0 {
		c.due = s.now + shortDelay
	}
	switch {
	case p.claim == nil:
		p.claim, s.claimants = &c, append(s.claimants, p)
	case s.satisfied(&p.claim.Frontier):
		*p.claim = c
	case c.due < p.claim.due || s.isDue(&c):
		p.claim.Frontier, p.claim.due = *f, min(c.due, p.claim.due)
	}
}

// satisfied reports whether there is no evidence that this node lacks part of a frontier. If this node has more
// operations but lacks a head that the frontier does not name, the other end pulls first, and then has more.
func (s *spaceSync) satisfied(f *wire.Frontier) bool {
	n := uint32(s.log.Count())
	absent, _ := s.countMissing(f.Heads)
	pulled, _ := s.countMissing(f.Pulled)
	return absent+pulled == 0 && (f.Count < n || f.Count == uncounted || f.Digest == s.log.HeadsDigest())
}

// IsFarBehind reports whether a connected peer has advertised many more operations of a space than this node has.
func (r *Reconciler) IsFarBehind(log *journal.Log) bool {
	s := r.space(log)
	return slices.ContainsFunc(s.partners, func(p *partner) bool {
		return int64(p.advertisedCount) >= int64(log.Count()+pushOps) && !s.gone(p)
	})
}

// countMissing counts the operations that are not admitted, and those among them that are expected: waiting for their
// parents, or awaited by the broadcast.
func (s *spaceSync) countMissing(ids wire.IDs) (absent, expected int) {
	for id := range ids.All() {
		if _, ok := s.log.Number(id); ok {
			continue
		}
		if absent++; s.log.Waiting(id) || s.awaited(s.log.ID, id) {
			expected++
		}
	}
	return absent, expected
}

// isDue reports whether it is time to pull a claim's operations. That is immediately if no broadcast is in progress, at a
// leaf, or if either end has just pulled a lot. Writes from behind a partition thus cross the overlay at 1.5 round trips per link.
func (s *spaceSync) isDue(c *claim) bool {
	pulled, awaited := s.countMissing(c.Pulled)
	isFarAhead := c.Count >= uint32(s.log.Count()+pushOps)
	passesOnPull := pulled > awaited && (s.now >= c.due || isFarAhead)
	if s.now < s.urgentUntil || s.g.overlay.IsLeaf() || passesOnPull {
		return true
	}
	if s.namesForgotten(&c.Frontier) {
		return true
	}
	absent, expected := s.countMissing(c.Heads)
	return c.Settled && expected == 0 || (expected == 0 || absent > expected) && s.now >= c.due || s.now >= c.at+maxClaimDelay
}

// namesForgotten reports whether a frontier has a head for which the causal buffer had no room. The broadcast will not bring it again,
// and cannot bring what follows it, so only a pull helps.
func (s *spaceSync) namesForgotten(f *wire.Frontier) bool {
	for id := range f.Heads.All() {
		if s.log.Forgotten(id) {
			return true
		}
	}
	return false
}

// startNextPull starts a pull if one is due, and reports whether claims remain. Only one pull has the turn at a time,
// so that nothing is fetched from two neighbours. Claims are served oldest first, so false advertisements cannot starve
// a true one. Peers that have advertised falsely before rank behind the others, and can be preempted by them.
func (s *spaceSync) startNextPull() (pending bool) {
	s.claimants = slices.DeleteFunc(s.claimants, func(p *partner) bool {
		if s.satisfied(&p.claim.Frontier) || s.gone(p) {
			p.claim = nil
		}
		return p.claim == nil
	})
	if len(s.claimants) > 0 && slices.ContainsFunc(s.partners, s.isAwaited) {
		return true
	}
	var next *partner
	for _, p := range s.claimants {
		free := !s.busy() || s.turnHolder.suspect && !p.suspect
		ranksFirst := next == nil || s.rank(p) < s.rank(next)
		if free && ranksFirst && s.mayPullFrom(p) && s.isDue(p.claim) {
			next = p
		}
	}
	if next != nil {
		s.startPull(next)
	}
	return len(s.claimants) > 0
}

// mayPullFrom reports whether a pull may start on a partner's link. While the peer owes a pull on another link, this one must have
// shown that the peer outlived that request. Otherwise a dead peer would hold the turn once for each of its links. A leaf
// waits for the answer itself, which may be far back in its queue.
func (s *spaceSync) mayPullFrom(p *partner) bool {
	isReady := p.pull == nil && s.now >= p.backoffUntil && p.link.Roomy()
	return isReady && !slices.ContainsFunc(s.partners, func(q *partner) bool {
		isOwed := q.peerRecord == p.peerRecord && q.pull != nil && !s.gone(q)
		return isOwed && (p.claimedAt < q.pull.since+claimTransit || s.g.overlay.Pace().OnePull && s.now < q.pull.since+timing.LeafRotation)
	})
}

// rank orders the claimants. After a pull has gone unanswered, those that have been silent since rank lower: the same outage
// may have taken them, and each would hold the turn for another timeout.
func (s *spaceSync) rank(p *partner) time.Duration {
	if p.suspect {
		return p.claim.at + 2*syncTimeout
	}
	isUnanswered := s.turnHolder != nil && s.now >= s.turnHolder.pull.deadline()
	if isUnanswered && p.claimedAt <= s.turnHolder.pull.since {
		return p.claim.at + syncTimeout
	}
	return p.claim.at
}

// busy reports whether a pull has the turn.
func (s *spaceSync) busy() bool {
	return s.turnHolder != nil && s.isLive(s.turnHolder)
}

// isAwaited reports whether a partner's pull keeps others from starting, even if an earlier one has taken its turn. It may have begun
// before the node's link turned out to be slow.
func (s *spaceSync) isAwaited(p *partner) bool {
	switch {
	case p.pull == nil || s.gone(p):
		return false
	case p.pull.received == 0 && s.g.overlay.MayBeQueued(p.pull.since):
		return true
	}
	return !p.suspect && (s.isLive(p) || s.now < p.pull.since+s.g.overlay.Pace().Patience)
}

// isLive reports whether a partner has a pull that is not overdue.
func (s *spaceSync) isLive(p *partner) bool {
	return p.pull != nil && s.now < p.pull.deadline() && !s.gone(p)
}
