package spec

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"
)

// foldText specifies FugueMax (Weidner, Kleppmann: "The Art of the Fugue: Minimizing Interleaving in Collaborative Text
// Editing", 2023, §4). The characters form a tree that is read in order: left children, the character, right children.
// A character inserted between the origins left and right is a left child of right if right has the same left origin,
// and otherwise a right child of left. Left siblings ascend by key. Right siblings descend by the position of their
// right origin, then ascend by key. The key is (identity, device, incarnation, seq, operation, offset).
//
// Characters of invalidated operations stay in the tree, hidden, and the deletions of such operations do not count. An
// insertion waits until its origins are in the text. Ids are hashes, so an insertion can refer only to older
// characters.
func foldText(writes []write) (any, bool) {
	t := foldCharacters(writes)
	writes = effective(writes)
	if marked := t.marks(writes); len(marked) > 0 {
		return []any{t.text(), marked}, true
	}
	return t.text(), len(writes) > 0
}

// foldCharacters applies all insertions and the effective deletions.
func foldCharacters(writes []write) *tree {
	t := treeOf(writes)
	for _, w := range effective(writes) {
		for _, e := range w.mutation.edits {
			if !e.insert && e.at != nil {
				t.delete(*e.at, e.n)
			}
		}
	}
	return t
}

// treeOf applies all insertions, effective or not.
func treeOf(writes []write) *tree {
	t := &tree{chars: map[[32]byte][]*char{}, waiting: map[charID][]insertion{}}
	for _, w := range writes {
		for _, e := range w.mutation.edits {
			if e.insert && e.text != "" {
				t.insert(insertion{w.op, e})
			}
		}
	}
	return t
}

type insertion struct {
	op   *Op
	edit edit
}

type side uint8

const (
	left side = iota
	right
)

// char is kept small, since a book has millions.
type char struct {
	op          *Op
	left, right *char // its origins; the root is the start, and nil the end
	parent      *char
	children    []*char // the left ones, then the right ones
	offset      uint32
	rune        rune
	depth       int32
	side        side
	deleted     bool
}

func (c *char) id() charID { return charID{c.op.ID, uint64(c.offset)} }

type tree struct {
	root    char
	chars   map[[32]byte][]*char   // by operation and offset; nil at an offset that is not in the tree
	waiting map[charID][]insertion // by the missing character
}

// find returns a character, or nil if it is not in the tree.
func (t *tree) find(id charID) *char {
	chars := t.chars[id.op]
	if id.offset >= uint64(len(chars)) {
		return nil
	}
	return chars[id.offset]
}

// insert adds an insertion to the tree, and then those that waited for it. The first character has the edit's origins.
// Each further one has the previous character as its left origin, and the same right origin.
func (t *tree) insert(first insertion) {
	for queue := []insertion{first}; len(queue) > 0; queue = queue[1:] {
		o, e := queue[0].op, queue[0].edit
		l, r := &t.root, (*char)(nil)
		if e.left != nil {
			l = t.find(*e.left)
			if l == nil {
				t.waiting[*e.left] = append(t.waiting[*e.left], queue[0])
				continue
			}
		}
		if e.right != nil {
			r = t.find(*e.right)
			if r == nil {
				t.waiting[*e.right] = append(t.waiting[*e.right], queue[0])
				continue
			}
		}
		added := make([]char, utf8.RuneCountInString(e.text))
		byOffset := t.chars[o.ID]
		byOffset = append(byOffset, make([]*char, max(int(e.offset)+len(added)-len(byOffset), 0))...)
		t.chars[o.ID] = byOffset
		for i, ru := range []rune(e.text) {
			c := &added[i]
			*c = char{op: o, offset: uint32(e.offset) + uint32(i), rune: ru, left: l, right: r}
			t.place(c)
			byOffset[c.offset] = c
			queue = append(queue, t.waiting[c.id()]...)
			delete(t.waiting, c.id())
			l = c
		}
	}
}

func (t *tree) place(c *char) {
	c.parent, c.side = c.left, right
	if c.right != nil && c.right.left == c.left {
		c.parent, c.side = c.right, left
	}
	c.depth = c.parent.depth + 1
	siblings := &c.parent.children
	at, _ := slices.BinarySearchFunc(*siblings, c, compareSiblings)
	*siblings = slices.Insert(*siblings, at, c)
}

func compareSiblings(a, b *char) int {
	if a.side != b.side {
		return cmp.Compare(a.side, b.side)
	}
	if a.side == right && a.right != b.right {
		if a.right == nil || b.right != nil && before(b.right, a.right) {
			return -1
		}
		return 1
	}
	return cmp.Or(bytes.Compare(a.op.Identity[:], b.op.Identity[:]), bytes.Compare(a.op.Device[:], b.op.Device[:]),
		cmp.Compare(a.op.Incarnation, b.op.Incarnation), cmp.Compare(a.op.Seq, b.op.Seq), bytes.Compare(a.op.ID[:], b.op.ID[:]),
		cmp.Compare(a.offset, b.offset))
}

// before reports whether a precedes b, by finding where their paths from the root diverge.
func before(a, b *char) bool {
	x, y, below := a, b, (*char)(nil)
	for x.depth > y.depth {
		x, below = x.parent, x
	}
	for y.depth > x.depth {
		y, below = y.parent, y
	}
	if x == y { // one is in the other's subtree
		return (below.side == left) == (y == b)
	}
	for x.parent != y.parent {
		x, y = x.parent, y.parent
	}
	siblings := x.parent.children
	return slices.Index(siblings, x) < slices.Index(siblings, y)
}

func (t *tree) delete(at charID, n uint64) {
	for n = min(n, uint64(len(t.chars[at.op]))); n > 0; n-- {
		c := t.find(at)
		if c != nil {
			c.deleted = true
		}
		at.offset++
	}
}

// text returns the visible text.
func (t *tree) text() string {
	var b strings.Builder
	t.each(func(c *char) {
		if !c.deleted && !c.op.Void {
			b.WriteRune(c.rune)
		}
	})
	return b.String()
}

// each walks the tree in order. It uses an explicit stack, since a tree can be as deep as the text is long.
func (t *tree) each(f func(*char)) {
	type visit struct {
		c     *char
		again bool // its left children have been visited
	}
	stack := []visit{{&t.root, false}}
	push := func(parent *char, s side) {
		for _, c := range slices.Backward(parent.children) {
			if c.side == s {
				stack = append(stack, visit{c, false})
			}
		}
	}
	for len(stack) > 0 {
		v := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		if !v.again {
			stack = append(stack, visit{v.c, true})
			push(v.c, left)
			continue
		}
		if v.c != &t.root {
			f(v.c)
		}
		push(v.c, right)
	}
}
