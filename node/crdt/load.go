package crdt

import (
	"bytes"
	"errors"
	"fmt"
	"math"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// LoadText makes a text of what Save gave: from then on it does what the saved one does. Find gives an operation by its id, or
// nil; those that mark or wait must be there, and others are asked for only where a version is looked at or a deletion taken
// back. The bytes may be anybody's: they are refused if Save does not give the like, or if they hold more than so many
// characters, hidden ones too, of which each takes 8 bytes of memory. Who made them is believed as to what was written. The text
// keeps the ids and find.
func LoadText(state []byte, ops []op.ID, find func(op.ID) *op.Operation, most int) (*Text, error) {
	l := loader{t: new(Text), ids: ops, most: uint64(min(max(0, most), math.MaxInt32))}
	l.t.past.find = find
	if len(state) == 0 || state[0] != saved {
		return nil, errors.New("crdt: no saved text of this version")
	}
	all := column{b: state[1:]}
	for i := range l.columns {
		l.columns[i].b = all.bytes(all.uint())
	}
	if all.fault != "" || len(all.b) > 0 {
		return nil, errors.New("crdt: a saved text is cut off, or longer than its columns")
	}
	for _, read := range []func(){l.operations, l.head, l.hidden, l.places, l.text, l.waits, l.late, l.marks} {
		read()
		for i := range l.columns {
			if c := &l.columns[i]; c.fault != "" {
				return nil, fmt.Errorf("crdt: a saved text: %s: %s", columnName(i), c.fault)
			}
		}
	}
	for i := range l.columns {
		if n := len(l.columns[i].b); n > 0 {
			return nil, fmt.Errorf("crdt: a saved text: %s: %d bytes are left over", columnName(i), n)
		}
	}
	if n := len(l.ids) - len(l.t.past.ids) - len(l.extra); n > 0 {
		return nil, fmt.Errorf("crdt: a saved text: %d operations do nothing", n)
	}
	return l.t, nil
}

type loader struct {
	t       *Text
	columns [columns]column
	ids     []op.ID
	most    uint64
	extra   map[op.ID]bool // operations that did not write
	chars   char
	cuts    bitmap // chars that begin a run
	deleted []deletedChars
	line    []uint32 // the runs in order
}

// deletedChars reach up to the next ones.
type deletedChars struct {
	from  char
	times uint32
}

func (l *loader) repeats(column int) repeats { return repeats{column: &l.columns[column]} }

func (l *loader) operations() {
	t := l.t
	for c := &l.columns[colChains]; len(c.b) > 0; {
		b := c.bytes(64)
		if b == nil {
			return
		}
		x := chain{author: new(op.Key), device: op.Key(b[32:]), incarnation: c.uint()}
		*x.author = op.Key(b)
		h := x.hash()
		if _, twice := t.chainAt.Find(h, func(i uint32) bool { return t.chains[i].compare(&x) == 0 }); twice {
			c.fail("one stands there twice")
			return
		}
		t.chains = append(t.chains, x)
		t.chainAt.Add(h, func(i uint32) uint64 { return t.chains[i].hash() })
	}
	links, seqs, sizes, voids := l.repeats(colLinks), l.repeats(colSeqs), l.repeats(colSizes), l.repeats(colVoids)
	odd := oddOperations{column: &l.columns[colPieces]}
	odd.next(0)
	known, last := uint64(0), make([]uint64, len(t.chains))
	i, base := uint32(0), uint64(1)
	t.past.lots = make([]lot, 0, len(links.b)+len(seqs.b)+len(sizes.b)+len(voids.b)) // each begins with a number of one of these
	for links.more() {
		if !seqs.more() || !sizes.more() || !voids.more() {
			links.fail("other columns are of fewer operations")
			return
		}
		n := min(links.n, seqs.n, sizes.n, voids.n, uint64(len(l.ids))-uint64(i))
		if seqs.value != 0 || i == odd.at {
			n = min(n, 1)
		} else if odd.at > i {
			n = min(n, uint64(odd.at-i))
		}
		k := links.value
		switch {
		case n == 0:
			links.fail("more than %d operations", len(l.ids))
		case k >= uint64(len(t.chains)) || k > known:
			links.fail("chain %d comes before its turn", k)
		case voids.value > 1:
			voids.fail("%d is neither yes nor no", voids.value)
		case sizes.value > l.most || base+n*sizes.value > l.most+1:
			sizes.fail("more than %d characters", l.most)
		}
		if links.fault != "" || voids.fault != "" || sizes.fault != "" {
			return
		}
		if k == known {
			known++
		}
		c := &t.chains[k]
		seq := last[k] + 1 + uint64(unzigzag(seqs.value))
		lots := append(t.past.lots, lot{})
		x := &lots[len(lots)-1] // filled in place: to copy what was just written field by field stalls
		x.op, x.n, x.base, x.each, x.chain, x.before, x.void, x.seq = i, uint32(n), char(base), uint32(sizes.value), uint32(k), c.last, voids.value == 1, seq
		if i == odd.at {
			lots = odd.pieces(t.past.lots, *x)
			odd.next(i + 1)
		}
		t.past.lots = lots
		c.forked = c.forked || c.last != 0 && last[k] >= seq
		i, base, last[k] = i+uint32(n), base+n*sizes.value, seq+n-1
		c.last, t.chain = i, uint32(k)
		links.n, seqs.n, sizes.n, voids.n = links.n-n, seqs.n-n, sizes.n-n, voids.n-n
	}
	if odd.at != math.MaxUint32 || seqs.n+sizes.n+voids.n > 0 || known < uint64(len(t.chains)) {
		links.fail("other columns are of more operations")
		return
	}
	var ok bool
	if t.past.roll, ok = rollOf(l.ids[:i:i]); !ok {
		links.fail("an operation is named twice, or not by its hash")
	}
	l.chars = char(base - 1)
	t.past.chars = l.chars
	l.cuts = make(bitmap, l.chars/64+1+1)
	l.cuts.set(l.chars + 1)
}

// oddOperations reads which operations have other offsets here than 0, 1, 2, …
type oddOperations struct {
	*column
	at uint32 // the next one
}

func (o *oddOperations) next(from uint32) {
	o.at = math.MaxUint32
	if len(o.b) > 0 {
		o.at = from + uint32(o.upTo(uint64(math.MaxUint32-1-from)))
	}
}

func (o *oddOperations) pieces(lots []lot, x lot) []lot {
	size, end := x.each, uint64(0)
	ranges := o.uint()
	if ranges == 0 {
		o.fail("operation %d has no ranges", x.op)
	}
	for k := range ranges {
		gap, n := o.upTo(math.MaxInt32), uint32(o.upTo(uint64(size)))
		if n == 0 || gap == 0 && (k > 0 || n == size) {
			o.fail("ranges of operation %d are not as few as can be", x.op)
			return lots
		}
		end += gap
		if end+uint64(n) > math.MaxInt32 {
			o.fail("operation %d has too many characters", x.op)
			return lots
		}
		x.each, x.offset = n, uint32(end)
		lots = append(lots, x)
		x.base, end, size = x.base+char(n), end+uint64(n), size-n
	}
	if size > 0 {
		o.fail("ranges of operation %d are shorter than it", x.op)
	}
	return lots
}

func (l *loader) head() {
	c := &l.columns[colHead]
	l.t.writes = uint32(c.upTo(math.MaxUint32))
	if len(l.t.past.ids) > 0 {
		if b := c.bytes(33); b != nil {
			l.t.home = &op.Mutation{Element: op.Element(b), Prop: string(c.b)}
			c.b = nil
		}
	}
}

// mention is the operation of a number, of which those that did not write are numbered as they are mentioned.
func (l *loader) mention(c *column) (id op.ID, ok bool) {
	n, wrote := c.uint(), uint64(len(l.t.past.ids))
	next := wrote + uint64(len(l.extra))
	if n > next || n >= uint64(len(l.ids)) {
		c.fail("operation %d comes before its turn", n)
		return id, false
	}
	id = l.ids[n]
	if n == next {
		if _, twice := l.t.find(&id); twice || l.extra[id] {
			c.fail("operation %d is named twice", n)
			return id, false
		}
		if l.extra == nil {
			l.extra = map[op.ID]bool{}
		}
		l.extra[id] = true
	}
	return id, true
}

func (l *loader) waits() {
	t, last := l.t, pending{}
	for c := &l.columns[colWaits]; len(c.b) > 0; {
		p := pending{uint32(c.upTo(math.MaxUint32)), uint8(c.upTo(math.MaxUint8)), uint16(c.upTo(math.MaxUint16))}
		if p.op >= t.count() || !t.waits.idle() && last.compare(p) >= 0 {
			c.fail("operation %d does not write, or not after the one before", p.op)
			return
		}
		last = p
		o := t.operation(p.op)
		if int(p.mutation) >= len(o.Mutations) || !l.here(&o.Mutations[p.mutation], op.Text) || int(p.edit) >= len(o.Mutations[p.mutation].Edits) {
			c.fail("operation %v is not to be had, or writes something else", o.ID)
			return
		}
		e := &o.Mutations[p.mutation].Edits[p.edit]
		x := p.insertion(e)
		if !e.Insert || e.N == 0 || t.mark(o.ID, e.Offset, e.N, func(*run) {}) > 0 || t.anchor(&x) {
			c.fail("edit %d of operation %v does not wait", p.edit, o.ID)
			return
		}
	}
}

// here tells whether a mutation is one of this text.
func (l *loader) here(m *op.Mutation, code op.Code) bool {
	home := l.t.home
	return m.Code == code && (home == nil || m.Element == home.Element && m.Prop == home.Prop)
}

func (l *loader) late() {
	t, last := l.t, op.ID{}
	for c := &l.columns[colLate]; len(c.b) > 0; {
		id, ok := l.mention(c)
		if !ok {
			return
		}
		d := deletion{uint32(c.upTo(math.MaxUint32)), uint32(c.upTo(math.MaxUint32)), uint32(c.upTo(math.MaxUint32))}
		if d.op >= t.count() || d.n == 0 || bytes.Compare(id[:], last[:]) < 0 {
			c.fail("a deletion is of nothing, by nobody or out of order")
			return
		}
		if t.late == nil {
			t.late = map[op.ID][]deletion{}
		}
		t.late[id], last = append(t.late[id], d), id
	}
}

func (l *loader) marks() {
	t := l.t
	for c := &l.columns[colMarks]; len(c.b) > 0; {
		id, ok := l.mention(c)
		index := c.upTo(math.MaxUint8)
		if !ok {
			return
		}
		o := t.past.find(id)
		if o == nil || o.ID != id || index >= uint64(len(o.Mutations)) || !l.here(&o.Mutations[index], op.TextMark) || len(o.Mutations[index].Edits) != 1 {
			c.fail("operation %v is not to be had, or marks something else", id)
			return
		}
		m := mark{o, uint8(index)}
		if n := len(t.marks); n > 0 && t.marks[n-1].compare(m) >= 0 {
			c.fail("operation %v is not after the one before", id)
			return
		}
		t.marks = append(t.marks, m)
	}
}
