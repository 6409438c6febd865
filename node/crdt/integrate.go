package crdt

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// insert integrates an insertion, and then the insertions that were waiting for its characters.
func (t *Text) insert(at editRef, e *op.TextEdit) {
	ready := append(make([]insertion, 0, 2), at.insertion(e))
	for len(ready) > 0 {
		p := ready[len(ready)-1]
		ready = ready[:len(ready)-1]
		if p.n == 0 || !t.resolveOrWait(&p) {
			continue
		}
		o := t.op(p.op)
		base := t.addChars(o, &p)
		for k := uint32(0); k < p.n && !t.waits.empty(); k++ {
			last := &o.waiter
			if p.offset+k > 0 {
				last = t.waits.list(&o.op.ID, p.offset+k)
			}
			before := len(ready)
			ready = t.waits.release(ready, last, base+char(k))
			t.released += uint32(len(ready) - before)
		}
	}
}

// resolveOrWait reports whether both origins of an insertion are present. If not, it adds the insertion to the wait
// list.
func (t *Text) resolveOrWait(p *insertion) bool {
	if p.left != missing && p.right != missing {
		return true
	}
	e := t.edit(p.editRef)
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

// resolve sets an origin if its character is present, and returns its operation if that is present.
func (t *Text) resolve(origin *char, a *op.Anchor) (o *textOp) {
	if a.Nil {
		*origin = 0
	} else if i, ok := t.find(&a.Op); ok {
		o = t.op(i)
		*origin = cmp.Or(o.char(a.Offset), missing)
	}
	return o
}

// addChars integrates an insertion whose origins are present, and returns its first char.
func (t *Text) addChars(o *textOp, p *insertion) char {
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
	for char(len(t.spanAt))*stride < t.chars()-t.loaded.chars+char(p.n) {
		t.spanAt = push(t.spanAt, uint32(len(t.spans)))
	}
	t.spans = push(t.spans, span{base, p.editRef, p.offset, p.n})
	t.integrate(run{start: base, n: p.n, left: p.left, right: p.right})
	if o.void {
		t.updateChars(base, p.n, func(r *run) { r.flags |= isVoid })
	}
	if t.earlyDeletes == nil {
		return base // avoids dereferencing the operation
	}
	for _, d := range t.earlyDeletes[o.op.ID] {
		if from, to := max(d.offset, p.offset), min(d.offset+d.n, p.offset+p.n); from < to && !t.op(d.op).void {
			t.updateChars(base+char(from-p.offset), to-from, func(r *run) { r.deletions++ })
		}
	}
	return base
}

// integrate places new characters in the FugueMax tree, and from that derives their position in the document.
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
		t.insertBefore(t.runOf[next], t.add(x))
		t.children.put(&t.runs[t.runOf[right]].lefts, slices.Insert(siblings, at, x.start))
		return
	}
	if left != 0 {
		r := t.runOf[left]
		y := &t.runs[r]
		// The newest char has no children yet, so its run can be extended. That does not hold for loaded chars, which
		// are not numbered in order of arrival.
		if left == y.end() && x.start == left+1 && right == y.right && y.hidden() == 0 && left != t.loaded.chars {
			for range x.n {
				t.runOf = append(t.runOf, r)
			}
			t.update(r, func(y *run) { y.n += x.n })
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
		place := t.originRank(right)
		at, _ = slices.BinarySearchFunc(siblings, x.start, func(s, _ char) int {
			if p := t.originRank(t.rightOf(s)); p != place {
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
			after = t.lastDescendant(siblings[at-1])
		}
		t.insertAfter(t.runOf[after], t.add(x))
	}
	if len(siblings) == 0 && x.start == left+1 {
		return
	}
	t.children.put(&t.runs[t.runOf[left]].rights, slices.Insert(siblings, at, x.start))
}

// originRank returns the rank of a right origin. The end of the document ranks last.
func (t *Text) originRank(right char) uint32 {
	if right == 0 {
		return uint32(t.chars()) + 1
	}
	return t.order.rank(right)
}

// onlyRight returns the right child of a character without a stored child list: the next char, or 0 if it has none.
func (t *Text) onlyRight(c char) char {
	if n := c + 1; n <= t.chars() && t.leftOf(n) == c && !t.isLeft(n) {
		return n
	}
	return 0
}

// lastDescendant returns the last character in the subtree of c.
func (t *Text) lastDescendant(c char) char {
	for {
		c = t.runs[t.runOf[c]].end()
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

// delete calls f for the chars that a deletion covers, and saves the deletion if some of them have not arrived.
func (t *Text) delete(by uint32, e *op.TextEdit, f func(c char, n uint32)) {
	if t.eachRange(&e.At.Op, e.At.Offset, e.N, f) < e.N {
		if t.earlyDeletes == nil {
			t.earlyDeletes = map[op.ID][]deletion{}
		}
		t.earlyDeletes[e.At.Op] = append(t.earlyDeletes[e.At.Op], deletion{by, e.At.Offset, e.N})
	}
}

// updateRange updates the runs of an operation's characters at the n offsets from from on. It returns how many of these
// characters are present.
func (t *Text) updateRange(id op.ID, from, n uint32, f func(*run)) uint32 {
	return t.eachRange(&id, from, n, func(c char, n uint32) { t.updateChars(c, n, f) })
}

// eachRange is like updateRange, but calls f for each range of consecutive chars.
func (t *Text) eachRange(id *op.ID, from, n uint32, f func(c char, n uint32)) (found uint32) {
	i, ok := t.find(id)
	if !ok {
		return 0
	}
	o := t.op(i)
	one := func(p piece) {
		if a, b := max(from, p.offset), min(from+n, p.offset+p.n); a < b {
			f(p.base+char(a-p.offset), b-a)
			found += b - a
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
	return found
}

// updateInserted updates the runs of all characters that an operation inserted.
func (t *Text) updateInserted(o *textOp, f func(*run)) {
	if o.first.n > 0 {
		t.updateChars(o.first.base, o.first.n, f)
	}
	for _, p := range o.rest() {
		t.updateChars(p.base, p.n, f)
	}
}

// updateChars updates the runs of n consecutive chars, first splitting the runs that extend beyond them.
func (t *Text) updateChars(c char, n uint32, f func(*run)) {
	end := c + char(n)
	t.split(c)
	for c < end {
		r := t.runOf[c]
		if t.runs[r].end() >= end {
			t.split(end)
			r = t.runOf[c]
		}
		next := t.runs[r].end() + 1
		t.update(r, f)
		c = next
	}
}
