package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// A supplier follows each pack but the last with More, which the requester answers with Resume. Those answers fit the link's
// window, and the size of a pack, to the slower of the two ends. A More without a pack sends the requester to another neighbour.

const slowStartBytes = 768 // operation bytes in the first frame in slow start; each later frame may be a quarter larger

// startSending starts to send the entries that the requester lacks, which must be sorted.
func (s *spaceSync) startSending(p *partner, lacks []uint32) {
	x := p.server
	x.decoder, x.search = nil, nil
	s.g.copies.of(p.link, s.log).notePull(lacks, s.g.cfg.Limits.Of(limits.WaitingOpsLimit))
	x.remaining = slices.DeleteFunc(lacks, func(i uint32) bool { return i >= x.upto })
	if !feature.Upgrades.InProtocol(p.link.Version) { // it would refuse these, and pull them again and again
		x.remaining = slices.DeleteFunc(x.remaining, func(i uint32) bool { return !s.log.BeforeUpgrade(i) })
	}
	if len(x.remaining) > 0 && s.isCrowdedOut(p) {
		x.isTurnedAway, x.remaining = true, nil
		s.send(p, &wire.Progress{Session: x.Session, State: wire.More})
		return
	}
	p.waitsSince = 0
	x.isSending = true
	x.requestedAt = s.now
	s.sendPacks(p)
}

func (s *spaceSync) onResume(p *partner, f *wire.Resume) {
	p.link.Upload().Answer(packKey(f.Session), s.now)
	switch x := s.serving(p, f.Session); {
	case x == nil:
	case x.isTurnedAway: // the requester has taken another response for a pack
		s.send(p, &wire.Progress{Session: x.Session, State: wire.More})
	case s.mustYield(p):
		x.isTurnedAway, x.isSending = true, false
		s.send(p, &wire.Progress{Session: x.Session, State: wire.More})
	case len(x.remaining) > 0:
		x.unanswered = max(x.unanswered-1, 0)
		x.isSending, x.isOnTrial, x.isResumed = true, false, true
		x.requestedAt = s.now
		s.sendPacks(p)
	}
}

func packKey(session wire.Session) flow.Key {
	return flow.Key{Kind: flow.Pack, ID: uint64(session.Number)<<8 | uint64(session.Space[0])}
}

// Drained resumes sending on a link that has regained credit.
func (r *Reconciler) Drained(l *overlay.Link, now time.Duration, out *step.Effects) {
	r.now, r.out = now, out
	for _, space := range l.Shared {
		s, p := r.shared(l, space)
		if s == nil {
			continue
		}
		if s.sendWanted(p); p.server != nil && p.server.pullSession != nil && p.server.isSending {
			s.sendPacks(p)
		}
	}
}

// sendPacks sends packs as far as the link's credit and window allow. No peer gets more than one copy of the log per rate-limit
// window. An honest peer needs more only if it lost what it was sent; it then turns to another neighbour.
func (s *spaceSync) sendPacks(p *partner) {
	x := p.server
	p.renewWindow(s.now)
	isTurnedAway := s.g.overlay.IsStoring()
	mayHaveMore := func() bool { return !isTurnedAway && p.opsServed < s.log.Count() }
	hasRoom := func() bool {
		return x.unanswered == 0 || !x.awaitsResume(s.now) && s.hasRoomForPack(p)
	}
	s.skipCarried(p)
	for len(x.remaining) > 0 && mayHaveMore() && p.link.Roomy() && hasRoom() {
		s.sendPack(p)
	}
	switch {
	case len(x.remaining) == 0:
		s.finish(p, wire.Done)
	case !mayHaveMore() && x.unanswered == 0:
		x.isSending = false
		s.send(p, &wire.Progress{Session: x.Session, State: wire.More})
	}
}

// awaitsResume reports whether no further pack may follow an unanswered one. A requester that has long been silent may have given up.
func (x *pullSession) awaitsResume(now time.Duration) bool {
	return x.isOnTrial || now >= x.requestedAt+timing.LongestWait
}

// hasRoomForPack reports whether the windows allow a further pack beside the unanswered ones.
//
// The window that all connections share stays small until the link has shown a high rate, which connections that loss limits never do.
// They would take turns in it, and each would be idle while another waits for a retransmission. So a pull that is being answered keeps
// only to its own window, unless there is a sign that the link is slow.
func (s *spaceSync) hasRoomForPack(p *partner) bool {
	class := flow.Packs
	if p.server.isResumed && !s.g.overlay.Pace().OneRequester {
		class = flow.ResumedPacks
	}
	return p.link.Upload().Allows(class, s.now)
}

// skipCarried omits the next entries of a session for as long as the connection has carried them.
func (s *spaceSync) skipCarried(p *partner) {
	x, carried := p.server, s.g.copies.of(p.link, s.log)
	for len(x.remaining) > 0 && carried.omit(x.remaining[0]) {
		x.remaining = x.remaining[1:]
	}
}

// takePack removes the operations of the next pack from a session, and records them as sent. It takes at least one.
func (s *spaceSync) takePack(p *partner, mostBytes int) (ops []*op.Operation) {
	x, size := p.server, 0
	var entries []uint32
	for len(x.remaining) > 0 && len(ops) < min(packOps, s.log.Count()-p.opsServed) {
		o := s.log.Op(x.remaining[0])
		if len(ops) > 0 && size+len(o.Bytes) > mostBytes {
			break
		}
		size += len(o.Bytes)
		ops, entries = append(ops, o), append(entries, x.remaining[0])
		x.remaining = x.remaining[1:]
		s.skipCarried(p)
	}
	record := s.g.copies.forFrame(p.link, s.log, size)
	record.addPack(entries)
	if record != nil && len(x.remaining) > 0 {
		record.suppliesUntil = s.now + timing.LongestSilence
	}
	return ops
}

// sendPack sends the next entries in one frame.
func (s *spaceSync) sendPack(p *partner) {
	x, path := p.server, p.link.Upload()
	ops := s.takePack(p, min(x.packLimit, path.FrameBytes(s.now)))
	x.active = s.now
	x.packLimit = min(x.packLimit+x.packLimit/4, packBytes)
	p.opsServed += len(ops)
	b := ops[0].Bytes
	if len(ops) > 1 {
		b = s.g.journal.Pack(ops, s.out)
	}
	pack := &wire.Push{Space: s.log.ID, Ops: [][]byte{b}}
	if len(x.remaining) == 0 {
		s.g.overlay.SendData(p.link, pack, len(b), s.out)
		return
	}
	s.send(p, pack)
	x.unanswered++
	s.g.overlay.Uplink().Reserve(s.now)
	s.g.overlay.NoteBacklog()
	path.Send(packKey(x.Session), len(b), s.now)
	s.send(p, &wire.Progress{Session: x.Session, State: wire.More})
}

// isServing reports whether a partner has a session that makes progress.
func (s *spaceSync) isServing(p *partner) bool {
	x := p.server
	return x != nil && x.pullSession != nil && !x.isTurnedAway && s.now < x.active+timing.LongestSilence
}

// turnsAway reports whether a requester must get its operations elsewhere. A slow node sends a backlog to one place at a time: to the
// peers that store its writes, or else to one requester. It turns nobody away for longer than that makes progress, since the
// peers that store its writes may need their ancestors. No requester waits for another for longer than timing.LongestWait.
func (s *spaceSync) turnsAway(p *partner) bool {
	if s.g.overlay.IsStoring() {
		return true
	}
	if p.waitsSince == 0 {
		p.waitsSince = s.now
	}
	isServed := func(q *partner) bool { return q != p && s.isServing(q) }
	return s.g.overlay.Pace().OneRequester && s.now < p.waitsSince+timing.LongestWait && slices.ContainsFunc(s.partners, isServed)
}

// dropAbandoned ends the session that a partner's new pull replaces on another link to the same peer.
//
// A requester ends a pull without a word if a pack brings nothing new, and its next may take the other link. It would then be turned
// away in favour of itself, and might have no other source. One that has got nothing since its earlier pull may still be waiting for
// that, behind a queue.
func (s *spaceSync) dropAbandoned(p *partner) {
	if !s.g.overlay.Pace().OneRequester {
		return
	}
	for _, q := range s.partners {
		isOtherLink := q != p && q.peerRecord == p.peerRecord
		if !isOtherLink || !s.isServing(q) || q.server.theirs >= p.server.theirs {
			continue
		}
		if q.server.isSending && q.server.unanswered == 0 { // its last Resume still waits for room, and no later one will come
			s.send(q, &wire.Progress{Session: q.server.Session, State: wire.More})
		}
		q.server.isTurnedAway, q.server.isSending = true, false
	}
}

// isCrowdedOut reports whether a requester must turn elsewhere although turnsAway has let its session begin.
//
// All peers of a returning node pull at once, before it can know that its link is slow. A first pack needs no room in a window, so
// a slow link would queue one for each of them, and its connections would retransmit those for minutes. One unanswered pack does not
// show a full link, since its requester may be the slow end.
func (s *spaceSync) isCrowdedOut(p *partner) bool {
	o := s.g.overlay
	mayBeFull := o.Pace().OneRequester || o.Uplink().IsBlocked(s.now)
	if !mayBeFull || s.now >= p.waitsSince+timing.LongestWait {
		return false
	}
	unanswered := 0
	for _, q := range s.partners {
		if q.peerRecord != p.peerRecord && s.hasPackUnderWay(q) {
			unanswered++
		}
	}
	return unanswered > 1
}

// hasPackUnderWay reports whether a partner has yet to answer a recent pack.
func (s *spaceSync) hasPackUnderWay(p *partner) bool {
	x := p.server
	if x == nil || x.pullSession == nil || s.gone(p) {
		return false
	}
	return x.unanswered > 0 && s.now < x.active+timing.LongestWait
}

// mustYield reports whether a session must end in favour of one that is further ahead. The neighbours of a returning node all pull at
// once, before it can know that its link is slow. Each would take a whole copy of the backlog, while its writes get one share of the link.
// A requester that has waited for its turn keeps it, or a peer could starve it with small pulls.
func (s *spaceSync) mustYield(p *partner) bool {
	if p.server.isAdmitted || !s.g.overlay.Pace().NoRivals {
		return false
	}
	return slices.ContainsFunc(s.partners, func(q *partner) bool {
		isOtherPull := q != p && s.isServing(q) && !s.gone(q) && q.server.isSending
		return isOtherPull && len(q.server.remaining) <= len(p.server.remaining)
	})
}
