package content

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// retention is how long released content stays on a disk that has room, because a late revocation may undo the deletion.
const retention = 5 * time.Minute

// notice tells hosts that cannot read an operation that its content is no longer needed. It holds only while the same
// operations are invalidated as when it was signed, since the deletion may be among those that are invalidated later.
type notice struct {
	Signer    op.Key   `cbor:"0,keyasint"` // a user
	Void      digest   `cbor:"1,keyasint"` // of the invalidated operations of the space
	Signature [64]byte `cbor:"2,keyasint"`
}

// message returns what is signed.
func (n *notice) message(id op.ID) []byte {
	return append([]byte("lgos-content-notice-1"), frame(pleaseRelease, id, n.Void)...)
}

// voidViews caches the value of notice.Void for each space, within a step.
type voidViews map[*journal.Log]digest

func (s *Store) voidView(log *journal.Log, views voidViews) digest {
	_, known := views[log]
	if !known {
		h := sha256.New()
		for _, id := range s.Host.Rights().Void(log) {
			h.Write(id[:])
		}
		views[log] = digest(h.Sum(nil))
	}
	return views[log]
}

// Decrypted must be called with each operation that the node has decrypted. Other hosts may keep its content without being
// able to see a deletion, so this node watches for one even if it has no copy.
func (s *Store) Decrypted(log *journal.Log, o *op.Operation) {
	_, named := RefOf(o)
	if named && s.persistent() {
		s.open(log, o.ID).concealed = true
		s.Changed()
	}
}

// containers returns the existing vertices to which some mutations relate the vertex that the first of them creates. id is
// that of their operation, or zero for a draft.
func containers(id op.ID, mutations []op.Mutation) (all []op.Element) {
	for _, m := range mutations {
		if m.Code == op.CreateRelation && m.From == op.ElementOf(id, 0) && m.To.Op() != id {
			all = append(all, m.To)
		}
	}
	return all
}

// stewardOf returns the creator of the first of some containers, or the zero key.
func stewardOf(log *journal.Log, containers []op.Element) op.Key {
	for _, e := range containers {
		entry, known := log.Get(e.Op())
		if known {
			return *log.Author(entry)
		}
	}
	return op.Key{}
}

// liveVertex remembers when an operation's first vertex was last seen live.
type liveVertex struct {
	op     op.ID
	at     graph.Removals
	needed []op.Element // the vertex and its containers
}

// deletedIn is the function of that name, but reads the graph only if the vertex or a container may have been removed.
func (v *liveVertex) deletedIn(g *graph.Graph, id op.ID) (deleted, visible bool) {
	if v.op == id && !g.MayHaveRemoved(v.at, v.needed) {
		v.at = g.Removals()
		return false, true
	}
	*v = liveVertex{}
	deleted, visible = deletedIn(g, id)
	if visible && !deleted {
		first, _ := g.Get(op.ElementOf(id, 0))
		*v = liveVertex{id, g.Removals(), append(containers(id, first.Created.Mutations), first.ID)}
	}
	return deleted, visible
}

// deletedIn reports whether an operation's first vertex, or a container of that, is deleted. visible is false if the graph
// does not show that vertex.
func deletedIn(g *graph.Graph, id op.ID) (deleted, visible bool) {
	v, visible := g.Get(op.ElementOf(id, 0))
	if !visible {
		return false, false
	}
	return v.Deleted || slices.ContainsFunc(containers(id, v.Created.Mutations), func(e op.Element) bool {
		container, _ := g.Get(e)
		return container.Deleted
	}), true
}

// mayRelease reports whether a user may sign notices for an item.
func (s *Store) mayRelease(it *item, user, steward op.Key) bool {
	entry, known := it.log.Get(it.op)
	if !known {
		return false
	}
	role := s.Host.Rights().Role(it.log, user)
	return role >= op.Admin || role >= op.Member && (user == *it.log.Author(entry) || user == steward)
}

// holds reports whether a notice with a valid signature is in force.
func (s *Store) holds(it *item, n *notice, views voidViews) bool {
	return n.Void == s.voidView(it.log, views) && s.mayRelease(it, n.Signer, it.Claim.Steward)
}

// review decides whether an item is released, and purges it once its retention has ended. What the node can read in the
// graph takes precedence over a notice.
func (s *Store) review(it *item, views voidViews) {
	g := s.Host.Graph(it.log)
	deleted, visible := it.vertex.deletedIn(g, it.op)
	if it.Notice != nil && (visible && !deleted || !s.holds(it, it.Notice, views)) {
		it.setNotice(nil)
	}
	if deleted && it.concealed && it.Notice == nil {
		s.signNotice(it, views)
	}
	it.seenLive = it.seenLive || visible && !deleted
	entry, known := it.log.Get(it.op)
	void := known && it.Pins&own == 0 && s.Host.Rights().IsVoid(it.log, entry.Index) // its author's copy may be needed again
	s.setReleased(it, deleted || void || it.Notice != nil)

	if !it.released && it.Pins&announced != 0 {
		withdrawn, _ := it.announcement.deletedIn(g, it.Announcement)
		if withdrawn {
			it.Pins &^= announced
			it.dirty = true
		}
	}
	if !it.released {
		return
	}
	left := it.releasedSince + retention - s.Host.Now()
	if it.Pins == 0 || len(it.keys) == 0 || left <= 0 || s.Host.Journal().ShortOfRoom() {
		s.purge(it)
	} else {
		s.wakeIn(left)
	}
}

// setReleased begins or ends an item's retention. That continues across a restart by the wall clock.
func (s *Store) setReleased(it *item, released bool) {
	if released == it.released {
		return
	}
	it.released = released
	it.offerAt = 0
	it.rounds = 0
	it.dirty = it.dirty || it.Pins != 0
	if !released {
		it.ReleasedAt = 0
		it.confirmed = nil
		it.renewals = renewals{}
		return
	}
	wall := s.Host.Wall()
	if it.ReleasedAt == 0 || it.ReleasedAt > wall {
		it.ReleasedAt = wall
	}
	it.releasedSince = s.Host.Now() - (wall - it.ReleasedAt)
}

func (it *item) setNotice(n *notice) {
	it.Notice = n
	it.informed = nil
	it.offerAt = 0
	it.rounds = 0
	it.dirty = true
}

// signNotice signs the notice of a deletion that the node has seen, if its user may.
func (s *Store) signNotice(it *item, views voidViews) {
	v, _ := s.Host.Graph(it.log).Get(op.ElementOf(it.op, 0))
	if it.Pins&(own|promised) == 0 {
		it.Claim.Steward = stewardOf(it.log, containers(it.op, v.Created.Mutations))
	}
	n := &notice{Signer: s.Host.Identity(), Void: s.voidView(it.log, views)}
	if !s.holds(it, n, views) {
		return
	}
	s.Host.Effects().Cost += op.CostSign
	copy(n.Signature[:], s.Host.SignAsUser(n.message(it.op)))
	it.setNotice(n)
	if it.seenLive && len(s.Host.Placements(it.log)) == 0 {
		s.beginSeek(it) // the holders that answer get the notice; only the author knows some of them
	}
}

// purge drops an item's content from memory, and lets the next flush delete it from the disk.
func (s *Store) purge(it *item) {
	s.stopKeeping(it)
	if it.download != nil {
		for _, f := range it.download.fetches {
			s.reply(it.download, f, nil, withdrawn())
		}
		s.end(it.download)
	}
	it.dirty = it.dirty || it.Pins != 0
	it.Pins = 0
	it.blocks = blocks{}
	it.whenDurable = nil
	s.dropCache(it)
}

// purgeReleased ends the retention of the released items that match, and returns how many bytes of content that frees.
func (s *Store) purgeReleased(matches func(*item) bool) (freed int) {
	for _, it := range s.all {
		if it.released && it.Pins != 0 && matches(it) {
			freed += it.Claim.size()
			s.purge(it)
			s.flush(it)
		}
	}
	return freed
}

// onNotice takes a notice. One that does not hold here gets no answer, since this node may only be behind.
func (s *Store) onNotice(peer step.Addr, log *journal.Log, id op.ID, n notice) {
	it, views := s.find(log, id), voidViews{}
	if it != nil && it.Pins != 0 && (it.Notice == nil || it.Notice.Void != n.Void) {
		s.Host.Effects().Cost += op.CostVerify
		if !s.holds(it, &n, views) || !ed25519.Verify(n.Signer[:], n.message(id), n.Signature[:]) {
			return
		}
		it.setNotice(&n)
		it.informed = []step.Addr{peer}
		s.review(it, views)
		s.flush(it)
		s.Changed()
		if !it.released { // the node reads the operation, and has not seen the deletion
			return
		}
	}
	s.send(peer, log, frame(releaseNoted, id, n.Signature))
}

// onNoticeNoted takes the acknowledgement of a notice. The sender no longer counts as a holder.
func (s *Store) onNoticeNoted(peer step.Addr, it *item, signature []byte) {
	if it.Notice == nil || !bytes.Equal(signature, it.Notice.Signature[:]) {
		return
	}
	if slices.Contains(s.beacons(it.log), peer) || slices.Contains(it.Partners, peer) {
		it.informed = addPeer(it.informed, peer)
	}
	if slices.Contains(it.Holders, peer) {
		it.Holders = without(it.Holders, peer)
		it.dirty = true
		s.flush(it)
	}
}
