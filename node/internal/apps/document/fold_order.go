package document

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// place is where an entry goes.
type place struct {
	after  *element // an entry, or one inside it
	before bool     // it goes before that instead
	owner  *element // the flow that its author saw; nil if that is not recorded
}

// insert adds an entry to an owner after another, or first if that is nil.
func (f *folder) insert(owner, entry, after *element) {
	set(f, &entry.owner, owner)
	set(f, &entry.prev, after)
	link := &owner.first
	if after != nil {
		link = &after.next
	}
	set(f, &entry.next, *link)
	set(f, link, entry)
	if entry.next != nil {
		set(f, &entry.next.prev, entry)
	}
}

func (f *folder) remove(entry *element) {
	if entry.prev != nil {
		set(f, &entry.prev.next, entry.next)
	} else {
		set(f, &entry.owner.first, entry.next)
	}
	if entry.next != nil {
		set(f, &entry.next.prev, entry.prev)
	}
}

// wrappers returns those around a block in its flow, from the inside out.
func (e *element) wrappers() (path []*element) {
	for p := e.parent.resolved(); IsWrapper(p.Type); p = p.parent.resolved() {
		path = append(path, p)
	}
	return path
}

// around returns the element that holds an entry or a cell, skipping wrappers, or nil for the root.
func (e *element) around() *element {
	if IsCell(e.Type) {
		return e.origin
	}
	return e.owner
}

// in returns the entry or cell of an owner that an element is or is in, or nil.
func (e *element) in(owner *element) *element {
	for e != nil && e.around() != owner {
		e = e.around()
	}
	return e
}

// isEmptied reports whether an entry only marks the place of a block that was deleted or merged.
func (e *element) isEmptied() bool { return e.deleted || e.segment != nil && !e.hasLiveSegment() }

// placeOf returns the place that a change names. It is zero if there is no such entry.
func (f *folder) placeOf(c Change) place {
	anchor := f.placed(c.To)
	if anchor == nil {
		return place{}
	}
	if !c.Before && len(anchor.segments) > 0 {
		last := anchor.segments[len(anchor.segments)-1]
		for _, s := range f.unseenSplits(last, c.Seen) {
			if s.leaf.owner == anchor.owner {
				anchor = s.leaf
			}
		}
	}
	at := place{after: anchor, before: c.Before}
	if anchor.Type != TableRow {
		at.owner = anchor.owner
	}
	return at
}

// unseenSplits returns the segments that others have split from one without the knowledge of the current operation's author.
func (f *folder) unseenSplits(s *segment, seen []op.Element) (splits []*segment) {
	for _, next := range f.segments[s.index+1:] {
		if next.leaf == nil || next.isGone {
			continue
		}
		if !next.isSplit() || slices.Contains(seen, next.own.id) || f.hasSeen(next.created.ID) {
			break
		}
		splits = append(splits, next)
	}
	return splits
}

// attach places a new entry, and the cells, rows and tables around it that are new too.
func (f *folder) attach(e *element, at place) {
	owner := e.origin
	for IsWrapper(owner.Type) {
		owner = owner.origin
	}
	switch {
	case e.Type != TableRow && at.owner != nil && owner.id.Op() != e.id.Op():
		owner = at.owner
	case IsCell(owner.Type):
		f.attachCell(owner, at, e.segment != nil && e.segment.isGone)
	case owner.Type == Table && owner.owner == nil:
		f.attach(owner, at)
	}
	anchor := at.after.in(owner)
	if anchor == nil {
		f.insert(owner, e, nil)
		return
	}
	f.insert(owner, e, beside(e.wrappers(), anchor, at.before))
}

// beside returns the entry after which one with some wrappers goes, so that it is next to an anchor and interrupts none of the
// anchor's other wrappers. It is nil for the start.
func beside(wrappers []*element, anchor *element, before bool) *element {
	var outer *element
	for _, w := range anchor.wrappers() {
		if !slices.Contains(wrappers, w) {
			outer = w
		}
	}
	step := func(e *element) *element {
		if before {
			return e.prev
		}
		return e.next
	}
	for e := step(anchor); outer != nil && e != nil; e = step(e) {
		if slices.Contains(e.wrappers(), outer) {
			anchor = e
		} else if !e.isEmptied() {
			break
		}
	}
	if before {
		return anchor.prev
	}
	return anchor
}

// move reorders the entries of a block. A Nest before it has given the block its new parent.
func (f *folder) move(c Change) {
	if len(c.Blocks) == 0 {
		return
	}
	block, inner := f.element(c.Blocks[0]).resolved(), f.placed(c.Blocks[len(c.Blocks)-1])
	at := f.placeOf(c)
	if block == nil || inner == nil || at.after == nil || !sharesSlot(inner.owner, at.after.owner) {
		return
	}
	var entries []*element
	for e := inner.owner.first; e != nil; e = e.next {
		if e == block || slices.Contains(e.wrappers(), block) {
			entries = append(entries, e)
		}
	}
	if slices.Contains(entries, at.after) {
		return
	}
	for _, e := range entries {
		f.remove(e)
	}
	previous := beside(block.wrappers(), at.after, at.before)
	for _, e := range entries {
		f.insert(at.after.owner, e, previous)
		previous = e
	}
}

// nest gives blocks another parent, unless that makes a cycle.
func (f *folder) nest(c Change) {
	for i, id := range c.Blocks {
		e, parent := f.element(id).resolved(), f.container(c.To).resolved()
		if e == nil || parent == nil || e.Type == TableRow || IsCell(e.Type) || !MayContain(parent.Type, e.Type) {
			continue
		}
		if e.wrapped && i < len(c.Seen) && f.container(c.Seen[i]).resolved() != e.parent.resolved() {
			f.unify(parent, e.parent.resolved())
			parent = parent.resolved()
		}
		if IsWrapper(parent.Type) && (parent == e || slices.Contains(parent.wrappers(), e)) {
			continue
		}
		set(f, &e.parent, parent)
		set(f, &e.wrapped, c.To.Op() == f.op)
	}
}

// unify replaces the new wrappers of the current operation with the like ones into which a concurrent operation has put the
// same block. The later type wins.
func (f *folder) unify(mine, theirs *element) {
	for maker := theirs.id.Op(); mine.id.Op() == f.op && theirs.id.Op() == maker && maker != f.op; {
		if !IsWrapper(mine.Type) || !MayBecome(mine.Type, theirs.Type) || slices.Contains(theirs.wrappers(), mine) {
			return
		}
		set(f, &mine.alias, theirs)
		set(f, &theirs.Type, mine.Type)
		set(f, &theirs.Attrs, mine.Attrs)
		mine = mine.parent.resolved()
		theirs = theirs.parent.resolved()
	}
}
