package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The functions of this file draft changes of wrappers. They keep each block's Parent up to date in the request's own tree,
// but not its Children.

// maxRepairs is the most pieces that one request makes containers of their own.
const maxRepairs = 20

// repair records what concurrent changes have left open, as the user sees it. Otherwise the request could change that too:
// deleting a block between two pieces of a list would join them.
func (e *blockEdit) repair() {
	if !e.records {
		return
	}
	keep := document.Change{Action: document.Keep, To: e.document}
	pieces := 0
	e.tree.Root.Walk(func(b *document.Block) {
		if b.Tentative && e.reliesOn(b.ID.Op()) {
			keep.Blocks = append(keep.Blocks, b.ID)
		}
		switch isPiece := !b.Placeholder && b.ID != b.Stored; {
		case pieces == maxRepairs:
			if isPiece {
				b.ID = b.Stored
			}
		case isPiece:
			pieces++
			b.ID = document.CreateBlock(&e.draft.Draft, b.Type, b.Attrs, b.Parent.Stored, "")
			b.Stored = b.ID
			b.StoredParent = b.Parent.Stored
		case b.Misplaced:
			e.nest(b.Parent, b)
		}
	})
	if len(keep.Blocks) > 0 {
		e.record(keep)
	}
}

// reliesOn reports whether the request names a block that an operation created, or one of those has text. Otherwise they are
// shown only as the first of equal insertions. Another user may see another as the first, and keeping both would repeat it.
func (e *blockEdit) reliesOn(creation op.ID) bool {
	return e.block.ID.Op() == creation || e.hasTextOf(creation)
}

// hasTextOf reports whether one of the leaves that an operation created has text.
func (e *blockEdit) hasTextOf(creation op.ID) bool {
	return slices.ContainsFunc(e.tree.Leaves, func(leaf *document.Block) bool { return leaf.ID.Op() == creation && leaf.Length() > 0 })
}

// newWrapper creates a quote, a list or an item.
func (e *blockEdit) newWrapper(n document.Node, parent *document.Block) *document.Block {
	id := document.CreateBlock(&e.draft.Draft, n.Type, n.Attrs, parent.Stored, "")
	return &document.Block{ID: id, Stored: id, Type: n.Type, Attrs: n.Attrs, Parent: parent, StoredParent: parent.Stored}
}

// nest gives blocks a parent.
func (e *blockEdit) nest(parent *document.Block, blocks ...*document.Block) {
	last := len(e.changes) - 1
	if last < 0 || e.changes[last].Action != document.Nest || e.changes[last].To != parent.Stored {
		e.record(document.Change{Action: document.Nest, To: parent.Stored})
		last++
	}
	c := &e.changes[last]
	for _, b := range blocks {
		c.Blocks = append(c.Blocks, b.Stored)
		c.Seen = append(c.Seen, b.StoredParent)
		b.Parent = parent
		b.StoredParent = parent.Stored
	}
}

// entriesIn returns the leaves and tables of the root or a cell.
func entriesIn(flow *document.Block) (entries []*document.Block) {
	for _, child := range flow.Children {
		entries = append(entries, child.Entries()...)
	}
	return entries
}

// wrappersOf returns those around a block in its flow, from the outside in.
func wrappersOf(b *document.Block) (path []*document.Block) {
	for b = b.Parent; document.IsWrapper(b.Type); b = b.Parent {
		path = append(path, b)
	}
	slices.Reverse(path)
	return path
}

// regroup lets a function change the wrappers in the flow of the request's block. It then cuts in two the wrappers that are
// interrupted, and checks the nesting.
func (e *blockEdit) regroup(change func()) error {
	flow := e.block.Parent.Flow()
	entries := entriesIn(flow)
	e.repair()
	change()
	opened, deepest := map[*document.Block]bool{}, 0
	var open []*document.Block
	for i, entry := range entries {
		path := wrappersOf(entry)
		reopened := slices.DeleteFunc(slices.Clone(path), func(w *document.Block) bool { return !opened[w] || slices.Contains(open, w) })
		if len(reopened) > 0 {
			e.cut(reopened, entries[i:])
		}
		open = wrappersOf(entry)
		for _, w := range open {
			opened[w] = true
		}
		deepest = max(deepest, flow.Depth+1+len(open)+entry.Height())
	}
	if len(e.draft.Mutations) > op.MaxMutations {
		return errTooMany()
	}
	return checkNesting(e.space, deepest)
}

// cut replaces some wrappers, each inside the one before, with new ones around some entries.
func (e *blockEdit) cut(wrappers, entries []*document.Block) {
	replaced, parent := map[*document.Block]*document.Block{}, wrappers[0].Parent
	for _, w := range wrappers {
		parent = e.newWrapper(document.Node{Type: w.Type, Attrs: w.Attrs}, parent)
		replaced[w] = parent
	}
	for _, b := range entries {
		for replaced[b.Parent] == nil && document.IsWrapper(b.Parent.Type) {
			b = b.Parent
		}
		if replaced[b.Parent] != nil {
			e.nest(replaced[b.Parent], b)
		}
	}
}
