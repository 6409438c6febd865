package content

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An author first offers large content to a single host. Once that has it, the others fetch it from there, so a slow uplink sends
// little more than one copy.
//
// Only that host has the chunks that were sent so far, and it keeps them when the author goes away. So the author returns to it
// after a reload or an outage. Any other would need the whole content again.

const (
	maxSharedUpload = 4 * ChunkSize // content up to this size is offered to all at once, unless the link is slow
	idleRounds      = 2             // if the uplink has had no queue in as many rounds, it is not what holds up the first host
)

// upload is the transfer of own content to the first host.
type upload struct {
	peer   step.Addr // 0 before the first offer
	wait   flow.Stream
	chunks int // that the peer has been sent
	tried  []step.Addr

	excusedUntil time.Duration // until then, a busy uplink explains that the peer takes no chunk
	wasAway      bool          // the node was down or cut off, and the peer has not declined since

	probedAt time.Duration // when the uplink was last probed; 0 if it has not been
	servedAt int           // Store.served at that time
	idle     int           // consecutive rounds in which it had no queue
	isOver   bool

	hasProbedAgain bool // in this round, behind a chunk
}

// hasSoleRecipient reports whether an item is offered to one host at a time. On a slow link that lasts until one has it, since
// several copies at once would only starve each other.
func (s *Store) hasSoleRecipient(it *item) bool {
	if it.Pins&own == 0 || len(it.Holders) > 0 || s.Beacon {
		return false
	}
	if s.Host.Pace().OneCopy {
		return it.Claim.size() > ChunkSize
	}
	return it.Claim.size() > maxSharedUpload && !it.upload.isOver
}

// narrow returns those of an item's recipients that get this round's offer. A host that falls silent is replaced by the next.
func (s *Store) narrow(it *item, peers []step.Addr) []step.Addr {
	if len(peers) == 0 || !s.hasSoleRecipient(it) {
		return peers
	}
	u := &it.upload
	if u.chunks > 0 && it.Recipient != u.peer {
		it.Recipient = u.peer
		it.dirty = true
	}
	if s.Host.Pace().OneCopy {
		s.keepToOneRecipient(it, peers)
	} else {
		s.tryOneRecipient(it, peers)
	}
	if !s.hasSoleRecipient(it) {
		return peers
	}
	return []step.Addr{u.peer}
}

// keepToOneRecipient gives the peers their turns for as long as it takes. It prefers one that has stored other content of this node,
// since a host whose disk is full may find that out only after the transfer.
func (s *Store) keepToOneRecipient(it *item, peers []step.Addr) {
	u := &it.upload
	if s.resumeTurn(it) && s.keepsWaiting(u.peer, it) {
		u.wait.Pace(ChunkSize, s.Host.Now())
	}
	if !s.isTurnOver(it, peers) {
		return
	}
	if len(u.untried(peers)) == 0 {
		u.tried = nil
	}
	candidates := u.untried(peers)
	isProven := func(peer step.Addr) bool {
		hasStored := slices.ContainsFunc(s.all, func(other *item) bool { return slices.Contains(other.Holders, peer) })
		return hasStored && s.Host.LinkVersion(peer, it.log) != 0
	}
	if i := slices.IndexFunc(candidates, isProven); i >= 0 {
		candidates = candidates[i:]
	}
	s.turnTo(it, s.firstLinked(it, candidates))
}

// tryOneRecipient gives each peer at most one turn, and only while the uplink has no room for more.
func (s *Store) tryOneRecipient(it *item, peers []step.Addr) {
	u := &it.upload
	isFirstRound := u.peer == 0
	if s.resumeTurn(it) {
		s.watchUplink(it)
	}
	switch untried := u.untried(peers); {
	case u.isOver || !s.isTurnOver(it, peers):
	case len(untried) == 0:
		u.isOver = true
	default:
		s.turnTo(it, s.firstLinked(it, untried))
	}
	if isFirstRound {
		s.Host.ProbeUplink(it.log) // watchUplink needs round trips that no chunk has delayed
	}
}

// resumeTurn waits for the former recipient after a reload or an outage. It reports whether a turn is running without such a wait.
func (s *Store) resumeTurn(it *item) bool {
	switch u := &it.upload; {
	case u.peer == 0 && it.Recipient != 0:
		s.turnTo(it, it.Recipient)
		u.awaitReturn(s.Host.Now())
	case u.peer == 0:
	case u.peer == it.Recipient && s.isCutOff():
		u.awaitReturn(s.Host.Now())
	default:
		return true
	}
	return false
}

func (s *Store) isTurnOver(it *item, peers []step.Addr) bool {
	u := &it.upload
	isFormerBeacon := len(s.beacons(it.log)) > 0 && !slices.Contains(peers, u.peer)
	return u.peer == 0 || s.Host.Now() >= u.wait.Deadline() || isFormerBeacon
}

func (u *upload) untried(peers []step.Addr) []step.Addr {
	return slices.DeleteFunc(slices.Clone(peers), func(peer step.Addr) bool { return slices.Contains(u.tried, peer) })
}

// turnTo makes a peer the sole recipient of an item.
func (s *Store) turnTo(it *item, peer step.Addr) {
	u := &it.upload
	u.peer, u.chunks, u.wasAway = peer, 0, false
	u.excuse(s.Host.Now())
	u.wait = s.Host.Uplink().Expect(timing.Retry, s.Host.Now())
	u.tried = addPeer(u.tried, peer)
}

// isCutOff reports whether the node hears no peer at all. The silence of one then says nothing about it.
func (s *Store) isCutOff() bool { return s.Host.Now() >= s.Host.LastHeardAt()+timing.ProbeTimeout }

// awaitReturn allows for the time that a new link to the recipient takes.
func (u *upload) awaitReturn(now time.Duration) {
	u.wasAway = true
	u.wait.Pace(ChunkSize, now)
	u.excuse(now)
}

// excuse lets a busy uplink prolong the recipient's turn for a while. It must not do so for ever: an author may never stop writing,
// and a host that keeps nothing would then hold up the content.
func (u *upload) excuse(now time.Duration) { u.excusedUntil = now + timing.LongestWait }

// onDeclined ends the recipient's turn, unless it may only have given up while this node was away. If it has chunks
// already, a busy uplink still excuses it, since another host would need those again.
func (u *upload) onDeclined() {
	if !u.wasAway {
		u.wait = flow.Stream{}
		if u.chunks == 0 {
			u.excusedUntil = 0
		}
	}
	u.wasAway = false
}

// firstLinked returns the first of some peers that has a link, or else the first.
func (s *Store) firstLinked(it *item, peers []step.Addr) step.Addr {
	isLinked := func(peer step.Addr) bool { return s.Host.LinkVersion(peer, it.log) != 0 }
	return peers[max(slices.IndexFunc(peers, isLinked), 0)]
}

// handOverDelay returns how long the offers of content wait after its first receipt. Beacons pass content on by themselves, and
// that spares a slow link.
func (s *Store) handOverDelay(it *item) time.Duration {
	if len(s.beacons(it.log)) > 0 && s.Host.Pace().OneCopy {
		return timing.CatchUp
	}
	return 0
}

// keepsWaiting reports whether it is this node's slow link that holds up a peer, with operations or with the chunks of other content.
// Queued offers prove nothing: they also wait if the peer has no link, or runs a release without files.
func (s *Store) keepsWaiting(peer step.Addr, it *item) bool {
	if s.Host.LinkVersion(peer, it.log) == 0 {
		return false
	}
	now := s.Host.Now()
	isQueued := func(f outgoing) bool { return f.peer == peer && f.isBlock() }
	isBusy := s.Host.Uplink().HoldsUpFiles(now)
	return isBusy && now < it.upload.excusedUntil || slices.ContainsFunc(s.outbox, isQueued)
}

// watchUplink ends the offers to a single host if the uplink has room for more. That host may be slow, or trickle on purpose.
func (s *Store) watchUplink(it *item) {
	u := &it.upload
	if u.probedAt != 0 && s.hadSpareUplink(it) {
		u.idle++
	} else {
		u.idle = 0
	}
	u.isOver = u.idle >= idleRounds
	u.probedAt, u.servedAt, u.hasProbedAgain = s.Host.Now(), s.served, false
	s.Host.ProbeUplink(it.log)
}

// probeBehindChunk repeats the probes in the middle of a round, when a chunk has just been sent. Chunks leave in bursts, so a probe
// at any other time may find even a full link empty.
func (s *Store) probeBehindChunk(it *item) {
	u := &it.upload
	elapsed := s.Host.Now() - u.probedAt
	isMidRound := u.probedAt != 0 && elapsed >= timing.Retry/4 && elapsed < timing.Retry*3/4
	if isMidRound && !u.hasProbedAgain && s.hasSoleRecipient(it) {
		u.hasProbedAgain = true
		s.Host.ProbeUplink(it.log)
	}
}

// hadSpareUplink reports whether the last probes of an upload have found room on the uplink.
//
// A prompt answer alone does not show that. A connection has only a few chunks under way, and from 1 Mbit/s on they pass within the
// time that counts as prompt, although they fill the link. But on a full link of any rate, a probe behind a chunk waits for at least
// the time between two chunks. If something else sets the pace, it waits for a small part of that time.
func (s *Store) hadSpareUplink(it *item) bool {
	u, now := &it.upload, s.Host.Now()
	if !s.Host.Uplink().WasIdleSince(u.probedAt, now) {
		return false
	}
	if path := s.Host.Upload(u.peer); path != nil && path.Wait(flow.Chunks, now) == wait.CallBudget { // the room that is left belongs to a call
		return false
	}
	chunks := s.served - u.servedAt
	return chunks == 0 || s.Host.UplinkQueue(it.log) < (now-u.probedAt)/time.Duration(chunks)/2
}

// onChunkSent counts a chunk as the progress of an upload, up to one copy of the content.
func (it *item) onChunkSent(peer step.Addr, size int, now time.Duration) {
	u := &it.upload
	if peer == u.peer && u.chunks < len(it.chunks) {
		u.chunks++
		u.wait.Pace(size, now)
		u.excuse(now)
	}
}
