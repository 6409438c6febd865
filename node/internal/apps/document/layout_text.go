package document

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// reading is a layout together with the text of its line.
type reading struct {
	*Layout
	body *crdt.Text
	used map[*creation]bool
}

// WithText calls use with the line's text, which use must not keep. In that text the marker of every segment is visible, so an
// edit that is drafted there stays within its segment.
func (l *Layout) WithText(source Source, use func(*crdt.Text)) {
	l.WithBody(source, func(body *crdt.Text) {
		body.Revealing(l.hidden, func() { use(body) })
	})
}

// WithTree is like WithText, and also passes the line's blocks, which use may change.
func (l *Layout) WithTree(source Source, use func(*Tree, *crdt.Text)) {
	l.WithText(source, func(body *crdt.Text) {
		t := l.tree(source, body)
		f := newFormatter(source, l.Document, body)
		f.use(body.Marks())
		for _, leaf := range t.Leaves {
			f.fill(leaf)
		}
		use(t, body)
	})
}

func (l *Layout) tree(source Source, body *crdt.Text) *Tree {
	if l.Schema >= ChangesSchema {
		r := reading{l, body, map[*creation]bool{}}
		return arrange(r, r.leaf)
	}
	r := newReader(source, l.Line, NestingIn(l.Schema))
	r.scan(body)
	l.missing = r.missing
	return r.Tree
}

// WithLeaf is like WithTree for one leaf, without its parent and its marks. It reads no other part of the text. It reports
// whether it could: otherwise the tree has the answer.
func (l *Layout) WithLeaf(source Source, id op.Element, use func(*Block, *crdt.Text)) bool {
	e := l.elements[id]
	if e == nil || !HoldsText(e.Type) || !e.hasLiveSegment() || e.isTentative() || id == l.Document {
		return false
	}
	for outer := e.around(); outer != nil; outer = outer.around() {
		if outer.deleted || IsCell(outer.Type) && (outer.column == nil || outer.column.deletedBy != nil) {
			return false
		}
	}
	var bounds []crdt.Cursor
	for _, s := range e.segments {
		for _, bound := range l.segments[s.index:min(l.endOfOverflow(s)+1, len(l.segments))] {
			bounds = append(bounds, bound.cursor)
		}
	}
	l.WithBody(source, func(body *crdt.Text) {
		body.Revealing(bounds, func() {
			b := reading{Layout: l, body: body}.leaf(e)
			for _, r := range b.Runs {
				b.Text += Plain(body.Slice(r.From, r.To))
			}
			use(b, body)
		})
	})
	return true
}

// endOfOverflow returns the index of the next live segment after one. The text of those between may belong to it.
func (l *Layout) endOfOverflow(s *segment) int {
	end := s.index + 1
	for end < len(l.segments) && !l.segments[end].isLive() {
		end++
	}
	return end
}

// bounds returns where a segment's own text is.
func (r reading) bounds(s *segment) (from, to int) {
	after, _ := r.body.Position(s.cursor)
	if s.index+1 == len(r.segments) {
		return int(after), r.body.Len()
	}
	return int(after), int(r.body.Before(r.segments[s.index+1].cursor))
}

// leaf returns the block of a leaf, without its text.
func (r reading) leaf(e *element) *Block {
	b := &Block{ID: e.id, Stored: e.id, Type: e.Type, Attrs: e.Attrs, Tentative: e.isTentative()}
	for _, s := range e.segments {
		if s.isLive() {
			x := r.describe(s)
			b.Segments = append(b.Segments, x)
			b.Runs = append(append(b.Runs, Run{x.From, x.To, x}), r.overflow(s, x)...)
		}
	}
	return b
}

func (r reading) describe(s *segment) *Segment {
	x := r.outline(s)
	x.From, x.To = r.bounds(s)
	x.End = x.To
	if last := r.segments[r.endOfOverflow(s)-1]; last != s {
		_, x.End = r.bounds(last)
	}
	return &x
}

// outline describes a segment without its positions.
func (l *Layout) outline(s *segment) Segment {
	x := Segment{ID: s.own.id, Visible: s.index > 0 && !s.isHidden, Origin: s.own.origin.id, Next: l.Document, cursor: s.cursor}
	if s.index+1 < len(l.segments) {
		x.Next = l.segments[s.index+1].own.id
	}
	for _, p := range slices.Backward(l.segments[:s.index]) {
		if p.isLive() {
			x.Previous = p.own.id
			break
		}
	}
	return x
}

// overflow returns the text after a segment that a node of schema 4 put there: by a merge, or by typing where it knew of no
// deleted block.
func (r reading) overflow(s *segment, x *Segment) (runs []Run) {
	for _, next := range r.segments[s.index+1 : r.endOfOverflow(s)] {
		from, to := r.bounds(next)
		for at := from; at < to; at++ {
			cursor := r.body.Cursor(uint32(at + 1))
			sawDeletion := func(deletion op.ID) bool { return r.saw(op.ID(cursor[:len(op.ID{})]), deletion) }
			switch {
			case next.deletedBy != nil && !slices.ContainsFunc(next.deletedBy, sawDeletion):
			case len(runs) > 0 && runs[len(runs)-1].To == at:
				runs[len(runs)-1].To++
			default:
				runs = append(runs, Run{at, at + 1, x})
			}
		}
	}
	return runs
}

// ConcealedAfter returns the text that a marker at a point of a leaf would reveal, in ascending order. There is some only if the
// point is in a deleted segment, of which the leaf has just the overflow. The body must be that of WithText.
func (l *Layout) ConcealedAfter(body *crdt.Text, leaf *Block, point Run) (concealed []Run) {
	if point.From <= point.Segment.To {
		return nil
	}
	r, s := reading{Layout: l, body: body}, l.elements[point.Segment.ID].segment
	at, end := point.From, 0
	for _, next := range l.segments[s.index+1 : l.endOfOverflow(s)] {
		if end < at {
			_, end = r.bounds(next)
		}
	}
	for _, shown := range leaf.Runs {
		if shown.To <= at || shown.From >= end {
			continue
		}
		if at < shown.From {
			concealed = append(concealed, Run{From: at, To: shown.From})
		}
		at = shown.To
	}
	if at < end {
		concealed = append(concealed, Run{From: at, To: end})
	}
	return concealed
}

// isTentative reports whether it depends on texts whether a leaf is shown.
func (e *element) isTentative() bool {
	return !e.kept && (e.needsText || e.made.undone || e.made.first != nil)
}

// isUsed reports whether a leaf has text, or a user has chosen to keep it.
func (r reading) isUsed(e *element) bool { return e.kept || r.leaf(e).Length() > 0 }

// isInUse reports whether one of the leaves of a creation is used. Of an undone one, only those in new cells count.
func (r reading) isInUse(made *creation) bool {
	used, known := r.used[made]
	if !known {
		used = slices.ContainsFunc(made.leaves, func(e *element) bool { return (!made.undone || e.isInNewCell()) && r.isUsed(e) })
		r.used[made] = used
	}
	return used
}

func (e *element) isInNewCell() bool { return IsCell(e.owner.Type) && e.owner.id.Op() == e.id.Op() }

// showsLeaf reports whether a leaf is shown. Of equal concurrent creations, those in use are, or else the first.
func (r reading) showsLeaf(e *element) bool {
	switch {
	case !e.hasLiveSegment():
		return false
	case e.id == r.Document:
		return r.leaf(e).Length() > 0
	case !e.isTentative() || r.isUsed(e):
		return true
	case e.needsText:
		return false
	case e.made.undone:
		return e.isInNewCell() && r.isInUse(e.made)
	}
	return r.isInUse(e.made) || e.made == e.made.first && !slices.ContainsFunc(e.made.twins, r.isInUse)
}
