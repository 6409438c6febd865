package document

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// folder builds a layout. Each change applies to the result of the earlier ones, which its author may not have seen. One
// that no longer makes sense there has no effect.
type folder struct {
	*Layout
	*reader
	op    op.ID                // that is being applied; zero for the operations before the first recorded one
	twins map[string]*creation // the last creation with each Data that repeats no other

	settled *op.Operation // the latest that cannot be rolled back; may be nil
	steps   []*foldStep   // the later ones, ascending
	step    *foldStep     // that is being applied; nil while the layout is made
	hasGone bool          // a segment is gone, which a later removal may change
}

// element returns a block, or nil if it has no valid vertex. The document's id names the text before the first marker.
func (f *folder) element(id op.Element) *element {
	e, known := f.elements[id]
	if known {
		return e
	}
	v := f.vertex(id)
	if v != nil {
		_, valid := f.path(v)
		if valid {
			e = &element{id: id, Type: v.Type, Attrs: v.Attrs, origin: f.container(v.parent)}
		} else if mayBeLeaf(v.Type) && v.Type != TableRow {
			e = &element{id: id, Type: v.Type, Attrs: v.Attrs, origin: f.root}
		}
	}
	if e != nil {
		e.parent = e.origin
	}
	f.elements[id] = e
	return e
}

// container is like element, but the document's id names the root.
func (f *folder) container(id op.Element) *element {
	if id == f.Document {
		return f.root
	}
	return f.element(id)
}

// placed returns the entry that stands for an id, or nil if there is none yet.
func (f *folder) placed(id op.Element) *element {
	e := f.element(id).resolved()
	if e == nil || e.owner == nil {
		return nil
	}
	return e
}

// placedSegment returns the segment with an id, or nil if there is none yet.
func (f *folder) placedSegment(id op.Element) *segment {
	e := f.element(id)
	if e == nil || e.segment == nil || e.segment.leaf == nil {
		return nil
	}
	return e.segment
}

// hasSeen reports whether the author of the operation that is being applied had seen an earlier one.
func (f *folder) hasSeen(earlier op.ID) bool {
	return f.op.IsZero() || earlier == f.op || f.saw(f.op, earlier)
}

// fold applies the operations. Those before the first recorded one are laid out together, as schema 4 shows them.
func (f *folder) fold() {
	all := slices.Clone(f.Recorded)
	listed := map[op.ID]bool{}
	for _, r := range all {
		listed[r.ID] = true
	}
	var first []*segment
	for _, s := range f.segments[1:] {
		switch {
		case len(f.Recorded) == 0 || compareOps(s.created, f.Recorded[0].Operation) < 0:
			first = append(first, s)
		case !listed[s.created.ID]:
			listed[s.created.ID] = true
			all = append(all, Recorded{Operation: s.created})
		}
	}
	f.layOut(first)
	slices.SortFunc(all, compareRecorded)
	for _, r := range all {
		f.applyOperation(r)
	}
	f.op = op.ID{}
	f.apply(f.Next)
}

func compareRecorded(a, b Recorded) int { return compareOps(a.Operation, b.Operation) }

func (f *folder) applyOperation(r Recorded) {
	f.op = r.ID
	if !HasAction(r.Changes, Create) {
		f.create(nil)
	}
	for _, c := range r.Changes {
		f.apply(c)
	}
}

// apply applies a change of the current operation. An undone operation still creates its blocks, which others may have used.
func (f *folder) apply(c Change) {
	switch c.Action {
	case Create:
		f.create(&c)
		if slices.Contains(f.Overruled, f.op) {
			f.rejoinSplits(undoOf(f.op))
		}
	case Align, AddCell, AddColumn:
		f.assignColumns(c)
	case Undo:
		f.rejoinSplits(c)
	}
	if f.IsUndone(f.op) {
		return
	}
	switch c.Action {
	case Move:
		f.move(c)
	case Nest:
		f.nest(c)
	case Retype:
		f.retype(c)
	case Merge:
		f.merge(c)
	case Delete:
		f.delete(c)
	case DeleteColumn:
		f.deleteColumn(c)
	case Keep:
		f.keep(c)
	}
}

func (f *folder) retype(c Change) {
	nodeType, attrs := decodeNode(c.Data)
	for _, id := range c.Blocks {
		e := f.element(id).resolved()
		if e != nil && MayBecome(e.Type, nodeType) {
			set(f, &e.Type, nodeType)
			set(f, &e.Attrs, attrs)
		}
	}
}

func (f *folder) keep(c Change) {
	for _, id := range c.Blocks {
		e := f.placed(id)
		if e != nil {
			set(f, &e.kept, true)
		}
	}
}
