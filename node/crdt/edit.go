package crdt

import (
	"errors"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Patch deletes Del characters from position Pos on, then inserts there. Characters are code points.
type Patch struct {
	Pos, Del int
	Insert   string
}

// ErrPosition says that a patch reaches beyond the text.
var ErrPosition = errors.New("crdt: position beyond the end of the text")

// Edit gives the text edits of one operation that makes the patches, one after the other, against a named version: the
// operations that in accepts, all that are here if in is nil. A version is closed under causes. It changes nothing: the
// edits take effect when their operation is applied. With everything it costs O(log n) a patch; with less, the
// operations that are not in the version are taken out and put back, O(log n) each.
//
// The text mutation must be the only one of its operation, since own characters are counted over all of them.
func (t *Text) Edit(in func(*op.Operation) bool, patches []Patch) ([]op.TextEdit, error) {
	defer t.look(in)()
	d := draft{t: t, parts: t.parts[:0]}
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

// At is the visible text of a named version.
func (t *Text) At(in func(*op.Operation) bool) string {
	defer t.look(in)()
	return t.String()
}

// look makes the text that of a version; the function that it returns makes it whole again.
func (t *Text) look(in func(*op.Operation) bool) func() {
	if in == nil {
		return func() {}
	}
	t.past.whole = false
	away := t.outside(in)
	for _, i := range away {
		t.leave(i, func(r *run) { r.flags |= isAway }, func(r *run) { r.deletions-- })
	}
	return func() {
		for _, i := range away {
			t.leave(i, func(r *run) { r.flags &^= isAway }, func(r *run) { r.deletions++ })
		}
	}
}

// outside lists the operations that are not in a version. A chain is in it up to one operation, so that only the ends of
// the chains are looked at; of a forked chain all.
func (t *Text) outside(in func(*op.Operation) bool) (away []uint32) {
	for _, c := range t.chains {
		for i := c.last; i != 0; i = t.op(i - 1).before {
			if !in(t.operation(i - 1)) {
				away = append(away, i-1)
			} else if !c.forked {
				break
			}
		}
	}
	return away
}

// leave changes the runs of the characters that an operation inserted and, if it is effective, of those that it deleted.
func (t *Text) leave(i uint32, inserted, deleted func(*run)) {
	o := t.op(i)
	t.markInserted(o, inserted)
	if o.void {
		return
	}
	all := t.operation(i).Mutations
	for k := range all {
		m := &all[k]
		if m.Code != op.Text || m.Element != t.home.Element || m.Prop != t.home.Prop {
			continue
		}
		for k := range m.Edits {
			if e := &m.Edits[k]; !e.Insert {
				t.mark(e.At.Op, e.At.Offset, e.N, deleted)
			}
		}
	}
}

// draft is an operation in the making over a version that stands still: the text is a list of parts, each a range of the
// version's visible characters, or of characters that the draft inserts.
type draft struct {
	t     *Text
	parts []part
	edits []op.TextEdit
	own   uint32 // characters inserted so far
}

type part struct {
	from, n   uint32 // positions in the version, or own offsets
	own, dead bool   // dead: deleted by the draft
}

func (d *draft) patch(p Patch) bool {
	if p.Pos < 0 || p.Del < 0 {
		return false
	}
	at, ok := d.cut(p.Pos) // the part before which the patch begins
	if !ok {
		return false
	}
	for n, k := uint32(p.Del), at; n > 0; k++ {
		if k == len(d.parts) {
			return false
		}
		x := &d.parts[k]
		if x.dead {
			continue
		}
		if x.n > n {
			d.splitPart(k, n)
			x = &d.parts[k]
		}
		d.delete(*x)
		x.dead = true
		n -= x.n
	}
	if p.Insert != "" {
		d.insert(at, p.Insert)
	}
	return true
}

// cut makes a part end with the visible character before a position, and returns the place behind it.
func (d *draft) cut(position int) (int, bool) {
	n := uint32(position)
	if n == 0 {
		return 0, true
	}
	for k := range d.parts {
		x := &d.parts[k]
		if x.dead {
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

// insert puts own characters behind the part at-1: next to the visible character that ends it, before all that follows.
func (d *draft) insert(at int, text string) {
	e := op.TextEdit{Insert: true, Text: text, N: uint32(utf8.RuneCountInString(text)), Offset: d.own}
	e.Left.Nil, e.Right.Nil = true, true
	var after char // the version's character behind which the own ones before at stand
	for k := at - 1; k >= 0; k-- {
		if x := d.parts[k]; !x.own {
			after = d.t.at(x.from + x.n - 1)
			break
		}
	}
	if at > 0 {
		if x := d.parts[at-1]; x.own {
			e.Left = op.Anchor{Offset: x.from + x.n - 1}
		} else {
			e.Left = d.t.nameOf(after)
		}
	}
	if at < len(d.parts) && d.parts[at].own {
		e.Right = op.Anchor{Offset: d.parts[at].from}
	} else if c := d.t.follower(after); c != 0 {
		e.Right = d.t.nameOf(c)
	}
	d.own += e.N
	d.edits = append(d.edits, e)
	d.parts = slices.Insert(d.parts, at, part{from: e.Offset, n: e.N, own: true})
}

// follower is the character after c in the version, deleted ones included; 0 if there is none. After 0 comes the first.
func (t *Text) follower(c char) char {
	var r uint32
	if c == 0 {
		r = t.firstRun()
	} else if c < t.runs[t.where[c]].end() {
		return c + 1
	} else {
		r = t.next(t.where[c])
	}
	for r != 0 && t.runs[r].flags&isAway != 0 {
		r = t.next(r)
	}
	if r == 0 {
		return 0
	}
	return t.runs[r].start
}

// delete appends the deletion of a part: one edit for each range of offsets of one operation.
func (d *draft) delete(x part) {
	if x.own {
		d.edits = append(d.edits, op.TextEdit{At: op.Anchor{Offset: x.from}, N: x.n})
		return
	}
	t, all := d.t, make([]deletion, 0, 32) // counted first, for an edit is more than ten times as large
	for c, n := t.at(x.from), x.n; n > 0; {
		r := t.where[c]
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
		panic(err) // the patches were drawn within the text
	}
	return op.Mutation{Code: op.Text, Edits: edits}
}
