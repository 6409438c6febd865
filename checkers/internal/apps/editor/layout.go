package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// layout applies the changes of a line to its segments, by the rules in package document's doc comment. It only shows that
// a node follows those rules. Whether they keep the promises to users is for the checker intent.
type layout struct {
	*history
	body     state // with a leaf for each segment
	root     *item
	segments []*segment
	items    map[apps.ID]*item
	current  *model.Operation // nil before the first recorded operation, and after the last
	twins    map[string]*creation
}

// item is a block.
type item struct {
	block
	creator               *model.Operation
	origin, parent, alias *item
	owner                 *item   // the root, cell or table that has it among its entries; for a cell, its row
	entries               []*item // for a row, its cells
	wrapped, deleted      bool

	marker          *segment
	segments        []*segment
	made            *creation
	needsText, kept bool

	columns []*column // of a table
	under   *column   // of a cell
}

type segment struct {
	leaf
	own, holder  *item
	family, twin *segment
	hidden, gone bool
	deletedBy    []*model.Operation
}

type creation struct {
	leaves []*item
	undone bool
	twins  *[]*creation // all equal concurrent creations; nil if there is no other
}

func (s *segment) isSplit() bool { return offsetOf(s.marker) == 1 }
func (s *segment) isLive() bool  { return !s.gone && len(s.deletedBy) == 0 }

func (e *item) hasLiveSegment() bool { return slices.ContainsFunc(e.segments, (*segment).isLive) }
func (e *item) isEmptied() bool      { return e.deleted || e.marker != nil && !e.hasLiveSegment() }

func (e *item) resolved() *item {
	if e == nil || e.alias == nil {
		return e
	}
	return e.alias.resolved()
}

// wrappers returns the quotes, lists and items around a block, up to the next cell, outermost first.
func (e *item) wrappers() []*item {
	parent := e.parent.resolved()
	if parent == nil || !isWrapper(parent.kind) {
		return nil
	}
	return append(parent.wrappers(), parent)
}

// in returns the entry of an owner that has a block, or nil.
func (e *item) in(owner *item) *item {
	if e == nil || e.owner == owner {
		return e
	}
	return e.owner.in(owner)
}

func (e *item) insert(index int, entries ...*item) {
	e.entries = slices.Insert(slices.Clone(e.entries), index, entries...)
	for _, entry := range entries {
		entry.owner = e
	}
}

func (e *item) index() int { return slices.Index(e.owner.entries, e) }

func (e *item) hold(index int, segments ...*segment) {
	e.segments = slices.Insert(slices.Clone(e.segments), index, segments...)
	for _, s := range segments {
		s.holder = e
	}
}

func newLayout(h *history, body state, hidden map[cursor]bool) *layout {
	l := &layout{history: h, body: body, items: map[apps.ID]*item{}, twins: map[string]*creation{}}
	l.root = &item{block: block{id: h.document, kind: "doc"}, creator: h.creatorOf(h.document)}
	l.items[h.document] = &item{block: body.leaves[0].block, origin: l.root, parent: l.root}
	removed := map[apps.ID]bool{}
	var recorded []*model.Operation
	for _, o := range h.writers {
		for _, c := range h.changes[o] {
			for _, id := range c.blocks {
				removed[id] = removed[id] || (c.action == remove || c.action == merge) && !h.isUndone(o)
			}
		}
		if len(recorded) > 0 || len(h.changes[o]) > 0 {
			recorded = append(recorded, o)
		}
	}
	var first []*segment
	for _, x := range body.leaves {
		s := &segment{leaf: x, own: l.item(x.id), hidden: hidden[x.marker]}
		s.family = s
		s.own.marker = s
		s.gone = s.hidden && !removed[x.id] && !h.isUndone(s.own.creator)
		l.segments = append(l.segments, s)
		if !slices.Contains(recorded, s.own.creator) {
			first = append(first, s)
		}
	}
	l.layOut(first)
	for _, l.current = range recorded {
		if !hasAction(h.changes[l.current], create) {
			l.create(nil)
		}
		for _, c := range h.changes[l.current] {
			l.apply(c)
		}
	}
	return l
}

// item returns a block, or nil. The document's id names the text before the first marker.
func (l *layout) item(id apps.ID) *item {
	e, known := l.items[id]
	if known {
		return e
	}
	b, parent, ok := blockOf(l.scene, id)
	if ok {
		_, rooted := l.body.pathOf(l.scene, l.document, b, parent)
		if rooted {
			e = &item{block: b, creator: l.creatorOf(id), origin: l.container(parent), parent: l.container(parent)}
		} else if isLeaf(b.kind) && b.kind != "tableRow" {
			e = &item{block: b, creator: l.creatorOf(id), origin: l.root, parent: l.root}
		}
	}
	l.items[id] = e
	return e
}

func (l *layout) container(id apps.ID) *item {
	if id == l.document {
		return l.root
	}
	return l.item(id)
}

// entry returns the leaf, table or row that stands for an id, once it has a place.
func (l *layout) entry(id apps.ID) *item {
	e := l.item(id).resolved()
	if e == nil || e.owner == nil || isCell(e.kind) {
		return nil
	}
	return e
}

func (l *layout) segment(id apps.ID) *segment {
	e := l.item(id)
	if e == nil || e.marker == nil || e.marker.holder == nil {
		return nil
	}
	return e.marker
}

func (l *layout) hasSeen(o *model.Operation) bool {
	return l.current == nil || o == l.current || l.saw(l.current, o)
}

func (l *layout) apply(c change) {
	undone := l.isUndone(l.current)
	switch {
	case c.action == create:
		l.create(&c)
		if l.overruled[l.current] {
			l.rejoinSplits(change{blocks: []apps.ID{model.ElementOf(l.current, 0)}})
		}
	case c.action == align, c.action == addCell, c.action == addColumn:
		l.assignColumns(c)
	case c.action == undo:
		l.rejoinSplits(c)
	case undone:
	case c.action == move && len(c.blocks) > 0:
		l.move(c)
	case c.action == merge && len(c.blocks) > 0:
		l.merge(c)
	case c.action == remove:
		l.remove(c)
	case c.action == removeColumn && l.item(c.to) != nil && l.item(c.to).under != nil:
		l.item(c.to).under.deletedBy = append(l.item(c.to).under.deletedBy, l.current)
	}
	for i := 0; !undone && i < len(c.blocks); i++ {
		e, node := l.item(c.blocks[i]).resolved(), apps.As[apps.Values](c.data)
		switch {
		case e == nil:
		case c.action == nest:
			l.nest(e, c, i)
		case c.action == retype && mayBecome(e.kind, node.Text("type")):
			e.block = newBlock(e.id, node.Text("type"), node.Map("attrs"))
		case c.action == keep && e.owner != nil:
			e.kept = true
		}
	}
}

func (l *layout) nest(e *item, c change, i int) {
	parent := l.container(c.to).resolved()
	if parent == nil || e.kind == "tableRow" || isCell(e.kind) || !allows(parent.kind, e.kind) {
		return
	}
	if e.wrapped && i < len(c.seen) && l.container(c.seen[i]).resolved() != e.parent.resolved() {
		mine, theirs := parent, e.parent.resolved()
		for maker := theirs.creator; mine.creator == l.current && theirs.creator == maker && maker != l.current; {
			if !isWrapper(mine.kind) || !mayBecome(mine.kind, theirs.kind) || slices.Contains(theirs.wrappers(), mine) {
				break
			}
			mine.alias = theirs
			theirs.kind, theirs.node = mine.kind, mine.node
			mine, theirs = mine.parent.resolved(), theirs.parent.resolved()
		}
		parent = parent.resolved()
	}
	if !isWrapper(parent.kind) || parent != e && !slices.Contains(parent.wrappers(), e) {
		e.parent = parent
		e.wrapped = l.creatorOf(c.to) == l.current
	}
}

func (l *layout) move(c change) {
	moved, inner, at := l.item(c.blocks[0]).resolved(), l.entry(c.blocks[len(c.blocks)-1]), l.placeOf(c)
	if moved == nil || inner == nil || at.after == nil {
		return
	}
	from, to := inner.owner, at.after.owner
	isMoved := func(e *item) bool { return e == moved || slices.Contains(e.wrappers(), moved) }
	entries := slices.DeleteFunc(slices.Clone(from.entries), func(e *item) bool { return !isMoved(e) })
	sameSlot := from == to || from.under != nil && from.under == to.under && from.origin == to.origin
	if sameSlot && !slices.Contains(entries, at.after) {
		from.entries = slices.DeleteFunc(from.entries, isMoved)
		to.insert(indexBeside(moved, at.after, at.before), entries...)
	}
}

func (l *layout) merge(c change) {
	e, target := l.entry(c.blocks[0]), l.segment(c.to)
	if e == nil || target == nil || e.id == l.document || !isTextBlock(e.kind) || !e.hasLiveSegment() {
		return
	}
	for _, s := range l.unseenSplits(target, c) {
		if s.holder != e {
			target = s
		}
	}
	for _, s := range e.segments {
		s.gone = s.gone || target.gone && s.hidden && len(s.deletedBy) == 0
	}
	if target.isLive() && target.holder != e && isTextBlock(target.holder.kind) {
		target.holder.hold(len(target.holder.segments), e.segments...)
		e.segments = nil
	}
}

func (l *layout) remove(c change) {
	var removed []*segment
	for _, id := range c.blocks {
		if l.item(id) != nil && among(l.item(id).kind, "table tableRow tableCell tableHeader") {
			l.item(id).deleted = true
		}
		if l.segment(id) != nil && id != l.document {
			removed = append(removed, l.segment(id))
		}
	}
	for _, s := range removed {
		for _, other := range s.holder.segments {
			if other == s || other.twin == s || s.twin == other {
				other.deletedBy = append(slices.Clone(other.deletedBy), l.current)
			}
		}
		for _, split := range l.unseenSplits(s, c) {
			split.own.needsText = true
		}
	}
	for _, s := range removed { // text that was merged into a deleted leaf gets its own block back
		e := s.holder
		i := slices.IndexFunc(e.segments, (*segment).isLive)
		if i > 0 && len(e.marker.deletedBy) > 0 && e.segments[i].own.owner != nil {
			e.segments[i].own.hold(0, e.segments[i:]...)
			e.segments = e.segments[:i]
		}
	}
}
