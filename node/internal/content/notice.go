package content

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// notice tells hosts that cannot read an operation that its content is no longer needed, or is needed again.
//
// In a space with a trash, its basis is the id of the deletion or the restoration. It holds while that is not invalidated,
// and yields to a notice with a newer basis. In other spaces, its basis is the digest of all invalidated operations. It holds
// while that is the same, since the deletion may be among those that are invalidated later.
type notice struct {
	Signer    op.Key   `cbor:"0,keyasint"` // a user
	Basis     digest   `cbor:"1,keyasint"`
	Signature [64]byte `cbor:"2,keyasint"`
	Restores  bool     `cbor:"3,keyasint,omitempty"` // only in a space with a trash
}

// noticeFields is a notice on the wire, where the kind of the frame says whether it restores.
type noticeFields struct {
	Signer    op.Key
	Basis     digest
	Signature [64]byte
}

func (n *notice) kind() frameKind {
	if n.Restores {
		return pleaseRestore
	}
	return pleaseRelease
}

func (n *notice) frame(id op.ID) []byte {
	return frame(n.kind(), id, noticeFields{n.Signer, n.Basis, n.Signature})
}

// message returns what is signed.
func (n *notice) message(id op.ID) []byte {
	return append([]byte("lgos-content-notice-1"), frame(n.kind(), id, n.Basis)...)
}

// releases reports whether there is a notice, and it is of a deletion.
func (n *notice) releases() bool { return n != nil && !n.Restores }

// precedes reports whether the basis of a notice that holds is older than another known operation.
func (n *notice) precedes(log *journal.Log, other op.ID) bool {
	a, known := log.Get(n.Basis)
	b, alsoKnown := log.Get(other)
	return known && alsoKnown && compareAge(a.Op, b.Op) < 0
}

// voidViews caches the digest of the invalidated operations of each space, within a step.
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

// mayRelease reports whether a user, or its linked device, may sign notices for an item.
func (s *Store) mayRelease(it *item, signer, steward op.Key) bool {
	entry, known := it.log.Get(it.op)
	if !known {
		return false
	}
	roster := s.Host.Rights().Roster(it.log)
	role, user := roster.Role(signer), roster.User(signer)
	return role >= op.Admin || role >= op.Member && (user == *it.log.User(entry) || user == steward)
}

// hasDeletedRoom reports whether a notice names its signer's own standing deletion of the room for which an item is encrypted.
// That entitles a manager who has inherited the room, unless the deletion is sealed and so no keeper could check it.
func (s *Store) hasDeletedRoom(it *item, n *notice) bool {
	offer, known := it.log.Get(it.op)
	basis, hasBasis := it.log.Get(n.Basis)
	isOwnPlainWrite := hasBasis && basis.Op.Kind != op.Sealed && *it.log.Author(basis) == n.Signer
	if n.Restores || !known || !isOwnPlainWrite {
		return false
	}
	box, isBox := op.BoxOf(offer.Op)
	isBasis := func(o *op.Operation) bool { return o.ID == basis.Op.ID }
	return isBox && slices.ContainsFunc(s.Host.Graph(it.log).Deletions(op.Element(box.Scope)), isBasis)
}

// holds reports whether a notice with a valid signature is in force. A restoration that the node has taken outlasts its
// signer's role, or else the deletion's notice could return.
func (s *Store) holds(it *item, n *notice, views voidViews) bool {
	entitled := n.Restores && n == it.Notice || s.mayRelease(it, n.Signer, it.Claim.Steward) || s.hasDeletedRoom(it, n)
	if !hasTrash(it.log) {
		return entitled && !n.Restores && n.Basis == s.voidView(it.log, views)
	}
	basis, known := it.log.Get(n.Basis)
	return entitled && known && !s.Host.Rights().IsVoid(it.log, basis.Index)
}

// hasWaitingNotice reports whether an item's notice may still come to hold, as after a boot on a damaged disk. It must wait for
// the operations that it names, since its signer sends it only once. Without a trash the basis does not say what is lacking, so
// any notice that does not hold waits while the content is kept.
func (s *Store) hasWaitingNotice(it *item, views voidViews) bool {
	switch {
	case it.Notice == nil:
		return false
	case hasTrash(it.log):
		return !it.log.Holds([]op.ID{it.op, it.Notice.Basis})
	}
	return it.Pins != 0 && !s.holds(it, it.Notice, views)
}

func (it *item) setNotice(n *notice) {
	it.Notice = n
	it.informed = nil
	it.offerAt = 0
	it.rounds = 0
	it.dirty = true
}

// signNotice signs the notice of a deletion or a restoration that the node has seen, if its user may. cause is nil in a space
// without a trash.
func (s *Store) signNotice(it *item, cause *op.Operation, restores bool, views voidViews) {
	v, _ := s.Host.Graph(it.log).Get(op.ElementOf(it.op, 0))
	if it.Pins&(own|promised) == 0 {
		it.Claim.Steward = stewardOf(it.log, containers(it.op, v.Created.Mutations))
	}
	n := &notice{Signer: s.Host.Identity(), Restores: restores}
	if cause != nil {
		n.Basis = cause.ID
	} else {
		n.Basis = s.voidView(it.log, views)
	}
	if !s.holds(it, n, views) {
		return
	}
	s.Host.Effects().Cost += op.CostSign
	copy(n.Signature[:], s.Host.SignAsUser(n.message(it.op)))
	it.setNotice(n)
	isNews := restores && it.released || !restores && it.seenLive
	if isNews && len(s.Host.Placements(it.log)) == 0 {
		s.beginSeek(it) // the holders that answer get the notice; only the author knows some of them
	}
}

// noticeRecipients returns the hosts that must still acknowledge an item's notice.
func (s *Store) noticeRecipients(it *item) []step.Addr {
	switch {
	case it.Notice == nil || it.Notice.releases() && !it.released: // a boot has not reviewed it yet
		return nil
	case !s.Beacon && !s.isOrigin(it) && it.Notice.Signer != s.Host.Identity():
		return nil
	}
	peers := s.beacons(it.log)
	if len(peers) == 0 {
		peers = it.partners()
	}
	peers = append(peers, s.linkedFormerBeacons(it.log)...)
	return slices.DeleteFunc(peers, func(peer step.Addr) bool { return slices.Contains(it.informed, peer) })
}

// linkedFormerBeacons returns those that may still keep content from before a move. One without a link may be off for good, so it is
// not dialled.
func (s *Store) linkedFormerBeacons(log *journal.Log) []step.Addr {
	return slices.DeleteFunc(s.Host.FormerBeacons(log), func(peer step.Addr) bool { return s.Host.LinkVersion(peer, log) == 0 })
}

func (s *Store) onNoticeFrame(peer step.Addr, log *journal.Log, kind frameKind, id op.ID, rest []byte) {
	x, ok := decodeFields[noticeFields](rest)
	if ok {
		s.onNotice(peer, log, id, &notice{x.Signer, x.Basis, x.Signature, kind == pleaseRestore})
	}
}

// onNotice takes a notice. One that does not hold here gets no answer, since this node may only be behind.
func (s *Store) onNotice(peer step.Addr, log *journal.Log, id op.ID, n *notice) {
	it, views := s.find(log, id), voidViews{}
	concerned := it != nil && (it.Pins != 0 || it.Notice != nil && hasTrash(log))
	if concerned && !s.hasEqualNotice(it, n, views) {
		s.Host.Effects().Cost += op.CostVerify
		if !s.holds(it, n, views) || !ed25519.Verify(n.Signer[:], n.message(id), n.Signature[:]) {
			return
		}
		if !hasTrash(log) || s.isNews(peer, it, n, views) {
			it.setNotice(n)
			it.informed = []step.Addr{peer}
			s.review(it, views)
			s.flush(it)
			s.Changed()
		}
		if !hasTrash(log) && !it.released { // the node reads the operation, and has not seen the deletion
			return
		}
	}
	s.send(peer, log, frame(releaseNoted, id, n.Signature))
}

// hasEqualNotice reports whether an item's notice says the same as another. Without a trash it must also hold, since its signer may
// have lost the right.
func (s *Store) hasEqualNotice(it *item, n *notice, views voidViews) bool {
	isEqual := it.Notice != nil && it.Notice.Basis == n.Basis && it.Notice.Restores == n.Restores
	return isEqual && (hasTrash(it.log) || !s.hasWaitingNotice(it, views))
}

// isNews reports whether a peer's notice is to replace an item's, in a space with a trash. If the item's is newer, the peer
// gets that. Of two with one basis, the restoration wins.
func (s *Store) isNews(peer step.Addr, it *item, n *notice, views voidViews) bool {
	s.review(it, views)
	if it.Notice != nil && (n.precedes(it.log, it.Notice.Basis) || n.Basis == it.Notice.Basis && it.Notice.Restores) {
		s.send(peer, it.log, it.Notice.frame(it.op))
		return false
	}
	deleted, visible := it.vertex.deletedIn(s.Host.Graph(it.log), it.op)
	return !visible || deleted != n.Restores
}

// onNoticeNoted takes the acknowledgement of a notice. After a deletion, the sender no longer counts as a holder.
func (s *Store) onNoticeNoted(peer step.Addr, it *item, signature []byte) {
	if it.Notice == nil || !bytes.Equal(signature, it.Notice.Signature[:]) {
		return
	}
	isBeacon := slices.Contains(s.beacons(it.log), peer) || slices.Contains(s.Host.FormerBeacons(it.log), peer)
	if it.Notice.Restores || isBeacon || slices.Contains(it.Partners, peer) {
		it.informed = addPeer(it.informed, peer)
	}
	if it.Notice.releases() && slices.Contains(it.Holders, peer) {
		it.Holders = without(it.Holders, peer)
		it.dirty = true
		s.flush(it)
	}
}
