package document

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// maxEditedLeaves is the number of edited leaves up to which each finds its own marks. More share one pass over all marks.
const maxEditedLeaves = 8

// LiveTree keeps the tree of a line while users type. An edit of text or marks makes it read only the leaves that the edit has
// touched. A change of structure extends the layout. New leaves at the top level are then inserted into the tree; after any other
// change the leaves move to a new tree unread. Only if the layout must be made again does it read all, and those that are as before
// keep their Revision and what was derived from them.
type LiveTree struct {
	layout  *Layout         // nil if it is out of date
	tree    *Tree           // nil before the first Read
	pending []*op.Operation // that the layout has yet to take in

	// While current is set, the tree is that of the layout, except for what the last five of these fields say.
	current   bool
	formatted bool // the leaves have their marks and their characters' names
	wanted    bool // a caller has asked for that since all leaves were read
	edited    []*Block
	touched   map[*segment]bool // by edits
	added     []*segment        // by operations that only create blocks
	reshaped  bool              // the tree may differ in other blocks, or in their order
	shifted   bool              // the positions of the leaves are out of date

	released   uint32       // of the body, when the layout was made
	unanchored crdt.MarkSet // the marks that wait for a character
	revisions  uint64
}

// Layout returns the line's layout. It calls describe only if that must be made again.
func (t *LiveTree) Layout(source Source, describe func() Line) *Layout {
	if t.layout != nil && t.layout.released(source) != t.released {
		t.Invalidate()
	}
	if len(t.pending) > 0 {
		t.extendLayout(source)
	}
	if t.layout == nil {
		t.layout = NewLayout(source, describe())
		t.released = t.layout.released(source)
	}
	return t.layout
}

// extendLayout applies the pending operations, and notes how the tree must follow.
func (t *LiveTree) extendLayout(source Source) {
	t.reshaped = t.reshaped || !t.layout.onlyAddSegments(t.pending)
	if !t.layout.extend(source, t.pending) {
		t.Invalidate()
		return
	}
	for i := 0; t.current && i < len(t.pending); i++ {
		t.added = append(t.added, t.layout.markers[t.pending[i].ID]...)
	}
	t.pending = nil
}

// Invalidate says that the layout is out of date.
func (t *LiveTree) Invalidate() {
	t.layout = nil
	t.pending = nil
	t.current = false
}

// Awaits reports whether the layout has looked for a block of an operation in vain.
func (t *LiveTree) Awaits(id op.ID) bool { return t.layout != nil && t.layout.missing[id] }

// Hide takes an operation that has just arrived out of the line. It must precede Follow.
func (t *LiveTree) Hide(id op.ID) {
	switch {
	case t.Awaits(id):
		t.Invalidate()
	case t.layout != nil && !t.layout.History.hidden[id]:
		t.layout.History.hidden[id] = true
		t.layout.Hidden = append(t.layout.Hidden, id)
	}
}

// Follow notes an operation that the graph has applied since the layout was made. The caller must handle those that change
// which operations count.
func (t *LiveTree) Follow(source Source, o *op.Operation) {
	l := t.layout
	if l == nil {
		return
	}
	counts := l.counts(o.ID)
	if counts && !l.survives(o) {
		if l.later == nil || len(t.pending) == maxSteps {
			t.Invalidate()
			return
		}
		t.pending = append(t.pending, o)
	}
	for i := 0; t.current && i < len(o.Mutations); i++ {
		m := &o.Mutations[i]
		switch {
		case m.Element != l.Document:
		case m.Code == op.SetAdd && !isChange(m.Value): // a long value, for which any mark may have waited
			t.current = false
		case m.Prop != Body || !counts:
		case l.Schema < ChangesSchema:
			t.current = false
		default:
			source(l.Document).WithText(l.Document, Body, nil, func(body *crdt.Text) { t.touch(body, o.ID, m) })
		}
	}
}

// touch notes the leaves that a mutation of the body has edited.
func (t *LiveTree) touch(body *crdt.Text, by op.ID, m *op.Mutation) {
	t.shifted = true
	for i := range m.Edits {
		if m.Code == op.Text {
			body.Touched(by, &m.Edits[i], func(first, last uint32) { t.touchRanks(body, first, last) })
		} else if m.Code == op.TextMark && t.formatted {
			first, last, anchored := body.Covered(&m.Edits[i])
			t.current = t.current && anchored
			t.touchRanks(body, first, last)
			for _, leaf := range t.edited {
				leaf.marks = nil
			}
		}
	}
}

// touchRanks notes the leaves that have the characters from one rank to another.
func (t *LiveTree) touchRanks(body *crdt.Text, first, last uint32) {
	segments := t.layout.segments
	from := t.layout.segmentAt(body, first)
	for from > 0 && !segments[from].isLive() { // its text may overflow into the live one before it
		from--
	}
	for _, s := range segments[from:max(from, t.layout.segmentAt(body, last)+1)] {
		put(&t.touched, s, true)
		if !s.isLive() {
			continue
		}
		leaf := t.tree.byID[s.leaf.id]
		if leaf == nil || s.leaf.isTentative() || leaf.ID == t.layout.Document { // its text may decide what is shown
			t.reshaped = true
		} else {
			t.noteEdited(leaf)
		}
	}
}

func (t *LiveTree) noteEdited(leaf *Block) {
	if !leaf.edited {
		leaf.edited = true
		t.edited = append(t.edited, leaf)
	}
}

// Read returns the tree, which is valid until the next call and must not be changed. It is another Tree whenever blocks
// have come, gone or moved. Unless formatted is set, its leaves may lack their marks and the names of their characters. Their
// positions in the body may be outdated until Locate is called.
func (t *LiveTree) Read(source Source, describe func() Line, formatted bool) *Tree {
	l := t.Layout(source, describe)
	if formatted && !t.formatted {
		t.formatted = true
		t.current = false
		t.tree = nil
	}
	source(l.Document).WithText(l.Document, Body, nil, func(body *crdt.Text) {
		t.current = t.current && len(body.Unanchored(t.unanchored)) == len(t.unanchored)
	})
	if !t.current {
		t.formatted = formatted || t.wanted // a list of documents need not pay for one that was open earlier
		t.wanted = false
	}
	t.wanted = t.wanted || formatted
	switch {
	case !t.current:
		l.WithText(source, func(body *crdt.Text) { t.readAll(source, body) })
	case t.reshaped || !t.canInsertAdded():
		l.WithText(source, func(body *crdt.Text) { t.rearrange(source, body) })
	case len(t.edited)+len(t.added) > 0:
		t.insertAdded()
		l.WithText(source, func(body *crdt.Text) { t.readEdited(source, body) })
	}
	t.current = true
	t.edited = nil
	t.touched = nil
	t.added = nil
	t.reshaped = false
	return t.tree
}

// WithCopy is Layout.WithTree for the line. It copies the kept blocks instead of reading the body again.
func (t *LiveTree) WithCopy(source Source, describe func() Line, use func(*Tree, *crdt.Text)) {
	tree := t.Read(source, describe, true)
	t.layout.WithText(source, func(body *crdt.Text) {
		t.Locate(body)
		use(tree.clone(), body)
	})
}

func (t *LiveTree) readAll(source Source, body *crdt.Text) {
	before := t.tree
	t.tree = t.layout.tree(source, body)
	f := newFormatter(source, t.layout.Document, body)
	t.unanchored = nil
	t.shifted = false
	if t.formatted {
		f.use(body.Marks())
		t.unanchored = body.Unanchored(body.AllMarks())
	}
	for _, leaf := range t.tree.Leaves {
		t.fill(f, leaf)
	}
	t.inherit(before)
}

// inherit gives each new block a Revision. A leaf that is as in an earlier tree, which may be nil, keeps what it had there.
func (t *LiveTree) inherit(before *Tree) {
	t.tree.Root.Walk(func(b *Block) {
		switch {
		case b.Revision() != 0:
		case before != nil && b.isLeafLike(before.byID[b.ID]):
			b.derived = before.byID[b.ID].derived
		default:
			t.revise(b)
		}
	})
}

// rearrange makes a new tree, with those leaves of the old one that are unchanged.
func (t *LiveTree) rearrange(source Source, body *crdt.Text) {
	before, r := t.tree, reading{t.layout, body, map[*creation]bool{}}
	var changed []*Block
	t.tree = arrange(r, func(e *element) *Block {
		leaf := before.byID[e.id]
		if leaf == nil || !t.isUnchanged(leaf, e) {
			leaf = r.leaf(e)
			changed = append(changed, leaf)
		}
		return leaf
	})
	t.fillSome(source, r, changed)
	t.inherit(before)
}

// isUnchanged reports whether a leaf is still that of an element, apart from its place. It does not compare text that may
// overflow from deleted segments.
func (t *LiveTree) isUnchanged(leaf *Block, e *element) bool {
	if leaf.edited || leaf.Tentative != e.isTentative() || !leaf.hasNode(e.Type, e.Attrs) {
		return false
	}
	rest := leaf.Segments
	for _, s := range e.segments {
		if !s.isLive() {
			continue
		}
		precedesDeleted := t.layout.endOfOverflow(s) > s.index+1
		if len(rest) == 0 || t.touched[s] || precedesDeleted {
			return false
		}
		x := t.layout.outline(s)
		x.From, x.To, x.End = rest[0].From, rest[0].To, rest[0].To
		if x != *rest[0] {
			return false
		}
		rest = rest[1:]
	}
	return len(rest) == 0
}

func (t *LiveTree) readEdited(source Source, body *crdt.Text) {
	r := reading{Layout: t.layout, body: body}
	for _, leaf := range t.edited {
		now := r.leaf(t.layout.elements[leaf.ID])
		leaf.Runs = now.Runs
		leaf.Segments = now.Segments
		leaf.edited = false
		for b := leaf; b != nil; b = b.Parent {
			t.revise(b)
		}
	}
	t.fillSome(source, r, t.edited)
}

// fillSome reads the texts and the marks of some leaves.
func (t *LiveTree) fillSome(source Source, r reading, leaves []*Block) {
	f := newFormatter(source, r.Document, r.body)
	separately := len(leaves) <= maxEditedLeaves
	if t.formatted && !separately {
		f.use(r.body.Marks())
	}
	for _, leaf := range leaves {
		if t.formatted && separately {
			if leaf.marks == nil {
				marks := r.marksOver(r.elements[leaf.ID])
				leaf.marks = &marks
			}
			f.use(r.body.MarksOf(*leaf.marks))
		}
		t.fill(f, leaf)
	}
}

func (t *LiveTree) fill(f *formatter, leaf *Block) {
	f.fill(leaf)
	if t.formatted {
		leaf.names = CharactersOf(f.body, leaf)
	}
}

// revise gives a block a new Revision, and drops what was derived from it.
func (t *LiveTree) revise(b *Block) {
	t.revisions++
	b.derived = derived{revision: t.revisions}
}

// Locate brings the positions in the tree of the last Read up to date. body is that of Layout.WithText.
func (t *LiveTree) Locate(body *crdt.Text) {
	if !t.shifted {
		return
	}
	var previous *Segment
	for _, leaf := range t.tree.Leaves {
		for _, x := range leaf.Segments {
			leaf.shift(x, startOf(body, x, previous)-x.From)
			previous = x
		}
	}
	t.shifted = false
}

// startOf returns where a segment's text begins. It need not ask the body if that follows another segment, which may be nil.
func startOf(body *crdt.Text, x, located *Segment) int {
	if located != nil && located.Next == x.ID && x.Visible {
		return located.To + 1
	}
	from, _ := body.Position(x.cursor)
	return int(from)
}

// shift moves a segment of a leaf, and its runs.
func (b *Block) shift(x *Segment, by int) {
	x.From += by
	x.To += by
	x.End += by
	for i := range b.Runs {
		if b.Runs[i].Segment == x {
			b.Runs[i].From += by
			b.Runs[i].To += by
		}
	}
}

// marksOver returns the marks that may cover text of a leaf, whatever is typed into it.
func (r reading) marksOver(e *element) crdt.MarkSet {
	first, end := slices.MinFunc(e.segments, compareSegments), r.endOfOverflow(slices.MaxFunc(e.segments, compareSegments))
	from, to := uint32(0), ^uint32(0)
	if first.index > 0 {
		from = r.body.Rank(first.cursor)
	}
	if end < len(r.segments) {
		to = r.body.Rank(r.segments[end].cursor)
	}
	return r.body.MarksOver(from, to)
}
