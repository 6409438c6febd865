package replica

import (
	"cmp"
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Most requests carry their operation. So writes that the links' windows cannot take yet are held, and then go in order to the
// same few neighbours. Any other would have to fetch their ancestors over the same uplink.

// urgency says how far a write's requests may exceed the windows.
type urgency uint8

const (
	paced  urgency = iota
	fresh          // it is being saved in this step
	urgent         // so it is, no other write waits, and no neighbour has room
)

// askFirst makes the first attempt at a new write.
func (r *Replica) askFirst(p *pendingWrite, now time.Duration, out *step.Effects) {
	p.urgency = fresh
	r.ask(p, now, out)
	if len(r.targets) == 0 && r.awaited == 1 {
		p.urgency, p.attempts = urgent, 0
		r.ask(p, now, out)
	}
	p.urgency = paced
	r.probeSilent(r.targets, r.cfg.Retry, now, out)
	r.holdIfBlocked(p, now)
}

// sentRequest is the last receipt request for an operation on a connection.
type sentRequest struct {
	conn step.Conn
	flow.Request
}

func receiptKey(id op.ID) flow.Key {
	return flow.Key{Kind: flow.Receipt, ID: binary.LittleEndian.Uint64(id[:])}
}

func (p *pendingWrite) sentOn(c step.Conn) *sentRequest {
	i := slices.IndexFunc(p.sent, func(s sentRequest) bool { return s.conn == c })
	if i < 0 {
		return nil
	}
	return &p.sent[i]
}

// isMeasured reports whether requests on a link are registered with its path.
func isMeasured(l *overlay.Link) bool { return feature.PacedReceipts.InProtocol(l.Version) }

// isPaced reports whether requests on a link keep to its window. Links to node releases before 5 keep their fixed period.
func isPaced(l *overlay.Link, space op.SpaceID) bool { return isMeasured(l) && l.Serves(space) }

// noteSent records a request on a link.
func (r *Replica) noteSent(p *pendingWrite, l *overlay.Link, now time.Duration) {
	if !isMeasured(l) {
		return
	}
	key := receiptKey(p.entry.Op.ID)
	if p.sentOn(l.Conn) != nil { // Karn's rule: a receipt does not say which copy has arrived
		key = flow.Key{Kind: flow.Repeat}
	} else if len(r.own) > typedWrites {
		r.overlay.NoteBacklog()
	}
	p.sent = slices.DeleteFunc(p.sent, func(s sentRequest) bool { return s.conn == l.Conn || !s.IsOpen() })
	p.sent = append(p.sent, sentRequest{l.Conn, l.Upload().Send(key, len(r.requestFor(p, l)), now)})
}

// isUnderWay reports whether an operation's last request on a link must not be repeated yet.
func (r *Replica) isUnderWay(p *pendingWrite, l *overlay.Link, now time.Duration) bool {
	s := p.sentOn(l.Conn)
	switch {
	case s == nil:
		return false
	case s.IsInDoubt():
		return true
	case !s.IsCarried(): // a repeat costs a slow link more than the wait
		return now < s.SentAt()+max(r.cfg.Retry, r.overlay.Pace().Patience)
	}
	return isPaced(l, p.space) || l.AnswersProbes() || now < s.SentAt()+timing.LongestWait
}

// classOf returns the class of a request for a receipt.
func (r *Replica) classOf(u urgency) flow.Class {
	switch isBacklog := len(r.own) > typedWrites; {
	case u == urgent:
		return flow.Control
	case u == fresh && isBacklog:
		return flow.BurstWrites
	case u == fresh:
		return flow.TypedWrites
	case isBacklog:
		return flow.BacklogWrites
	}
	return flow.RetriedWrites
}

// hasRoom reports whether the windows allow a write's request on a link.
func (r *Replica) hasRoom(p *pendingWrite, l *overlay.Link, now time.Duration) bool {
	if !isPaced(l, p.space) {
		return r.overlay.Uplink().Allows(r.classOf(p.urgency), now)
	}
	return l.Upload().Allows(r.classOf(p.urgency), now)
}

// hasSharedRoom reports whether the window that all links share allows a request for a waiting write.
func (r *Replica) hasSharedRoom(now time.Duration) bool {
	return r.overlay.Uplink().Allows(r.classOf(paced), now)
}

// wanted returns how many neighbours are asked at once. A leaf has no room for spare requests.
func (r *Replica) wanted() int {
	if r.overlay.Pace().NoSpares {
		return r.cfg.Receipts
	}
	return r.cfg.Receipts + r.cfg.Spare
}

// wantedFor is wanted for one write. In a backlog that advances, it only replaces the neighbours that are overdue.
func (r *Replica) wantedFor(p *pendingWrite, now time.Duration) int {
	if r.isAdvancing(p.space, now) {
		return r.countMissing(p, now)
	}
	return r.wanted()
}

// isAdvancing reports whether a space's writes keep becoming durable, while a backlog has long been waiting for the windows. A receipt is
// then late because of the link. The windows keep its queue too short to make the node a leaf, but spare requests do the same harm: they
// go to neighbours that still lack the write's ancestors, and fill the shared window until those arrive.
func (r *Replica) isAdvancing(space op.SpaceID, now time.Duration) bool {
	const longestPause = 3 // retry periods
	at, ok := r.durableAt[space]
	isRecent := ok && now < at+longestPause*r.cfg.Retry
	return isRecent && len(r.held) > 0 && r.overlay.Pace().NoRivals
}

// holdIfBlocked queues a write that awaits too few neighbours, if a window may be the reason.
func (r *Replica) holdIfBlocked(p *pendingWrite, now time.Duration) {
	lacksRoom := func(l *overlay.Link) bool { return isPaced(l, p.space) && l.Upload().IsFull(now) }
	if p.isHeld || r.countMissing(p, now) <= 0 {
		return
	}
	if len(r.held) > 0 || !r.hasSharedRoom(now) || slices.ContainsFunc(r.overlay.Links(), lacksRoom) {
		r.hold(p)
	}
}

func (r *Replica) hold(p *pendingWrite) {
	p.isHeld = true
	i := len(r.held)
	for i > 0 && p.entry.Older(r.held[i-1].entry) {
		i--
	}
	r.held = slices.Insert(r.held, i, p)
}

// sendHeld asks about the held writes, oldest first, as far as the windows allow.
func (r *Replica) sendHeld(now time.Duration, out *step.Effects) {
	if len(r.held) == 0 {
		return
	}
	links := r.preferredLinks(now)
	hasRoom := !r.sendsInOrder() || r.sendFirstCopies(links, now, out)
	for hasRoom && len(r.held) > 0 {
		p := r.held[0]
		if !r.isDurable(p) && !r.askPreferred(p, links, now, out) {
			break
		}
		p.isHeld = false
		r.held = r.held[1:]
	}
	r.flushBatches(out)
}

// preferredLinks returns the links that are not silent, those first on which the most receipts have come.
func (r *Replica) preferredLinks(now time.Duration) []*overlay.Link {
	links := slices.DeleteFunc(slices.Clone(r.overlay.Links()), func(l *overlay.Link) bool {
		return isMeasured(l) && l.Upload().IsSilent(r.cfg.Retry, now)
	})
	slices.SortStableFunc(links, func(a, b *overlay.Link) int { return cmp.Compare(r.receipts[b.Conn], r.receipts[a.Conn]) })
	return links
}

// askPreferred asks the first neighbours that a write needs. It reports false if it must wait for the window of one of them, or
// for a silent one.
func (r *Replica) askPreferred(p *pendingWrite, links []*overlay.Link, now time.Duration, out *step.Effects) (done bool) {
	missing := r.countMissing(p, now)
	done = true
	r.targets = r.targets[:0]
	for _, l := range links {
		if missing <= 0 || !p.entry.Strict() {
			break
		}
		if !l.Serves(p.space) || slices.Contains(p.from, l.Peer) || slices.Contains(p.askedPeers, l.Peer) || r.isUnderWay(p, l, now) {
			continue
		}
		missing--
		if !l.Roomy() || !r.hasRoom(p, l, now) {
			done = false
			continue
		}
		r.targets = append(r.targets, l)
		p.askedPeers = append(p.askedPeers, l.Peer)
		p.askedAt = now
	}
	r.send(p, now, out)
	maySpeakAgain := slices.ContainsFunc(r.overlay.Links(), func(l *overlay.Link) bool {
		return l.Serves(p.space) && !slices.Contains(links, l)
	})
	return done && (missing <= 0 || !maySpeakAgain || !p.entry.Strict())
}

// countMissing returns how many more neighbours a write needs, besides those that have answered or are not overdue.
func (r *Replica) countMissing(p *pendingWrite, now time.Duration) int {
	n := r.cfg.Receipts - len(p.from)
	for i := range p.sent {
		s := &p.sent[i]
		if !s.IsOverdue(r.cfg.Retry, now) && !slices.Contains(p.from, r.overlay.Link(s.conn).Peer) {
			n--
		}
	}
	return n
}

// mayWait reports whether a write's retry can be put off, because the link has no room to spare and no peer has failed it.
//
// In the mesh, the oldest held write is always retried. It may wait for a neighbour that stays silent rather than for a window, and
// all the others wait behind it.
func (r *Replica) mayWait(p *pendingWrite, now time.Duration) bool {
	isLinkFull := r.overlay.Pace().NoSpares || r.isAdvancing(p.space, now) && p != r.held[0]
	return isLinkFull && (p.isHeld || r.countMissing(p, now) <= 0)
}

// probeSilent probes the neighbours that have left requests unanswered for some time. One that declines a receipt says nothing,
// so only the answer to a probe shows that a request may be repeated.
func (r *Replica) probeSilent(links []*overlay.Link, silence, now time.Duration, out *step.Effects) {
	for _, l := range links {
		if isMeasured(l) && (l.Upload().IsSilent(silence, now) || r.hasRequestInDoubt(l)) {
			r.overlay.Probe(l, out)
		}
	}
}

// hasRequestInDoubt reports whether a waiting write needs a further answer on a link before it may be repeated there.
func (r *Replica) hasRequestInDoubt(l *overlay.Link) bool {
	return l.Upload().IsInDoubt() && slices.ContainsFunc(r.waiting, func(p *pendingWrite) bool {
		s := p.sentOn(l.Conn)
		return s != nil && s.IsInDoubt()
	})
}
