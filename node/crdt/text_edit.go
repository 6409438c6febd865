package crdt

import (
	"errors"
	"math"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Patch deletes Del characters at position Pos and then inserts there. Characters are code points.
type Patch struct {
	Pos, Del int
	Insert   string
}

// ErrPosition reports that a patch extends beyond the text.
var ErrPosition = errors.New("crdt: position beyond the end of the text")

// Edit converts a sequence of patches into the text edits of one operation. The patches refer to a version: the
// causally closed set of operations that in accepts, or all operations if in is nil. Edit does not change the text; the
// edits take effect when their operation is applied. Each patch costs O(log n), and so does each operation outside the
// version, which is undone and redone. An insertion next to hidden characters also costs O(log n) per mark on them.
//
// The operation must have no other text mutation, since its character offsets are counted across all of them.
func (t *Text) Edit(in func(*op.Operation) bool, patches []Patch) ([]op.TextEdit, error) {
	defer t.checkout(in)()
	d := draft{t: t, in: in, parts: t.parts[:0]}
	if n := t.visible(); n > 0 {
		d.parts = append(d.parts, part{n: n})
	}
	for _, p := range patches {
		if !d.patch(p) {
			return nil, ErrPosition
		}
	}
	t.parts = d.parts
	return d.edits, nil
}

// At returns the visible text at a version.
func (t *Text) At(in func(*op.Operation) bool) string {
	defer t.checkout(in)()
	return t.String()
}

// NoteForks tells the text which operations belong to forked chains. Call it before Edit or At with a version: edits from two
// branches may have ascending seqs, so the text cannot see every fork itself.
func (t *Text) NoteForks(isForked func(*op.Operation) bool) {
	for i := range t.chains {
		c := &t.chains[i]
		c.forked = c.forked || isForked(t.operation(c.last-1))
	}
}

// checkout rolls the text back to a version, and returns a function that restores it.
func (t *Text) checkout(in func(*op.Operation) bool) func() {
	if in == nil {
		return func() {}
	}
	t.loaded.unchanged = false
	excluded := t.excludedOps(in)
	for _, i := range excluded {
		t.updateOpRuns(i, func(r *run) { r.flags |= isExcluded }, func(r *run) { r.deletions-- })
	}
	return func() {
		for _, i := range excluded {
			t.updateOpRuns(i, func(r *run) { r.flags &^= isExcluded }, func(r *run) { r.deletions++ })
		}
	}
}

// excludedOps returns the operations that are not in a version. A version contains a prefix of each chain, so only the
// chain's tail is examined, unless the chain is forked.
func (t *Text) excludedOps(in func(*op.Operation) bool) (excluded []uint32) {
	for _, c := range t.chains {
		for i := c.last; i != 0; i = t.op(i - 1).prev {
			if !in(t.operation(i - 1)) {
				excluded = append(excluded, i-1)
			} else if !c.forked {
				break
			}
		}
	}
	return excluded
}

// updateOpRuns updates the runs of the characters that an operation inserted and, if it is effective, of those it
// deleted.
func (t *Text) updateOpRuns(i uint32, inserted, deleted func(*run)) {
	o := t.op(i)
	t.updateInserted(o, inserted)
	if o.void {
		return
	}
	all := t.operation(i).Mutations
	for k := range all {
		m := &all[k]
		if m.Code != op.Text || m.Element != t.target.Element || m.Prop != t.target.Prop {
			continue
		}
		for k := range m.Edits {
			if e := &m.Edits[k]; !e.Insert {
				t.updateRange(e.At.Op, e.At.Offset, e.N, deleted)
			}
		}
	}
}

// draft builds an operation's edits against a fixed version. It keeps the text as a piece table: each part is a range
// of the version's visible characters, or of characters that the draft inserts.
type draft struct {
	t     *Text
	in    func(*op.Operation) bool // the version; nil for the current one
	parts []part
	edits []op.TextEdit
	own   uint32 // characters inserted so far

	lastPart int // the first part after the last patch's position
	lastPos  uint32
}

type part struct {
	from, n      uint32 // positions in the version or, if own, offsets in the draft
	own, deleted bool   // inserted by the draft; deleted by the draft
	after        char   // if own, the last character of the version before it, hidden or not
}

func (d *draft) patch(p Patch) bool {
	if p.Pos < 0 || p.Del < 0 {
		return false
	}
	if uint64(p.Pos)|uint64(p.Del) > math.MaxUint32 { // beyond any text, and they would wrap around below
		return false
	}
	at, ok := d.cut(p.Pos) // the index of the first part after the position
	if !ok {
		return false
	}
	d.lastPart, d.lastPos = at, uint32(p.Pos)
	for n, k := uint32(p.Del), at; n > 0; k++ {
		if k == len(d.parts) {
			return false
		}
		x := &d.parts[k]
		if x.deleted {
			continue
		}
		if x.n > n {
			d.splitPart(k, n)
			x = &d.parts[k]
		}
		d.delete(*x)
		x.deleted = true
		n -= x.n
	}
	if p.Insert != "" {
		d.insert(at, p.Insert)
	}
	return true
}

// cut splits the parts so that one ends with the visible character before a position, and returns the index after it.
func (d *draft) cut(position int) (int, bool) {
	n := uint32(position)
	if n == 0 {
		return 0, true
	}
	first := 0
	if n > d.lastPos { // patches mostly move forward, and a long edit would otherwise take quadratic time
		first, n = d.lastPart, n-d.lastPos
	}
	for k := first; k < len(d.parts); k++ {
		x := &d.parts[k]
		if x.deleted {
			continue
		}
		if n < x.n {
			d.splitPart(k, n)
			return k + 1, true
		}
		if n -= x.n; n == 0 {
			return k + 1, true
		}
	}
	return 0, false
}

func (d *draft) splitPart(k int, n uint32) {
	x := d.parts[k]
	rest := x
	rest.from, rest.n = x.from+n, x.n-n
	d.parts[k].n = n
	d.parts = slices.Insert(d.parts, k+1, rest)
}

// insert adds characters after the visible character that ends part at-1. They go before the hidden characters that
// follow it, unless another place among those gives them better marks.
func (d *draft) insert(at int, text string) {
	e := op.TextEdit{Insert: true, Text: text, N: uint32(utf8.RuneCountInString(text)), Offset: d.own}
	e.Left.Nil, e.Right.Nil = true, true
	var after char // the last character of the version before the new ones
	if at > 0 {
		if x := d.parts[at-1]; x.own {
			after, e.Left = x.after, op.Anchor{Offset: x.from + x.n - 1}
		} else {
			after = d.t.at(x.from + x.n - 1)
			e.Left = d.t.anchorOf(after)
		}
	}
	if len(d.t.marks) > 0 {
		if c, k := d.placeAmongMarks(at, after); c != after {
			after, at, e.Left = c, k, d.t.anchorOf(c)
		}
	}
	if at < len(d.parts) && d.parts[at].own && d.parts[at].after == after {
		e.Right = op.Anchor{Offset: d.parts[at].from}
	} else if c := d.t.successor(after); c != 0 {
		e.Right = d.t.anchorOf(c)
	}
	d.own += e.N
	d.edits = append(d.edits, e)
	d.parts = slices.Insert(d.parts, at, part{from: e.Offset, n: e.N, own: true, after: after})
}

// successor returns the character after c in the version, including deleted ones, or 0 if there is none. The successor
// of 0 is the first character.
func (t *Text) successor(c char) char {
	var r uint32
	if c == 0 {
		r = t.firstRun()
	} else if c < t.runs[t.runOf[c]].end() {
		return c + 1
	} else {
		r = t.next(t.runOf[c])
	}
	for r != 0 && t.runs[r].flags&isExcluded != 0 {
		r = t.next(r)
	}
	if r == 0 {
		return 0
	}
	return t.runs[r].start
}

// delete appends the edits that delete a part: one per range of consecutive offsets of one operation.
func (d *draft) delete(x part) {
	if x.own {
		d.edits = append(d.edits, op.TextEdit{At: op.Anchor{Offset: x.from}, N: x.n})
		return
	}
	t, all := d.t, make([]deletion, 0, 32) // collected first, since an edit is over ten times as large
	for c, n := t.at(x.from), x.n; n > 0; {
		r := t.runOf[c]
		if t.runs[r].hidden() != 0 {
			r = t.next(r)
			c = t.runs[r].start
			continue
		}
		i, offset, size := t.origin(c)
		took := min(n, uint32(t.runs[r].end()-c)+1, size)
		if k := len(all) - 1; k >= 0 && all[k].op == i && all[k].offset+all[k].n == offset {
			all[k].n += took
		} else {
			all = append(all, deletion{i, offset, took})
		}
		n -= took
		if c += char(took); n > 0 && c > t.runs[r].end() {
			r = t.next(r)
			c = t.runs[r].start
		}
	}
	d.edits = slices.Grow(d.edits, len(all))
	for _, x := range all {
		d.edits = append(d.edits, op.TextEdit{At: op.Anchor{Op: *t.id(x.op), Offset: x.offset}, N: x.n})
	}
}

func randomText(v Value, draw func(int) int) op.Mutation {
	t := v.(*Text)
	var patches []Patch
	n := t.Len()
	for range 1 + draw(2) {
		p := Patch{Pos: draw(n + 1)}
		if draw(3) == 0 {
			p.Del = draw(min(4, n-p.Pos+1))
		}
		for range draw(4) {
			p.Insert += "abcd"[draw(4):][:1]
		}
		if draw(8) == 0 {
			p.Insert += "ж🙂"
		}
		n += utf8.RuneCountInString(p.Insert) - p.Del
		if p.Del > 0 || p.Insert != "" {
			patches = append(patches, p)
		}
	}
	if len(patches) == 0 {
		patches = []Patch{{Insert: "z"}}
	}
	edits, err := t.Edit(nil, patches)
	if err != nil {
		panic(err) // the generated patches lie within the text
	}
	return op.Mutation{Code: op.Text, Edits: edits}
}
