package content

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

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
			return *log.User(entry)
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

// review decides whether an item is released, and purges it once its retention has ended. What the node can read in the
// graph takes precedence over a notice.
func (s *Store) review(it *item, views voidViews) {
	g := s.Host.Graph(it.log)
	deleted, visible := it.vertex.deletedIn(g, it.op)
	cause := s.causeOf(it, g, deleted)
	isWaiting := !visible && s.hasWaitingNotice(it, views)
	if it.Notice != nil && !isWaiting {
		contradicted := visible && deleted == it.Notice.Restores
		outdated := cause != nil && it.Notice.precedes(it.log, cause.ID)
		if contradicted || outdated || !s.holds(it, it.Notice, views) {
			it.setNotice(nil)
		}
	}
	if (deleted || cause != nil) && it.concealed && it.Notice == nil {
		s.signNotice(it, cause, !deleted, views)
	}
	it.seenLive = it.seenLive || visible && !deleted
	entry, known := it.log.Get(it.op)
	void := known && it.Pins&own == 0 && s.Host.Rights().IsVoid(it.log, entry.Index) // its author's copy may be needed again
	erased := s.isErased(it)
	isNoticed := it.Notice.releases() && !isWaiting
	s.setReleased(it, deleted || void || erased || isNoticed)
	s.reportStranded(it)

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
	releasedBy := it.op
	switch {
	case deleted && cause != nil:
		releasedBy = cause.ID
	case isNoticed:
		releasedBy = it.Notice.Basis
	}
	it.inTrash = !void && !erased && s.isRestorable(it.log, releasedBy)
	left := s.retentionLeft(it, releasedBy)
	if erased {
		left = 0
	}
	isKept := it.Pins != 0 && (len(it.keys) > 0 || s.keepsTrash(it))
	if !isKept || left <= 0 || s.isSpare(it) && s.Host.Journal().ShortOfRoom() {
		s.purge(it)
	} else {
		s.wakeIn(left)
	}
}

// isErased reports whether the key of an item is erased. That is the last payload of its operation.
func (s *Store) isErased(it *item) bool {
	entry, known := it.log.Get(it.op)
	if !known || len(entry.Op.Payloads) == 0 {
		return false
	}
	return s.Host.Rights().IsErased(it.log, op.PayloadOf(it.op, len(entry.Op.Payloads)-1))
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
		it.final = false
		it.inTrash = false
		it.confirmed = nil
		it.renewals = renewals{}
		it.upload = upload{}
		return
	}
	wall := s.Host.Wall()
	if it.ReleasedAt == 0 || it.ReleasedAt > wall {
		it.ReleasedAt = wall
	}
	it.releasedSince = s.Host.Now() - (wall - it.ReleasedAt)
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
	if it.Pins&own != 0 && hasCheckpoints(it.log) && !s.durable(it) {
		s.abandoned = append(s.abandoned, it.op)
	}
	it.dirty = it.dirty || it.Pins != 0
	it.Pins = 0
	it.blocks = blocks{}
	it.endWaiting(false)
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
