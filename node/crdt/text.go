package crdt

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Text is a text by FugueMax (Weidner, Kleppmann: "The Art of the Fugue: Minimizing Interleaving in Collaborative Text
// Editing", 2023, §4). Its characters are a tree, read in order: left children, the character, right children. A character
// inserted between left and right is a left child of right where right itself was inserted after left, else a right child
// of left. Left siblings are ascending by key; right siblings are descending by the place of their right neighbour, then
// ascending by key; the key is (identity, device, incarnation, seq, operation, offset).
//
// Characters get local numbers (char) in order of arrival, which nothing that leaves the node depends on. Neighbours with
// successive numbers are one run; the runs are the nodes of a balanced tree (order.go), so that an edit costs O(log n)
// whoever made it. Of the FugueMax tree only what the runs do not say is stored: the children of a character that has
// others than the next one of its run.
//
// The characters of void operations stay as hidden anchors and their deletions do not count. An insertion between
// characters that are not here waits for them, a deletion counts whenever they come: so any set of operations has one text.
type Text struct {
	order
	past     past     // what was loaded
	ops      []textOp // that came since
	index    Table    // of these, by id
	spans    []span   // of the chars that came since, ascending
	spanAt   []uint32 // the span of the first of these chars, and of one in each stride
	chains   []chain
	chainAt  Table
	chain    uint32 // of the last operation that came
	children children
	waits    waiting              // insertions that wait for an anchor
	late     map[op.ID][]deletion // by an operation whose characters are not all here
	marks    []mark               // effective ones, ascending
	writes   uint32               // effective ones
	parts    []part               // room for the next draft
	home     *op.Mutation         // any write here: it names the element and the property
}

// char numbers a character of this replica, from 1. As a left origin 0 is the start, as a right origin the end.
type char uint32

// textOp is an operation that wrote to this text.
type textOp struct {
	op     *op.Operation
	chain  uint32
	before uint32   // the chain's operation before this one, plus one
	first  piece    // characters inserted here
	hash   uint32   // of its id: all of it that the index takes, when it grows
	more   *[]piece // further ones, ascending; nil for most
	waiter uint32   // the last that waits for its first character, plus one
	void   bool
}

func (o *textOp) rest() []piece {
	if o.more == nil {
		return nil
	}
	return *o.more
}

// chain is an author's chain, with its latest operation here.
type chain struct {
	author      *op.Key
	device      op.Key
	incarnation uint64
	last        uint32 // plus one
	forked      bool   // its operations here are no line; not every fork shows here
}

// piece is a range of an operation's offsets, as chars.
type piece struct {
	offset, n uint32
	base      char
}

type deletion struct {
	op        uint32
	offset, n uint32
}

// Apply takes a text mutation.
func (t *Text) Apply(w Write) {
	if w.Mutation().Code == op.TextMark {
		if !w.Void {
			t.writes++
			m := mark{w.Op, w.Index}
			at, _ := slices.BinarySearchFunc(t.marks, m, mark.compare)
			t.marks = slices.Insert(t.marks, at, m)
		}
		return
	}
	t.past.whole = false
	if w.Again {
		t.revive(w)
		return
	}
	i := t.intern(w)
	if !w.Void {
		t.writes++
	}
	m := w.Mutation()
	t.home = m
	var from, to char // what was typed is deleted key by key, and hidden at once: it stays one run
	hide := func(c char, n uint32) {
		if c != to {
			if from < to {
				t.markChars(from, uint32(to-from), func(r *run) { r.deletions++ })
			}
			from = c
		}
		to = c + char(n)
	}
	for k := range m.Edits {
		if e := &m.Edits[k]; e.Insert {
			t.insert(pending{i, w.Index, uint16(k)}, e)
		} else if !w.Void {
			t.delete(i, e, hide)
		}
	}
	hide(0, 0)
}

// Void hides what a mutation inserted and takes its deletions back.
func (t *Text) Void(w Write) {
	t.writes--
	if w.Mutation().Code == op.TextMark {
		if at, ok := slices.BinarySearchFunc(t.marks, mark{w.Op, w.Index}, mark.compare); ok {
			t.marks = slices.Delete(t.marks, at, at+1)
		}
		return
	}
	t.past.whole = false
	i, _ := t.find(&w.Op.ID)
	o := t.op(i)
	o.void = true
	t.markInserted(o, func(r *run) { r.flags |= isVoid })
	m := w.Mutation()
	for k := range m.Edits {
		if e := &m.Edits[k]; !e.Insert {
			t.mark(e.At.Op, e.At.Offset, e.N, func(r *run) { r.deletions-- })
		}
	}
}

// revive shows what a void mutation inserted, and lets its deletions count.
func (t *Text) revive(w Write) {
	t.writes++
	i, _ := t.find(&w.Op.ID)
	o := t.op(i)
	o.void = false
	t.markInserted(o, func(r *run) { r.flags &^= isVoid })
	edits := w.Mutation().Edits
	for k := range edits { // those that wait for their characters are kept anew
		if id := edits[k].At.Op; t.late[id] != nil {
			if t.late[id] = slices.DeleteFunc(t.late[id], func(d deletion) bool { return d.op == i }); len(t.late[id]) == 0 {
				delete(t.late, id)
			}
		}
	}
	for k := range edits {
		if e := &edits[k]; !e.Insert {
			t.delete(i, e, func(c char, n uint32) { t.markChars(c, n, func(r *run) { r.deletions++ }) })
		}
	}
}

// Present tells whether any effective operation wrote here: an emptied text is present.
func (t *Text) Present() bool { return t.writes > 0 }

// Len is the number of visible characters.
func (t *Text) Len() int { return int(t.visible()) }

// String is the visible text.
func (t *Text) String() string {
	var b strings.Builder
	b.Grow(t.Len())
	t.each(func(s string) { b.WriteString(s) })
	return b.String()
}

// AppendCBOR appends the visible text; where anything of it is marked, an array of it and of its marks, each [from, to, name,
// value].
func (t *Text) AppendCBOR(dst []byte) []byte {
	marked := t.Marks()
	if len(marked) == 0 {
		return t.appendText(dst)
	}
	dst = AppendHead(t.appendText(AppendHead(dst, MajorArray, 2)), MajorArray, uint64(len(marked)))
	for _, m := range marked {
		dst = AppendHead(AppendHead(AppendHead(dst, MajorArray, 4), MajorUint, uint64(m.From)), MajorUint, uint64(m.To))
		dst = append(append(AppendHead(dst, MajorText, uint64(len(m.Name))), m.Name...), m.Value...)
	}
	return dst
}

func (t *Text) appendText(dst []byte) []byte {
	n := 0
	t.each(func(s string) { n += len(s) })
	dst = slices.Grow(AppendHead(dst, MajorText, uint64(n)), n)
	t.each(func(s string) { dst = append(dst, s...) })
	return dst
}

// each hands over the visible text in pieces.
func (t *Text) each(f func(string)) {
	if t.past.whole {
		f(t.past.text)
		return
	}
	for r := t.firstRun(); r != 0; r = t.next(r) {
		if x := &t.runs[r]; x.hidden() == 0 {
			t.read(x.start, x.n, f)
		}
	}
}

// read hands over what n successive chars of a run say.
func (t *Text) read(c char, n uint32, f func(string)) {
	if c <= t.past.chars {
		t.recall(c, n, f)
		return
	}
	for n > 0 {
		s := t.spanOf(c)
		e := t.edit(s.pending)
		from := uint32(c - s.base)
		took := min(n, e.N-from)
		f(substring(e.Text, e.N, from, took))
		c, n = c+char(took), n-took
	}
}

// substring is n runes from the from-th on, of a string of size runes.
func substring(s string, size, from, n uint32) string {
	if len(s) == int(size) {
		return s[from : from+n]
	}
	for ; from > 0; from-- {
		_, w := utf8.DecodeRuneInString(s)
		s = s[w:]
	}
	end := 0
	for ; n > 0; n-- {
		_, w := utf8.DecodeRuneInString(s[end:])
		end += w
	}
	return s[:end]
}

// find is the place of an operation among those that wrote here.
func (t *Text) find(id *op.ID) (uint32, bool) {
	if i, ok := t.index.Find(Hash(id), func(i uint32) bool { return t.ops[i].op.ID == *id }); ok {
		return uint32(len(t.past.ids)) + i, true
	}
	return t.past.number(id)
}

// count is how many operations wrote here.
func (t *Text) count() uint32 { return uint32(len(t.past.ids) + len(t.ops)) }

// op is an operation by its number: those that were loaded come first.
func (t *Text) op(i uint32) *textOp {
	if n := uint32(len(t.past.ids)); i >= n {
		return &t.ops[i-n]
	}
	return t.past.op(i)
}

// peek is op for who changes nothing of it.
func (t *Text) peek(i uint32) textOp {
	if n := uint32(len(t.past.ids)); i >= n {
		return t.ops[i-n]
	}
	return t.past.peek(i)
}

func (t *Text) id(i uint32) *op.ID {
	if n := uint32(len(t.past.ids)); i >= n {
		return &t.ops[i-n].op.ID
	}
	return &t.past.ids[i]
}

// link is the chain of an operation, and its place there.
func (t *Text) link(i uint32) (chain uint32, seq uint64) {
	if n := uint32(len(t.past.ids)); i >= n {
		o := &t.ops[i-n]
		return o.chain, o.op.Seq
	}
	return t.past.link(i)
}

// intern gives an operation its place.
func (t *Text) intern(w Write) uint32 {
	if i, ok := t.find(&w.Op.ID); ok {
		t.op(i).op = w.Op // it may have been loaded after another mutation of it
		return i
	}
	i := t.count()
	n := t.chainOf(w)
	c := &t.chains[n]
	if c.last != 0 {
		_, seq := t.link(c.last - 1)
		c.forked = c.forked || seq >= w.Op.Seq
	}
	t.ops = push(t.ops, textOp{op: w.Op, chain: n, before: c.last, hash: uint32(Hash(&w.Op.ID)), void: w.Void})
	if last := t.waits.list(&w.Op.ID, 0); last != nil {
		t.op(i).waiter = *last
	}
	c.last = i + 1
	t.index.Add(Hash(&w.Op.ID), func(i uint32) uint64 { return uint64(t.ops[i].hash) })
	return i
}

func (t *Text) chainOf(w Write) uint32 {
	same := func(i uint32) bool {
		if i >= uint32(len(t.chains)) {
			return false
		}
		c := &t.chains[i]
		return c.incarnation == w.Op.Incarnation && c.device == w.Op.Device && *c.author == *w.Author
	}
	if same(t.chain) {
		return t.chain
	}
	h := (&chain{author: w.Author, device: w.Op.Device, incarnation: w.Op.Incarnation}).hash()
	i, ok := t.chainAt.Find(h, same)
	if !ok {
		i = uint32(len(t.chains))
		t.chains = append(t.chains, chain{author: w.Author, device: w.Op.Device, incarnation: w.Op.Incarnation})
		t.chainAt.Add(h, func(i uint32) uint64 { return t.chains[i].hash() })
	}
	t.chain = i
	return i
}

func (c *chain) hash() uint64 {
	h := c.incarnation
	for _, k := range [...]*op.Key{c.author, &c.device} {
		for i := 0; i < len(k); i += 8 {
			h = (h ^ binary.LittleEndian.Uint64(k[i:])) * 0x9e3779b97f4a7c15
			h ^= h >> 29
		}
	}
	return h
}

// compareKeys orders chars by (identity, device, incarnation, seq, operation, offset).
func (t *Text) compareKeys(a, b char) int {
	i, x, _ := t.origin(a)
	k, y, _ := t.origin(b)
	if i == k {
		return cmp.Compare(x, y)
	}
	m, p := t.link(i)
	n, q := t.link(k)
	if m != n {
		return t.chains[m].compare(&t.chains[n])
	}
	return cmp.Or(cmp.Compare(p, q), t.id(i).Compare(*t.id(k)))
}

func (c *chain) compare(d *chain) int {
	return cmp.Or(c.author.Compare(*d.author), bytes.Compare(c.device[:], d.device[:]), cmp.Compare(c.incarnation, d.incarnation))
}
