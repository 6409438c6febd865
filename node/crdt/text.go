package crdt

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Text is a FugueMax text (Weidner, Kleppmann: "The Art of the Fugue: Minimizing Interleaving in Collaborative Text
// Editing", 2023, §4). Its characters form a tree that is read in order: left children, the character, right children.
// A character inserted between the origins left and right is a left child of right if right has the same left origin,
// and otherwise a right child of left. Left siblings ascend by key. Right siblings descend by the position of their
// right origin, then ascend by key. The key is (identity, device, incarnation, seq, operation, offset).
//
// Characters get local numbers (char) in order of arrival; nothing that leaves the node depends on them. Adjacent
// characters with consecutive numbers form a run. Runs are the nodes of a balanced tree (order.go), so every edit,
// local or remote, costs O(log n). Of the FugueMax tree, only what the runs do not imply is stored: the children of
// characters that have any besides the next char.
//
// Characters of invalidated operations remain as hidden anchors, and the deletions of such operations do not count. An
// insertion waits until its origins arrive, and a deletion applies whenever its characters arrive. Every set of
// operations therefore yields exactly one text.
type Text struct {
	order
	loaded       loadedState // what LoadText restored
	ops          []textOp    // operations applied since
	index        Table       // of ops, by id
	spans        []span      // of the chars applied since, ascending
	spanAt       []uint32    // the span of every stride-th of these chars
	chains       []chain
	chainAt      Table
	chain        uint32 // chain of the last operation applied
	children     children
	waits        waitList             // insertions that wait for an origin
	released     uint32               // see Released
	earlyDeletes map[op.ID][]deletion // by target operation, if some of its characters were missing
	marks        []writeRef           // effective marks, ascending
	markIndex    *markIndex           // nil until marks are read, and after one is invalidated
	hidesMarks   func(op.ID) bool     // nil outside Without and Hiding
	lastString   *lastString          // nil unless String has read a long text
	writes       uint32               // number of effective writes
	parts        []part               // buffer for the next draft
	target       *op.Mutation         // any write to this text; gives its element and property
}

// char is a character's number on this replica, from 1. As a left origin 0 is the start, and as a right origin the end.
type char uint32

// textOp is an operation that wrote to this text.
type textOp struct {
	op     *op.Operation
	chain  uint32
	prev   uint32   // the chain's previous operation, plus one
	first  piece    // the first characters that it inserted here
	hash   uint32   // of its id; all that the index needs when it grows
	more   *[]piece // further pieces, ascending; usually nil
	waiter uint32   // the last insertion that waits for its first character, plus one
	void   bool
}

func (o *textOp) rest() []piece {
	if o.more == nil {
		return nil
	}
	return *o.more
}

// chain is an author's chain, with its latest operation on this text.
type chain struct {
	author      *op.Key
	device      op.Key
	incarnation uint64
	last        uint32 // operation number plus one
	forked      bool   // its operations here are not in seq order, or NoteForks said so
}

// piece maps a range of an operation's offsets to chars.
type piece struct {
	offset, n uint32
	base      char
}

type deletion struct {
	op        uint32
	offset, n uint32
}

// Apply applies a text mutation.
func (t *Text) Apply(w Write) {
	if w.Mutation().Code == op.TextMark {
		if !w.Void {
			t.writes++
			m := writeRef{w.Op, w.Index}
			at, _ := slices.BinarySearchFunc(t.marks, m, writeRef.compare)
			t.marks = slices.Insert(t.marks, at, m)
			if t.markIndex != nil {
				t.markIndex.pending = append(t.markIndex.pending, m)
			}
		}
		return
	}
	t.loaded.unchanged = false
	if w.Again {
		t.revive(w)
		return
	}
	i := t.intern(w)
	if !w.Void {
		t.writes++
	}
	m := w.Mutation()
	t.target = m
	var from, to char // adjacent deletions are merged, so that text typed key by key stays one run
	hide := func(c char, n uint32) {
		if c != to {
			if from < to {
				t.updateChars(from, uint32(to-from), func(r *run) { r.deletions++ })
			}
			from = c
		}
		to = c + char(n)
	}
	for k := range m.Edits {
		if e := &m.Edits[k]; e.Insert {
			t.insert(editRef{i, w.Index, uint32(k)}, e)
		} else if !w.Void {
			t.delete(i, e, hide)
		}
	}
	hide(0, 0)
}

// Void hides the characters that a mutation inserted, and undoes its deletions.
func (t *Text) Void(w Write) {
	t.writes--
	if w.Mutation().Code == op.TextMark {
		if at, ok := slices.BinarySearchFunc(t.marks, writeRef{w.Op, w.Index}, writeRef.compare); ok {
			t.marks = slices.Delete(t.marks, at, at+1)
			t.markIndex = nil
		}
		return
	}
	t.loaded.unchanged = false
	i, _ := t.find(&w.Op.ID)
	o := t.op(i)
	o.void = true
	t.updateInserted(o, func(r *run) { r.flags |= isVoid })
	m := w.Mutation()
	for k := range m.Edits {
		if e := &m.Edits[k]; !e.Insert {
			t.updateRange(e.At.Op, e.At.Offset, e.N, func(r *run) { r.deletions-- })
		}
	}
}

// revive shows the characters that an invalidated mutation inserted, and reapplies its deletions.
func (t *Text) revive(w Write) {
	t.writes++
	i, _ := t.find(&w.Op.ID)
	o := t.op(i)
	o.void = false
	t.updateInserted(o, func(r *run) { r.flags &^= isVoid })
	edits := w.Mutation().Edits
	for k := range edits { // drop its early deletions, which delete saves again below
		if id := edits[k].At.Op; t.earlyDeletes[id] != nil {
			if t.earlyDeletes[id] = slices.DeleteFunc(t.earlyDeletes[id], func(d deletion) bool { return d.op == i }); len(t.earlyDeletes[id]) == 0 {
				delete(t.earlyDeletes, id)
			}
		}
	}
	for k := range edits {
		if e := &edits[k]; !e.Insert {
			t.delete(i, e, func(c char, n uint32) { t.updateChars(c, n, func(r *run) { r.deletions++ }) })
		}
	}
}

// Present reports whether there is any effective write. An emptied text is present.
func (t *Text) Present() bool { return t.writes > 0 }

// Len returns the number of visible characters.
func (t *Text) Len() int { return int(t.visible()) }

// AppendCBOR appends the visible text or, if it has marks, an array of the text and its marks, each [from, to, name,
// value].
func (t *Text) AppendCBOR(dst []byte) []byte {
	marked := t.Marks()
	if len(marked) == 0 {
		return t.appendText(dst)
	}
	return AppendMarks(t.appendText(AppendHead(dst, MajorArray, 2)), marked)
}

func (t *Text) appendText(dst []byte) []byte {
	var head [9]byte
	start := len(dst)
	dst = slices.Grow(dst, len(head)+t.Len())
	t.each(func(s string) { dst = append(dst, s...) })
	return slices.Insert(dst, start, AppendHead(head[:0], MajorText, uint64(len(dst)-start))...)
}

// each passes the visible text to f in pieces.
func (t *Text) each(f func(string)) {
	if t.loaded.unchanged {
		f(t.loaded.text)
		return
	}
	t.eachUnder(t.root, f)
}

// read passes the content of n consecutive chars of a run to f.
func (t *Text) read(c char, n uint32, f func(string)) {
	if c <= t.loaded.chars {
		t.readLoaded(c, n, f)
		return
	}
	for n > 0 {
		s := t.spanOf(c)
		e := t.edit(s.editRef)
		from := uint32(c - s.base)
		took := min(n, e.N-from)
		f(substring(e.Text, e.N, from, took))
		c, n = c+char(took), n-took
	}
}

// substring returns n runes from rune index from on, of a string of size runes.
func substring(s string, size, from, n uint32) string {
	if len(s) == int(size) {
		return s[from : from+n]
	}
	s = s[runeBytes(s, from):]
	return s[:runeBytes(s, n)]
}

// runeBytes returns the size of the first n runes of a string. It passes over ASCII eight bytes at a time.
func runeBytes(s string, n uint32) (size int) {
	for n > 0 {
		if n >= 8 && len(s)-size >= 8 && binary.LittleEndian.Uint64([]byte(s[size:size+8]))&0x8080808080808080 == 0 {
			size += 8
			n -= 8
			continue
		}
		_, w := utf8.DecodeRuneInString(s[size:])
		size += w
		n--
	}
	return size
}

// find returns the number of an operation that wrote to this text.
func (t *Text) find(id *op.ID) (uint32, bool) {
	if i, ok := t.index.Find(Hash(id), func(i uint32) bool { return t.ops[i].op.ID == *id }); ok {
		return uint32(len(t.loaded.ids)) + i, true
	}
	return t.loaded.number(id)
}

// count returns the number of operations that wrote to this text.
func (t *Text) count() uint32 { return uint32(len(t.loaded.ids) + len(t.ops)) }

// op returns an operation by number. Loaded operations come first.
func (t *Text) op(i uint32) *textOp {
	if n := uint32(len(t.loaded.ids)); i >= n {
		return &t.ops[i-n]
	}
	return t.loaded.op(i)
}

// peek is like op, but returns a copy and caches nothing.
func (t *Text) peek(i uint32) textOp {
	if n := uint32(len(t.loaded.ids)); i >= n {
		return t.ops[i-n]
	}
	return t.loaded.peek(i)
}

func (t *Text) id(i uint32) *op.ID {
	if n := uint32(len(t.loaded.ids)); i >= n {
		return &t.ops[i-n].op.ID
	}
	return &t.loaded.ids[i]
}

// chainPos returns an operation's chain and seq.
func (t *Text) chainPos(i uint32) (chain uint32, seq uint64) {
	if n := uint32(len(t.loaded.ids)); i >= n {
		o := &t.ops[i-n]
		return o.chain, o.op.Seq
	}
	return t.loaded.chainPos(i)
}

// intern returns an operation's number, and assigns one if it is new.
func (t *Text) intern(w Write) uint32 {
	if i, ok := t.find(&w.Op.ID); ok {
		t.op(i).op = w.Op // it may have been loaded with another of its mutations
		return i
	}
	i := t.count()
	n := t.chainOf(w)
	c := &t.chains[n]
	if c.last != 0 {
		_, seq := t.chainPos(c.last - 1)
		c.forked = c.forked || seq >= w.Op.Seq
	}
	t.ops = push(t.ops, textOp{op: w.Op, chain: n, prev: c.last, hash: uint32(Hash(&w.Op.ID)), void: w.Void})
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
	m, p := t.chainPos(i)
	n, q := t.chainPos(k)
	if m != n {
		return t.chains[m].compare(&t.chains[n])
	}
	return cmp.Or(cmp.Compare(p, q), t.id(i).Compare(*t.id(k)))
}

func (c *chain) compare(d *chain) int {
	return cmp.Or(c.author.Compare(*d.author), bytes.Compare(c.device[:], d.device[:]), cmp.Compare(c.incarnation, d.incarnation))
}
