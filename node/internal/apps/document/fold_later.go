package document

import (
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A layout takes in later operations as Kleppmann's movable tree does: it rolls back those with higher clocks, applies the new
// one, and applies the others again. That is not possible for an operation that changes what earlier ones mean, such as an undo.

// maxSteps is the most operations that a layout can roll back, or take in at once.
const maxSteps = 32

// foldStep is an operation that was applied after the layout was made.
type foldStep struct {
	Recorded
	rollback []func() // to be called from last to first
}

// set assigns to a part of the layout. Whatever an operation assigns there, its step must be able to restore.
func set[T any](f *folder, field *T, value T) {
	if f.step != nil {
		before := *field
		f.step.rollback = append(f.step.rollback, func() { *field = before })
	}
	*field = value
}

// keepForLater lets the layout take in further operations, if it can.
func (f *folder) keepForLater() {
	isRow := func(s *segment) bool { return s.own.Type == TableRow } // the order of the body decides whether it may have cells
	if f.Next.Action != 0 || slices.ContainsFunc(f.segments, isRow) {
		return
	}
	settle := func(o *op.Operation) {
		if f.settled == nil || compareOps(f.settled, o) < 0 {
			f.settled = o
		}
	}
	for _, s := range f.segments[1:] {
		settle(s.created)
		f.hasGone = f.hasGone || s.isGone
	}
	if len(f.Recorded) > 0 {
		settle(f.Recorded[len(f.Recorded)-1].Operation)
	}
	f.Tree = newTree(f.Document, 0)
	f.later = f
}

// extend applies operations of the line that the graph has applied since. If it returns false, the layout must be discarded.
func (l *Layout) extend(source Source, operations []*op.Operation) (ok bool) {
	f := l.later
	f.source = source
	slices.SortFunc(operations, compareOps)
	added := make([]Recorded, len(operations))
	for i, o := range operations {
		added[i] = Recorded{o, l.Cache.changesOf(o, l.Document)}
		if !f.record(added[i]) {
			return false
		}
	}
	l.WithBody(source, func(body *crdt.Text) {
		ok = every(added, func(r Recorded) bool { return f.addMarkers(body, r.Operation) })
	})
	if !ok || !every(added, f.namesOnlySegments) || !every(added, f.hideMarkers) {
		return false
	}
	f.replay(added)
	return true
}

// onlyAddSegments reports whether extend would roll nothing back for some operations, and apply no other change than Create.
func (l *Layout) onlyAddSegments(operations []*op.Operation) bool {
	steps := l.later.steps
	for _, o := range operations {
		isLate := len(steps) > 0 && compareOps(o, steps[len(steps)-1].Operation) < 0
		if isLate || slices.ContainsFunc(l.Cache.changesOf(o, l.Document), func(c Change) bool { return c.Action != Create }) {
			return false
		}
	}
	return true
}

func every(all []Recorded, holds func(Recorded) bool) bool {
	return !slices.ContainsFunc(all, func(r Recorded) bool { return !holds(r) })
}

// record adds an operation to the history, and reports whether the earlier ones keep their meaning.
func (f *folder) record(r Recorded) bool {
	at, listed := slices.BinarySearchFunc(f.Recorded, r, compareRecorded)
	_, toggled := f.toggles[r.ID]
	switch {
	case listed || f.Layout.missing[r.ID]:
		return false
	case f.settled != nil && compareOps(r.Operation, f.settled) <= 0:
		return false
	case toggled || HasAction(r.Changes, Undo) || HasAction(r.Changes, Redo):
		return false
	case f.hasGone && slices.ContainsFunc(r.Changes, Change.removes):
		return false
	case len(r.Changes) == 0:
		return at > 0 // those before the first recorded one are laid out together
	}
	f.Recorded = slices.Insert(f.Recorded, at, r)
	return true
}

// addMarkers adds the segments of an operation. It reports whether each of its markers is visible, and begins a leaf that is no row.
func (f *folder) addMarkers(body *crdt.Text, o *op.Operation) bool {
	markers := f.Cache.markersOf(o, f.Document)
	for _, m := range markers {
		cursor := crdt.CursorAfter(op.Anchor{Op: o.ID, Offset: m.offset})
		after, _ := body.Position(cursor)
		if m.repeated || after == body.Before(cursor) {
			return false
		}
		v := f.vertex(op.ElementOf(o.ID, m.index))
		if v == nil || !mayBeLeaf(v.Type) || v.Type == TableRow {
			return false
		}
		s := &segment{cursor: cursor, own: f.element(v.id), created: v.created}
		if s.own.segment != nil {
			return false
		}
		f.addSegment(f.segmentAt(body, body.Rank(cursor))+1, s)
		f.markers[o.ID] = append(f.markers[o.ID], s)
	}
	slices.SortFunc(f.markers[o.ID], compareSegments)
	return true
}

// segmentAt returns the index of the segment that has the character with a rank.
func (l *Layout) segmentAt(body *crdt.Text, rank uint32) int {
	return sort.Search(len(l.segments)-1, func(i int) bool { return body.Rank(l.segments[i+1].cursor) > rank })
}

// namesOnlySegments reports whether each marker that an operation's changes name begins a segment already.
func (f *folder) namesOnlySegments(r Recorded) bool {
	for _, c := range r.Changes {
		for _, id := range slices.Concat(c.Blocks, c.Seen, []op.Element{c.To}) {
			marker, marked := f.markerOf(f.vertex(id))
			e := f.elements[id]
			begins := e != nil && e.segment != nil && e.segment.cursor == marker
			if marked && !begins {
				return false
			}
		}
	}
	return true
}

// hideMarkers notes the markers that an operation deletes, and reports whether its changes remove all of their segments.
func (f *folder) hideMarkers(r Recorded) bool {
	for _, s := range f.unmarkedBy(r.Operation) {
		if s.isHidden {
			continue
		}
		if !slices.ContainsFunc(r.Changes, func(c Change) bool { return c.removes() && slices.Contains(c.Blocks, s.own.id) }) {
			return false
		}
		s.isHidden = true
		f.Layout.hidden = append(f.Layout.hidden, s.cursor)
	}
	return true
}

// replay applies ascending operations in their places among the steps.
func (f *folder) replay(added []Recorded) {
	kept := sort.Search(len(f.steps), func(i int) bool { return compareRecorded(f.steps[i].Recorded, added[0]) > 0 })
	for _, step := range slices.Backward(f.steps[kept:]) {
		for _, restore := range slices.Backward(step.rollback) {
			restore()
		}
		added = append(added, step.Recorded)
	}
	f.steps = f.steps[:kept]
	slices.SortFunc(added, compareRecorded)
	for _, r := range added {
		f.step = &foldStep{Recorded: r}
		f.steps = append(f.steps, f.step)
		f.applyOperation(r)
	}
	if excess := len(f.steps) - maxSteps; excess > 0 {
		f.settled = f.steps[excess-1].Operation
		f.steps = slices.Delete(f.steps, 0, excess)
	}
}
