package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A backlog crosses a slow uplink in order, and first to a single neighbour. The others fetch it from there, so they have every
// write's ancestors when their turn comes.

// typedWrites is the most waiting writes that typing explains. More are a backlog.
const typedWrites = 2

// sendsInOrder reports whether the node has a backlog of writes, and no room for spare copies of it.
func (r *Replica) sendsInOrder() bool { return r.overlay.Pace().NoSpares && len(r.own) > typedWrites }

// sendFirstCopies sends the held writes that no neighbour has or expects. It reports false if some must wait for a window.
//
// They go only to the best neighbour, even if it cannot be asked again yet. Any other may lack their ancestors, so it would give no
// receipt, and fetch those one by one. Only demoteOverdue or a silence changes the neighbour.
func (r *Replica) sendFirstCopies(links []*overlay.Link, now time.Duration, out *step.Effects) (done bool) {
	for _, p := range r.held {
		if r.isDurable(p) || !p.entry.Strict() || r.countMissing(p, now) < r.cfg.Receipts {
			continue
		}
		i := slices.IndexFunc(links, func(l *overlay.Link) bool { return l.Serves(p.space) })
		if i < 0 || r.isUnderWay(p, links[i], now) || r.awaitsOldPeer(p, links[i], now) {
			continue
		}
		if !links[i].Roomy() || !r.hasRoom(p, links[i], now) {
			return false
		}
		r.targets = append(r.targets[:0], links[i])
		if !slices.Contains(p.askedPeers, links[i].Peer) {
			p.askedPeers = append(p.askedPeers, links[i].Peer)
		}
		p.askedAt = now
		r.send(p, now, out)
	}
	return true
}

// awaitsOldPeer reports whether a write has just been sent over a link to a release before 5. Such a link keeps no record of its
// requests, so each return of its credit would send the write again.
func (r *Replica) awaitsOldPeer(p *pendingWrite, l *overlay.Link, now time.Duration) bool {
	return !isMeasured(l) && slices.Contains(p.askedPeers, l.Peer) && now < p.askedAt+r.cfg.Retry
}

// spaceRetry is what retryInOrder has found among a space's older writes.
type spaceRetry struct {
	isStuck     bool // the oldest write is overdue
	hasUnstored bool // a write has no receipt at all
}

// retryInOrder retries a backlog. A neighbour can give no receipt while it lacks an earlier write, so nothing is repeated until a
// space's oldest write is overdue, or its oldest without a receipt. Then all that are overdue queue up again.
func (r *Replica) retryInOrder(now time.Duration, out *step.Effects) {
	spaces := map[op.SpaceID]spaceRetry{}
	for _, p := range r.waiting {
		s, hasOlder := spaces[p.space]
		isDue := now >= p.askedAt+r.cfg.Retry && r.countMissing(p, now) > 0
		isFirst := !hasOlder || !s.hasUnstored && len(p.from) == 0
		if isFirst && isDue && (r.demoteOverdue(p, now) || !p.isHeld) {
			s.isStuck = true
			p.askedAt, p.askedPeers = now, p.askedPeers[:0]
			p.attempts++
			r.askPassivePeers(p, now, out)
		}
		if isDue && s.isStuck && !p.isHeld {
			p.askedPeers = p.askedPeers[:0]
			r.hold(p)
		}
		s.hasUnstored = s.hasUnstored || len(p.from) == 0
		spaces[p.space] = s
	}
	r.sendHeld(now, out)
}

// demoteOverdue ranks the neighbours that are long overdue with a write's receipt behind all others. Changing to another is costly,
// so they get time to fetch what they lack. It reports whether the write must be requested again.
//
// A neighbour that has given another receipt since the request keeps its rank. It may have dropped the request while it lacked an
// ancestor. The next neighbour would lack all that this one has stored, so the writes that went there would only wait.
func (r *Replica) demoteOverdue(p *pendingWrite, now time.Duration) (found bool) {
	const patience = 3 // retry periods
	lowest := 0
	for _, l := range r.overlay.Links() {
		lowest = min(lowest, r.receipts[l.Conn])
	}
	for i := range p.sent {
		s := &p.sent[i]
		switch {
		case !s.IsOpen():
		case r.receiptAt[s.conn] > s.SentAt():
			found = found || s.IsOverdue(r.cfg.Retry, now)
		case s.IsOverdue(patience*r.cfg.Retry, now) && !slices.Contains(p.from, r.overlay.Link(s.conn).Peer):
			r.receipts[s.conn] = min(r.receipts[s.conn], lowest-1)
			found = true
		}
	}
	return found
}
