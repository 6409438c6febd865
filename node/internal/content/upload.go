package content

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An author first offers large content to a single host. Once that has it, the others fetch it from there, so a slow uplink sends
// little more than one copy.

const (
	maxSharedUpload = 4 * ChunkSize // content up to this size is offered to all at once
	idleRounds      = 2             // if the uplink has had no queue in as many rounds, it is not what holds up the first host
)

// upload is the transfer of own content to the first host.
type upload struct {
	peer   step.Addr // 0 before the first offer
	wait   flow.Stream
	chunks int // that the peer has been sent
	tried  []step.Addr

	probedAt time.Duration // when the uplink was last probed; 0 if it has not been
	idle     int           // consecutive rounds in which it had no queue
	isOver   bool
}

// hasSoleRecipient reports whether an item is offered to one host at a time.
func (s *Store) hasSoleRecipient(it *item) bool {
	isFirstCopy := it.Pins&own != 0 && len(it.Holders) == 0 && !s.Beacon
	return isFirstCopy && it.Claim.size() > maxSharedUpload && !it.upload.isOver
}

// narrow returns those of an item's recipients that get this round's offer. A host that falls silent is replaced by the next.
func (s *Store) narrow(it *item, peers []step.Addr) []step.Addr {
	if len(peers) == 0 || !s.hasSoleRecipient(it) {
		return peers
	}
	u, now := &it.upload, s.Host.Now()
	if u.peer != 0 && s.Host.Uplink().IsReserved(now) { // it is this node that keeps the host waiting
		u.wait.Pace(ChunkSize, now)
	} else if u.peer != 0 {
		s.watchUplink(it)
	}
	if u.peer != 0 && now < u.wait.Deadline() && !u.isOver {
		return []step.Addr{u.peer}
	}
	untried := slices.DeleteFunc(slices.Clone(peers), func(peer step.Addr) bool { return slices.Contains(u.tried, peer) })
	if len(untried) == 0 || u.isOver {
		u.isOver = true
		return peers
	}
	linked := slices.IndexFunc(untried, func(peer step.Addr) bool { return s.Host.LinkVersion(peer, it.log) != 0 })
	u.peer, u.chunks = untried[max(linked, 0)], 0
	u.wait = s.Host.Uplink().Expect(timing.Retry, now)
	u.tried = addPeer(u.tried, u.peer)
	return []step.Addr{u.peer}
}

// watchUplink ends the offers to a single host if the uplink has room for more. That host may be slow, or trickle on purpose.
func (s *Store) watchUplink(it *item) {
	u := &it.upload
	uplink := s.Host.Uplink()
	if u.probedAt != 0 && uplink.WasIdleSince(u.probedAt) && !uplink.IsCongested(s.Host.Now()) {
		u.idle++
	} else {
		u.idle = 0
	}
	u.isOver = u.idle >= idleRounds
	u.probedAt = s.Host.Now()
	s.Host.ProbeUplink(it.log)
}

// onChunkSent counts a chunk as the progress of an upload, up to one copy of the content.
func (it *item) onChunkSent(peer step.Addr, size int, now time.Duration) {
	u := &it.upload
	if peer == u.peer && u.chunks < len(it.chunks) {
		u.chunks++
		u.wait.Pace(size, now)
	}
}
