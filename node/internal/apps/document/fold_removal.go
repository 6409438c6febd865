package document

import "slices"

func (c Change) removes() bool { return c.Action == Delete || c.Action == Merge }

// merge appends a leaf to the one that its author saw before it, unless that has been deleted.
func (f *folder) merge(c Change) {
	if len(c.Blocks) == 0 {
		return
	}
	leaf, target := f.placed(c.Blocks[0]), f.placedSegment(c.To)
	if leaf == nil || target == nil || leaf.id == f.Document || !HoldsText(leaf.Type) || !leaf.hasLiveSegment() {
		return
	}
	for _, s := range f.unseenSplits(target, c.Seen) {
		if s.leaf != leaf {
			target = s
		}
	}
	if target.isGone { // a node of schema 4 has removed both together
		for _, s := range leaf.segments {
			set(f, &s.isGone, s.isGone || s.isHidden && s.deletedBy == nil)
		}
		return
	}
	if target.deletedBy != nil || target.leaf == leaf || !HoldsText(target.leaf.Type) {
		return
	}
	f.take(target.leaf, len(target.leaf.segments), leaf.segments)
	set(f, &leaf.segments, nil)
}

// delete hides segments with all that is typed into them, and parts of tables with all that is added to them.
func (f *folder) delete(c Change) {
	var deleted []*segment
	for _, id := range c.Blocks {
		e, s := f.element(id), f.placedSegment(id)
		if e != nil && (e.Type == Table || e.Type == TableRow || IsCell(e.Type)) {
			set(f, &e.deleted, true)
		}
		if s != nil && s.index > 0 {
			deleted = append(deleted, s)
		}
	}
	for _, s := range deleted {
		for _, other := range s.leaf.segments {
			if other == s || other.twin == s || s.twin == other {
				set(f, &other.deletedBy, append(slices.Clip(other.deletedBy), f.op))
			}
		}
		for _, split := range f.unseenSplits(s, c.Seen) {
			set(f, &split.own.needsText, true)
		}
	}
	for _, s := range deleted {
		f.release(s.leaf)
	}
}

// release gives the text that others merged into a deleted leaf its own block again.
func (f *folder) release(e *element) {
	i := slices.IndexFunc(e.segments, (*segment).isLive)
	if i <= 0 || e.segment.deletedBy == nil || e.segments[i].own.owner == nil {
		return
	}
	f.take(e.segments[i].own, 0, e.segments[i:])
	set(f, &e.segments, slices.Clip(e.segments[:i]))
}
