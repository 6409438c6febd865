package document

import (
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Block is a block of a document that was read.
type Block struct {
	ID       op.Element
	Type     string
	Attrs    Attrs
	Parent   *Block
	Children []*Block // none for a leaf
	Depth    int      // the number of containers around it
	Text     string
	Runs     []Run      // where a leaf's text is in the body; at least one, except in a placeholder
	Segments []*Segment // of a leaf

	Placeholder bool         // it is a cell that its row lacks, or the paragraph in that
	Column      op.Element   // of a cell
	Columns     []op.Element // of a table that is shown as a rectangle
	Tentative   bool         // it is a leaf that may vanish when a text changes
	// Stored is the id under which changes know it. That differs from ID for a piece: a later part of a wrapper that
	// concurrent changes have interrupted. StoredParent is its parent in the layout, and Misplaced says that it is shown under
	// another.
	Stored, StoredParent op.Element
	Misplaced            bool

	spans []span

	// Only the blocks of a LiveTree have these.
	names   []byte        // CharactersOf a leaf
	edited  bool          // it is in LiveTree.edited
	marks   *crdt.MarkSet // that can cover a leaf; nil until it is edited
	derived derived
}

// Run is a range of the body.
type Run struct {
	From, To int
	Segment  *Segment // to which it belongs
}

// Segment is a marker and the text up to the next one. The text before the first marker is one with the document's id.
type Segment struct {
	ID       op.Element
	From, To int        // its text in the body
	End      int        // of the deleted segments that follow it
	Visible  bool       // a node of schema 4 shows its marker, which is just before From
	Origin   op.Element // the container in which it was created
	Previous op.Element // the segment before it in the body, not counting deleted ones
	Next     op.Element // the segment after it, or the document

	cursor crdt.Cursor // of its marker; zero in schema 4
}

// Tree is a document that was read. Whatever was written to the graph, it is valid in TipTap's schema, and has no
// character of the body twice:
//   - A leaf whose containers are missing or not allowed around it is at the top level.
//   - A marker that names no leaf, or repeats an earlier one, is the character U+FFFD.
//   - Text before the first marker is a paragraph with the id of the document. So is an empty document.
//   - Text in a leaf that holds none, such as an image, is shown as a paragraph after it.
type Tree struct {
	Root   *Block
	Leaves []*Block // in reading order; in schema 4, in the order of the body

	byID map[op.Element]*Block
}

// newTree returns an empty tree with room for some blocks.
func newTree(document op.Element, blocks int) *Tree {
	return &Tree{Root: &Block{ID: document, Stored: document, Type: Doc, Depth: -1}, byID: make(map[op.Element]*Block, blocks)}
}

// attach appends a block to a container.
func (t *Tree) attach(parent, b *Block) *Block {
	b.Parent = parent
	b.Depth = parent.Depth + 1
	parent.Children = append(parent.Children, b)
	t.byID[b.ID] = b
	return b
}

// clone returns a tree with copies of the blocks. These share their attributes, runs and segments with the originals.
func (t *Tree) clone() *Tree {
	blocks := make([]Block, 0, len(t.byID)+1)
	copyOf := func(b *Block) *Block {
		blocks = append(blocks, *b)
		c := &blocks[len(blocks)-1]
		c.Children = slices.Grow([]*Block(nil), len(b.Children))
		return c
	}
	c := &Tree{Root: copyOf(t.Root), Leaves: make([]*Block, len(t.Leaves)), byID: make(map[op.Element]*Block, len(t.byID))}
	var copyChildren func(from, to *Block)
	copyChildren = func(from, to *Block) {
		for _, child := range from.Children {
			copyChildren(child, c.attach(to, copyOf(child)))
		}
	}
	copyChildren(t.Root, c.Root)
	for i, leaf := range t.Leaves {
		c.Leaves[i] = c.byID[leaf.ID]
	}
	return c
}

// Find returns a block that is in the document, or nil. The ids of a placeholder go on naming what has replaced it.
func (t *Tree) Find(id op.Element) *Block {
	found := t.byID[id]
	if found != nil || id.Index() != derivedIndex {
		return found
	}
	t.Root.Walk(func(b *Block) {
		if !IsCell(b.Type) {
			return
		}
		cell, paragraph := placeholderIDs(b.Parent.ID, b.Column)
		if id == cell {
			found = b
		} else if id == paragraph {
			found = b.Leaves()[0]
		}
	})
	return found
}

// derivedIndex ends the ids of blocks that have no vertex. No block's vertex has it, since two mutations follow that.
const derivedIndex = op.MaxMutations - 1

func derivedID(a, b op.Element) op.Element {
	return op.ElementOf(sha256.Sum256(append(a[:], b[:]...)), derivedIndex)
}

func placeholderIDs(row, column op.Element) (cell, paragraph op.Element) {
	cell = derivedID(row, column)
	return cell, derivedID(cell, column)
}

// Node returns a block and its content as ProseMirror JSON.
func (b *Block) Node() Node {
	n := Node{Type: b.Type, Attrs: b.Attrs}
	if HoldsText(b.Type) {
		n.Content = inline(b.Type, b.spans)
	}
	if b.Type == TableRow && b.Text != "" {
		n.Content = []Node{{Type: TableCell, Attrs: decodeAttrs(TableCell, nil), Content: []Node{b.strayText()}}}
	}
	for _, child := range b.Children {
		n.Content = append(n.Content, child.Node())
		if child.hasStrayText() {
			n.Content = append(n.Content, child.strayText())
		}
	}
	n.Content = filled(b.Type, n.Content)
	return n
}

func (b *Block) hasStrayText() bool { return b.Text != "" && !HoldsText(b.Type) && b.Type != TableRow }

// strayText returns the paragraph for text that a concurrent edit left in a leaf that holds none.
func (b *Block) strayText() Node { return Node{Type: Paragraph, Content: inline(Paragraph, b.spans)} }

// Walk calls visit for each descendant of a block, in reading order.
func (b *Block) Walk(visit func(*Block)) {
	for _, child := range b.Children {
		visit(child)
		child.Walk(visit)
	}
}

// Leaves returns the leaves in a block in reading order, or the block itself if it is one.
func (b *Block) Leaves() (leaves []*Block) {
	if len(b.Children) == 0 {
		return []*Block{b}
	}
	for _, child := range b.Children {
		leaves = append(leaves, child.Leaves()...)
	}
	return leaves
}

// Entries returns the outermost blocks in a block, or the block itself, that are no wrappers.
func (b *Block) Entries() (entries []*Block) {
	if !IsWrapper(b.Type) {
		return []*Block{b}
	}
	for _, child := range b.Children {
		entries = append(entries, child.Entries()...)
	}
	return entries
}

// Within reports whether a block is another, or inside it.
func (b *Block) Within(other *Block) bool {
	for b != nil && b != other {
		b = b.Parent
	}
	return b != nil
}

// Flow returns the innermost cell that a block is or is in, or else the root.
func (b *Block) Flow() *Block {
	for b.Parent != nil && !IsCell(b.Type) {
		b = b.Parent
	}
	return b
}

// Height returns the number of containers on the longest path from a block to a leaf, including the block.
func (b *Block) Height() (most int) {
	for _, child := range b.Children {
		most = max(most, child.Height()+1)
	}
	return most
}

// Length returns the number of characters in a leaf's text.
func (b *Block) Length() (n int) {
	for _, r := range b.Runs {
		n += r.To - r.From
	}
	return n
}

// Point returns a position in a leaf's text as an empty run. Between two runs, it is at the end of the first.
func (b *Block) Point(at int) Run {
	for _, r := range b.Runs {
		if at <= r.To-r.From {
			return Run{r.From + at, r.From + at, r.Segment}
		}
		at -= r.To - r.From
	}
	return Run{}
}

// Range returns the runs of a range of a leaf's text, without empty ones.
func (b *Block) Range(at, length int) (runs []Run) {
	for _, r := range b.Runs {
		from, to := max(r.From, r.From+at), min(r.To, r.From+at+length)
		if from < to {
			runs = append(runs, Run{from, to, r.Segment})
		}
		at -= r.To - r.From
	}
	return runs
}
