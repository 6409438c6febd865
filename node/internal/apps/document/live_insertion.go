package document

import "slices"

// Most changes of structure split a paragraph at the top level, or add one beside it. That changes no container, so a LiveTree
// inserts the new leaves without arranging the others.

// canInsertAdded reports whether each added segment is a plain leaf that follows another at the top level.
func (t *LiveTree) canInsertAdded() bool {
	return !slices.ContainsFunc(t.added, func(s *segment) bool { return !t.layout.isPlainLeaf(s) || t.topLeafBefore(s.own) == nil })
}

// isPlainLeaf reports whether a segment is a whole leaf that is shown whatever its text, and has never been in a container.
func (l *Layout) isPlainLeaf(s *segment) bool {
	e := s.own
	isWhole := s.leaf == e && len(e.segments) == 1 && s.isLive()
	isAtTop := e.origin == l.root && e.parent == l.root && e.owner == l.root
	return isWhole && isAtTop && !e.isTentative()
}

// topLeafBefore returns the block of the last shown entry before one of the root, or nil unless that is a leaf at the top level.
// The text before the first marker does not count, since it may only fill an empty document.
func (t *LiveTree) topLeafBefore(entry *element) *Block {
	for e := entry.prev; e != nil && e.id != t.layout.Document; e = e.prev {
		b := t.tree.byID[e.id]
		switch {
		case b == nil:
		case b.Parent == t.tree.Root && len(b.Children) == 0:
			return b
		default:
			return nil
		}
	}
	return nil
}

// insertAdded gives each added segment a leaf. It notes as edited those leaves, and the ones that name them as Segment.Previous.
func (t *LiveTree) insertAdded() {
	if len(t.added) == 0 {
		return
	}
	tree := *t.tree
	t.tree = &tree
	root := tree.Root
	for _, s := range t.added {
		e, before := s.own, t.topLeafBefore(s.own)
		leaf := &Block{ID: e.id, Stored: e.id, Type: e.Type, Attrs: e.Attrs, Parent: root, StoredParent: root.ID}
		root.Children = slices.Insert(root.Children, slices.Index(root.Children, before)+1, leaf)
		tree.Leaves = slices.Insert(tree.Leaves, slices.Index(tree.Leaves, before)+1, leaf)
		tree.byID[leaf.ID] = leaf
		t.noteEdited(leaf)
		if next := t.leafAfter(s); next != nil {
			t.noteEdited(next)
		}
	}
}

// leafAfter returns the leaf that has the next live segment in the body, or nil.
func (t *LiveTree) leafAfter(s *segment) *Block {
	next := t.layout.endOfOverflow(s)
	if next == len(t.layout.segments) {
		return nil
	}
	return t.tree.byID[t.layout.segments[next].leaf.id]
}
