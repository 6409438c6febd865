package document

import (
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// maxEditedLeaves is the number of edited leaves up to which each finds its own marks. More share one pass over all marks.
const maxEditedLeaves = 8

// LiveTree keeps the tree of a line while users type. An edit of text or marks makes it read only the leaves that the edit has
// touched. After any other change it reads all, and those that are as before keep their Revision and what was derived from them.
type LiveTree struct {
	layout *Layout // nil if it is out of date
	tree   *Tree   // nil before the first Read

	// While current is set, the tree is that of the layout, except for the edited leaves and the positions of the others.
	current   bool
	formatted bool // the leaves have their marks and their characters' names
	wanted    bool // a caller has asked for that since all leaves were read
	edited    []*Block

	released   uint32       // of the body, when the layout was made
	unanchored crdt.MarkSet // the marks that wait for a character
	revisions  uint64
}

// Layout returns the line's layout. It calls describe only if that must be made again.
func (t *LiveTree) Layout(source Source, describe func() Line) *Layout {
	if t.layout != nil && t.layout.released(source) != t.released {
		t.Invalidate()
	}
	if t.layout == nil {
		t.layout = NewLayout(source, describe())
		t.released = t.layout.released(source)
	}
	return t.layout
}

// Invalidate says that the layout is out of date.
func (t *LiveTree) Invalidate() {
	t.layout = nil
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
		t.Invalidate()
		return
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
	indexOf := func(rank uint32) int {
		return sort.Search(len(segments)-1, func(i int) bool { return body.Rank(segments[i+1].cursor) > rank })
	}
	from := indexOf(first)
	for from > 0 && !segments[from].isLive() { // its text may overflow into the live one before it
		from--
	}
	for _, s := range segments[from:max(from, indexOf(last)+1)] {
		if !t.current || !s.isLive() {
			continue
		}
		leaf := t.tree.byID[s.leaf.id]
		if leaf == nil || s.leaf.isTentative() || leaf.ID == t.layout.Document { // its text may decide what is shown
			t.current = false
		} else if !leaf.edited {
			leaf.edited = true
			t.edited = append(t.edited, leaf)
		}
	}
}

// Read returns the tree, which is valid until the next call and must not be changed. Unless formatted is set, its leaves may
// lack their marks and the names of their characters.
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
	case len(t.edited) > 0:
		l.WithText(source, func(body *crdt.Text) { t.readEdited(source, body) })
	}
	t.current = true
	t.edited = nil
	return t.tree
}

func (t *LiveTree) readAll(source Source, body *crdt.Text) {
	before := t.tree
	t.tree = t.layout.tree(source, body)
	f := newFormatter(source, t.layout.Document, body)
	t.unanchored = nil
	if t.formatted {
		f.use(body.Marks())
		t.unanchored = body.Unanchored(body.AllMarks())
	}
	for _, leaf := range t.tree.Leaves {
		t.fill(f, leaf)
	}
	t.tree.Root.Walk(func(b *Block) {
		if before != nil && b.isLeafLike(before.byID[b.ID]) {
			b.derived = before.byID[b.ID].derived
		} else {
			t.revise(b)
		}
	})
}

func (t *LiveTree) readEdited(source Source, body *crdt.Text) {
	r := reading{Layout: t.layout, body: body}
	for _, leaf := range t.tree.Leaves {
		if !leaf.edited {
			r.shift(leaf)
		}
	}
	f := newFormatter(source, t.layout.Document, body)
	separately := len(t.edited) <= maxEditedLeaves
	if t.formatted && !separately {
		f.use(body.Marks())
	}
	for _, leaf := range t.edited {
		e := t.layout.elements[leaf.ID]
		now := r.leaf(e)
		leaf.Runs = now.Runs
		leaf.Segments = now.Segments
		leaf.edited = false
		if t.formatted && separately {
			if leaf.marks == nil {
				marks := r.marksOver(e)
				leaf.marks = &marks
			}
			f.use(body.MarksOf(*leaf.marks))
		}
		t.fill(f, leaf)
		for b := leaf; b != nil; b = b.Parent {
			t.revise(b)
		}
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

// shift moves the positions of a leaf whose text is unchanged.
func (r reading) shift(leaf *Block) {
	for _, x := range leaf.Segments {
		from, _ := r.body.Position(x.cursor)
		by := int(from) - x.From
		x.From += by
		x.To += by
		x.End += by
		for i := range leaf.Runs {
			if leaf.Runs[i].Segment == x {
				leaf.Runs[i].From += by
				leaf.Runs[i].To += by
			}
		}
	}
}

// marksOver returns the marks that may cover text of a leaf, whatever is typed into it.
func (r reading) marksOver(e *element) crdt.MarkSet {
	byIndex := func(a, b *segment) int { return a.index - b.index }
	first, end := slices.MinFunc(e.segments, byIndex), r.endOfOverflow(slices.MaxFunc(e.segments, byIndex))
	from, to := uint32(0), ^uint32(0)
	if first.index > 0 {
		from = r.body.Rank(first.cursor)
	}
	if end < len(r.segments) {
		to = r.body.Rank(r.segments[end].cursor)
	}
	return r.body.MarksOver(from, to)
}
