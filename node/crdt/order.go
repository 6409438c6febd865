package crdt

import "math/bits"

// order keeps the runs of a text in document order. It is a treap whose priorities are hashes of the run numbers, so
// its shape is random but the same in every replay. A loaded text starts out balanced. Run 0 is an empty sentinel.
type order struct {
	runs  []run
	runOf []uint32 // the run of each char
	root  uint32

	reveals uint64 // how often a hidden run has become visible
}

// run is a range of adjacent chars that were inserted consecutively and are all visible or all hidden. Each char but
// the first has the previous one as its left origin, and all share a right origin. Only the last may have right
// children other than the next char.
type run struct {
	start         char
	n             uint32
	left, right   char // origins of the first char; right applies to all
	deletions     uint32
	flags         uint8
	unchanged     bool   // no sum in its subtree has changed since Text.String read it
	sameText      bool   // nor has its own length or visibility
	lefts, rights uint32 // child lists: the first char's left, the last char's right

	priority           uint32
	parent, low, high  uint32 // links in the treap
	sumVisible, sumAll uint32 // visible chars, and all chars, in the subtree
}

const (
	isVoid     uint8 = 1 << iota // inserted by an invalidated operation
	isExcluded                   // not in the version that is checked out
	onLeft                       // the first char is a left child
)

// hidden returns zero if the run is visible.
func (r *run) hidden() uint32 { return r.deletions | uint32(r.flags&(isVoid|isExcluded)) }

func (r *run) end() char { return r.start + char(r.n) - 1 }

func (r *run) visible() uint32 {
	if r.hidden() != 0 {
		return 0
	}
	return r.n
}

func (o *order) visible() uint32 {
	if o.root == 0 {
		return 0
	}
	return o.runs[o.root].sumVisible
}

// chars returns the number of chars, including hidden ones.
func (o *order) chars() char { return char(max(1, len(o.runOf)) - 1) }

func (o *order) firstRun() uint32 {
	r := o.root
	for r != 0 && o.runs[r].low != 0 {
		r = o.runs[r].low
	}
	return r
}

func (o *order) next(r uint32) uint32 {
	if h := o.runs[r].high; h != 0 {
		for r = h; o.runs[r].low != 0; {
			r = o.runs[r].low
		}
		return r
	}
	for {
		p := o.runs[r].parent
		if p == 0 || o.runs[p].low == r {
			return p
		}
		r = p
	}
}

// rank returns the number of chars before c, including hidden ones.
func (o *order) rank(c char) uint32 {
	r := o.runOf[c]
	n := uint32(c - o.runs[r].start)
	if l := o.runs[r].low; l != 0 {
		n += o.runs[l].sumAll
	}
	for p := o.runs[r].parent; p != 0; r, p = p, o.runs[p].parent {
		if o.runs[p].high == r {
			n += o.runs[p].n
			if l := o.runs[p].low; l != 0 {
				n += o.runs[l].sumAll
			}
		}
	}
	return n
}

// visibleBefore returns the number of visible chars before c.
func (o *order) visibleBefore(c char) uint32 {
	r := o.runOf[c]
	n := uint32(0)
	if o.runs[r].hidden() == 0 {
		n = uint32(c - o.runs[r].start)
	}
	if l := o.runs[r].low; l != 0 {
		n += o.runs[l].sumVisible
	}
	for p := o.runs[r].parent; p != 0; r, p = p, o.runs[p].parent {
		if o.runs[p].high == r {
			n += o.runs[p].visible()
			if l := o.runs[p].low; l != 0 {
				n += o.runs[l].sumVisible
			}
		}
	}
	return n
}

// charCount is a number of chars, and how many of them are visible. Differences wrap around.
type charCount struct{ all, visible uint32 }

func (a charCount) plus(b charCount) charCount {
	return charCount{a.all + b.all, a.visible + b.visible}
}
func (a charCount) minus(b charCount) charCount {
	return charCount{a.all - b.all, a.visible - b.visible}
}

// countUpTo returns rank and visibleBefore together. If after is set, they include c.
func (o *order) countUpTo(c char, after bool) charCount {
	r := o.runOf[c]
	x := &o.runs[r]
	n := charCount{all: uint32(c - x.start)}
	if after {
		n.all++
	}
	if x.hidden() == 0 {
		n.visible = n.all
	}
	n = n.plus(o.runs[x.low].sums())
	for ; x.parent != 0; r, x = x.parent, &o.runs[x.parent] {
		if parent := &o.runs[x.parent]; parent.high == r {
			n = n.plus(parent.sums().minus(x.sums()))
		}
	}
	return n
}

func (r *run) sums() charCount { return charCount{r.sumAll, r.sumVisible} }

// at returns the visible char at a position, which must exist.
func (o *order) at(position uint32) char {
	for r := o.root; ; {
		x := &o.runs[r]
		if l := x.low; l != 0 {
			if position < o.runs[l].sumVisible {
				r = l
				continue
			}
			position -= o.runs[l].sumVisible
		}
		if v := x.visible(); position < v {
			return x.start + char(position)
		} else {
			position -= v
		}
		r = x.high
	}
}

// leftOf returns the left origin of a char.
func (o *order) leftOf(c char) char {
	if r := &o.runs[o.runOf[c]]; c == r.start {
		return r.left
	}
	return c - 1
}

func (o *order) rightOf(c char) char { return o.runs[o.runOf[c]].right }

func (o *order) isLeft(c char) bool {
	r := &o.runs[o.runOf[c]]
	return c == r.start && r.flags&onLeft != 0
}

// add stores a new run and returns its number. It extends runOf if the chars are new.
func (o *order) add(x run) uint32 {
	if len(o.runs) == 0 {
		o.runs, o.runOf = append(o.runs, run{}), append(o.runOf, 0)
	}
	r := uint32(len(o.runs))
	o.runs = push(o.runs, x)
	for range int(x.start) + int(x.n) - len(o.runOf) {
		o.runOf = append(o.runOf, r)
	}
	return r
}

// balance builds a balanced tree from a non-empty list of runs in document order, and returns its root. Each node gets
// roughly the expected maximum of as many random priorities as its subtree has nodes.
func (o *order) balance(sorted []uint32, parent uint32) uint32 {
	half := len(sorted) / 2
	r := sorted[half]
	x := &o.runs[r]
	x.parent, x.priority = parent, ^(^uint32(0) >> bits.Len(uint(len(sorted))))
	if half > 0 {
		x.low = o.balance(sorted[:half], r)
	}
	if half+1 < len(sorted) {
		x.high = o.balance(sorted[half+1:], r)
	}
	o.sum(x)
	return r
}

// insertAfter inserts a new run after another, or at the start if at is 0.
func (o *order) insertAfter(at, r uint32) {
	switch {
	case o.root == 0:
		o.root = r
	case at == 0:
		at = o.firstRun()
		o.runs[at].low = r
	case o.runs[at].high == 0:
		o.runs[at].high = r
	default:
		at = o.next(at)
		o.runs[at].low = r
	}
	o.rebalance(at, r)
}

// insertBefore inserts a new run before another.
func (o *order) insertBefore(at, r uint32) {
	if l := o.runs[at].low; l == 0 {
		o.runs[at].low = r
	} else {
		for at = l; o.runs[at].high != 0; {
			at = o.runs[at].high
		}
		o.runs[at].high = r
	}
	o.rebalance(at, r)
}

// rebalance adds a new leaf to its ancestors' sums, and rotates it up according to its priority.
func (o *order) rebalance(at, r uint32) {
	x := &o.runs[r]
	x.priority, x.parent, x.sumVisible, x.sumAll = priority(r), at, x.visible(), x.n
	x.unchanged = false
	x.sameText = false
	for p := at; p != 0; p = o.runs[p].parent {
		o.runs[p].unchanged = false
		o.runs[p].sumVisible += x.sumVisible
		o.runs[p].sumAll += x.sumAll
	}
	for x.parent != 0 && x.priority > o.runs[x.parent].priority {
		o.rotate(r)
	}
}

func (o *order) rotate(r uint32) {
	x := &o.runs[r]
	p := x.parent
	y := &o.runs[p]
	var moved uint32
	if y.low == r {
		moved = x.high
		y.low, x.high = moved, p
	} else {
		moved = x.low
		y.high, x.low = moved, p
	}
	if moved != 0 {
		o.runs[moved].parent = p
	}
	x.parent, y.parent = y.parent, r
	switch g := x.parent; {
	case g == 0:
		o.root = r
	case o.runs[g].low == p:
		o.runs[g].low = r
	default:
		o.runs[g].high = r
	}
	x.sumVisible, x.sumAll = y.sumVisible, y.sumAll
	o.sum(y)
}

func (o *order) sum(x *run) {
	low, high := &o.runs[x.low], &o.runs[x.high]
	x.sumVisible, x.sumAll = x.visible()+low.sumVisible+high.sumVisible, x.n+low.sumAll+high.sumAll
}

// update applies f, which may change a run's visibility or length, and maintains the sums.
func (o *order) update(r uint32, f func(*run)) {
	x := &o.runs[r]
	v, n := x.visible(), x.n
	f(x)
	if v == 0 && x.visible() > 0 {
		o.reveals++
	}
	v, n = x.visible()-v, x.n-n
	if v|n == 0 {
		return
	}
	x.sameText = false
	for ; r != 0; r = o.runs[r].parent {
		o.runs[r].unchanged = false
		o.runs[r].sumVisible += v
		o.runs[r].sumAll += n
	}
}

// split splits a run so that c begins a run. The longer part keeps the run's number, so a char is renumbered at most
// log n times.
func (o *order) split(c char) {
	r := o.runOf[c]
	x := o.runs[r]
	if c == x.start {
		return
	}
	head, tail := x, x
	head.n, head.rights, tail.lefts = uint32(c-x.start), 0, 0
	tail.start, tail.n, tail.left, tail.flags = c, x.n-head.n, c-1, x.flags&^onLeft
	part, keep := &head, &tail
	if head.n > tail.n {
		part, keep = &tail, &head
	}
	o.update(r, func(x *run) { *x = *keep })
	part.low, part.high = 0, 0
	q := o.add(*part)
	for k := range part.n {
		o.runOf[part.start+char(k)] = q
	}
	if part == &head {
		o.insertBefore(r, q)
	} else {
		o.insertAfter(r, q)
	}
}

// priority hashes a run number with the splitmix64 finalizer.
func priority(r uint32) uint32 {
	z := uint64(r) * 0x9e3779b97f4a7c15
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return uint32(z>>32) ^ uint32(z)
}
