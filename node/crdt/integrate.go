package crdt

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// insert integrates an insertion, and then those that waited for its characters.
func (t *Text) insert(at pending, e *op.TextEdit) {
	ready := append(make([]insertion, 0, 2), at.insertion(e))
	for len(ready) > 0 {
		p := ready[len(ready)-1]
		ready = ready[:len(ready)-1]
		if p.n == 0 || !t.anchor(&p) {
			continue
		}
		o := t.op(p.op)
		base := t.join(o, &p)
		for k := uint32(0); k < p.n && !t.waits.idle(); k++ {
			last := &o.waiter
			if p.offset+k > 0 {
				last = t.waits.list(&o.op.ID, p.offset+k)
			}
			ready = t.waits.come(ready, last, base+char(k))
		}
	}
}

// anchor tells whether the origins of an insertion are here, else lets it wait.
func (t *Text) anchor(p *insertion) bool {
	if p.left != missing && p.right != missing {
		return true
	}
	e := t.edit(p.pending)
	left, right := t.resolve(&p.left, &e.Left), t.resolve(&p.right, &e.Right)
	switch missing {
	case p.left:
		t.waits.wait(p, &e.Left, left)
	case p.right:
		t.waits.wait(p, &e.Right, right)
	default:
		return true
	}
	return false
}

// resolve sets an origin if its character is here, and gives its operation if that is.
func (t *Text) resolve(origin *char, a *op.Anchor) (o *textOp) {
	if a.Nil {
		*origin = 0
	} else if i, ok := t.find(&a.Op); ok {
		o = t.op(i)
		*origin = cmp.Or(o.char(a.Offset), missing)
	}
	return o
}

// join integrates an insertion whose origins are here, and gives its first char.
func (t *Text) join(o *textOp, p *insertion) char {
	base := t.chars() + 1
	if q := (piece{p.offset, p.n, base}); o.first.n == 0 {
		o.first = q
	} else {
		if o.more == nil {
			o.more = new([]piece)
		}
		at, _ := slices.BinarySearchFunc(*o.more, q.offset, func(p piece, offset uint32) int { return int(p.offset) - int(offset) })
		*o.more = slices.Insert(*o.more, at, q)
	}
	for char(len(t.spanAt))*stride < t.chars()-t.past.chars+char(p.n) {
		t.spanAt = push(t.spanAt, uint32(len(t.spans)))
	}
	t.spans = push(t.spans, span{base, p.pending, p.offset, p.n})
	t.integrate(run{start: base, n: p.n, left: p.left, right: p.right})
	if o.void {
		t.markChars(base, p.n, func(r *run) { r.flags |= isVoid })
	}
	if t.late == nil {
		return base // without a look into the operation
	}
	for _, d := range t.late[o.op.ID] {
		if from, to := max(d.offset, p.offset), min(d.offset+d.n, p.offset+p.n); from < to && !t.op(d.op).void {
			t.markChars(base+char(from-p.offset), to-from, func(r *run) { r.deletions++ })
		}
	}
	return base
}

// integrate finds the place of new characters in the FugueMax tree, and from it their place in the order.
func (t *Text) integrate(x run) {
	left, right := x.left, x.right
	if right != 0 && t.leftOf(right) == left {
		x.flags |= onLeft
		siblings := t.lefts(right)
		at, _ := slices.BinarySearchFunc(siblings, x.start, t.compareKeys)
		next := right
		if at < len(siblings) {
			next = siblings[at]
			for below := t.lefts(next); len(below) > 0; below = t.lefts(next) {
				next = below[0]
			}
		}
		t.split(next)
		t.insertBefore(t.where[next], t.add(x))
		t.children.put(&t.runs[t.where[right]].lefts, slices.Insert(siblings, at, x.start))
		return
	}
	if left != 0 {
		r := t.where[left]
		y := &t.runs[r]
		// Nothing can stand behind a char that is the last one, unless it was loaded: those are not numbered as they came.
		if left == y.end() && x.start == left+1 && right == y.right && y.hidden() == 0 && left != t.past.chars {
			for range x.n {
				t.where = append(t.where, r)
			}
			t.change(r, func(y *run) { y.n += x.n })
			return
		}
		if left < y.end() {
			t.split(left + 1)
		}
	}
	siblings := t.rights(left)
	if siblings == nil {
		if c := t.onlyRight(left); c != 0 {
			siblings = []char{c}
		}
	}
	at := 0
	if len(siblings) > 0 {
		place := t.end(right)
		at, _ = slices.BinarySearchFunc(siblings, x.start, func(s, _ char) int {
			if p := t.end(t.rightOf(s)); p != place {
				if p > place {
					return -1
				}
				return 1
			}
			return t.compareKeys(s, x.start)
		})
	}
	if after := left; at == 0 && after == 0 {
		t.insertAfter(0, t.add(x))
	} else {
		if at > 0 {
			after = t.lastBelow(siblings[at-1])
		}
		t.insertAfter(t.where[after], t.add(x))
	}
	if len(siblings) == 0 && x.start == left+1 {
		return
	}
	t.children.put(&t.runs[t.where[left]].rights, slices.Insert(siblings, at, x.start))
}

// end is the place of a right origin, the end of the document being the greatest.
func (t *Text) end(right char) uint32 {
	if right == 0 {
		return uint32(t.chars()) + 1
	}
	return t.order.place(right)
}

// onlyRight is the right child of a character whose right children are not stored: the next char, or none (0).
func (t *Text) onlyRight(c char) char {
	if n := c + 1; n <= t.chars() && t.leftOf(n) == c && !t.isLeft(n) {
		return n
	}
	return 0
}

// lastBelow is the last character of the subtree of c.
func (t *Text) lastBelow(c char) char {
	for {
		c = t.runs[t.where[c]].end()
		next := t.onlyRight(c)
		if s := t.rights(c); len(s) > 0 {
			next = s[len(s)-1]
		}
		if next == 0 {
			return c
		}
		c = next
	}
}

// delete hands over the chars of a deletion, and keeps it for those that are not here.
func (t *Text) delete(by uint32, e *op.TextEdit, f func(c char, n uint32)) {
	if t.named(&e.At.Op, e.At.Offset, e.N, f) < e.N {
		if t.late == nil {
			t.late = map[op.ID][]deletion{}
		}
		t.late[e.At.Op] = append(t.late[e.At.Op], deletion{by, e.At.Offset, e.N})
	}
}

// mark changes the runs of the characters of an operation with offsets from from on, those that are here, and tells how
// many these are.
func (t *Text) mark(id op.ID, from, n uint32, f func(*run)) uint32 {
	return t.named(&id, from, n, func(c char, n uint32) { t.markChars(c, n, f) })
}

// named hands over such characters in ranges of successive chars.
func (t *Text) named(id *op.ID, from, n uint32, f func(c char, n uint32)) (marked uint32) {
	i, ok := t.find(id)
	if !ok {
		return 0
	}
	o := t.op(i)
	one := func(p piece) {
		if a, b := max(from, p.offset), min(from+n, p.offset+p.n); a < b {
			f(p.base+char(a-p.offset), b-a)
			marked += b - a
		}
	}
	one(o.first)
	more := o.rest()
	at, _ := slices.BinarySearchFunc(more, from, func(p piece, from uint32) int {
		if p.offset+p.n <= from {
			return -1
		}
		return 1
	})
	for ; at < len(more) && more[at].offset < from+n; at++ {
		one(more[at])
	}
	return marked
}

// markInserted changes the runs of all characters that an operation inserted.
func (t *Text) markInserted(o *textOp, f func(*run)) {
	if o.first.n > 0 {
		t.markChars(o.first.base, o.first.n, f)
	}
	for _, p := range o.rest() {
		t.markChars(p.base, p.n, f)
	}
}

// markChars changes the runs of n successive chars, and splits those that reach beyond.
func (t *Text) markChars(c char, n uint32, f func(*run)) {
	end := c + char(n)
	t.split(c)
	for c < end {
		r := t.where[c]
		if t.runs[r].end() >= end {
			t.split(end)
			r = t.where[c]
		}
		next := t.runs[r].end() + 1
		t.change(r, f)
		c = next
	}
}
