package crdt

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// past is what of a text was loaded (load.go) and not applied: its operations in lots, and its characters without what those
// say that were hidden. An operation is only asked for where a version is looked at or a deletion taken back.
type past struct {
	roll
	lots     []lot
	chars    char      // the last one
	text     string    // what the visible ones say, in order
	passages []passage // by run
	whole    bool      // the text is still the visible one
	find     func(op.ID) *op.Operation
	ops      map[uint32]*textOp // that somebody asked for since
}

// lot is a range of operations that follow each other in one chain, each with as many characters here as the others; or a
// piece of one operation's. Lots ascend by operation and by char.
type lot struct {
	op, n  uint32
	base   char
	each   uint32 // characters
	offset uint32 // of the first one in its operation
	chain  uint32
	before uint32 // the chain's operation before these, plus one
	void   bool
	seq    uint64 // of the first
}

// passage is the text, between two places, of a run that was visible; of others it is empty.
type passage struct {
	start    char
	n        uint32
	from, to uint32
}

// said is what visible successive chars of a run said; false if they were hidden. Most runs still have their number.
func (p *past) said(run uint32, c char, n uint32) (string, bool) {
	if run >= uint32(len(p.passages)) {
		at, here := slices.BinarySearchFunc(p.passages, c, func(x passage, c char) int { return cmp.Compare(x.start, c) })
		if run = uint32(at); !here {
			run--
		}
	}
	x := &p.passages[run]
	if uint32(c-x.start) >= x.n {
		return "", false
	}
	return substring(p.text[x.from:x.to], x.n, uint32(c-x.start), n), true
}

// lotOf is the place of an operation's first lot.
func (p *past) lotOf(i uint32) int {
	at, _ := slices.BinarySearchFunc(p.lots, i, func(x lot, i uint32) int {
		if x.op+x.n <= i {
			return -1
		}
		return 1
	})
	return at
}

func (p *past) link(i uint32) (chain uint32, seq uint64) {
	x := &p.lots[p.lotOf(i)]
	return x.chain, x.seq + uint64(i-x.op)
}

func (p *past) origin(c char) (i, offset, n uint32) {
	at, _ := slices.BinarySearchFunc(p.lots, c, func(x lot, c char) int {
		if x.base <= c {
			return -1
		}
		return 1
	})
	x := &p.lots[at-1]
	k := uint32(c - x.base)
	return x.op + k/x.each, x.offset + k%x.each, x.each - k%x.each
}

// op is an operation as the text holds one that came since.
func (p *past) op(i uint32) *textOp {
	o := p.ops[i]
	if o == nil {
		if p.ops == nil {
			p.ops = map[uint32]*textOp{}
		}
		o = new(textOp)
		*o = p.peek(i)
		p.ops[i] = o
	}
	return o
}

// peek is op for who changes nothing of it.
func (p *past) peek(i uint32) textOp {
	if o := p.ops[i]; o != nil {
		return *o
	}
	at := p.lotOf(i)
	x := &p.lots[at]
	o := textOp{chain: x.chain, before: x.before, void: x.void}
	if i > x.op {
		o.before = i
	}
	if x.each > 0 {
		o.first = piece{x.offset, x.each, x.base + char((i-x.op)*x.each)}
	}
	for at++; at < len(p.lots) && p.lots[at].op == i; at++ {
		if o.more == nil {
			o.more = new([]piece)
		}
		x := &p.lots[at]
		*o.more = append(*o.more, piece{x.offset, x.each, x.base})
	}
	return o
}

// operation is the whole operation of this number. In place of one that is not to be had there is one without mutations.
func (t *Text) operation(i uint32) *op.Operation {
	o := t.op(i)
	if o.op == nil {
		id := *t.id(i)
		if o.op = t.past.find(id); o.op == nil {
			c := &t.chains[o.chain]
			_, seq := t.link(i)
			o.op = &op.Operation{ID: id, Header: op.Header{Device: c.device, Incarnation: c.incarnation, Seq: seq}}
		}
	}
	return o.op
}

// recall hands over what loaded chars say, by their operations if they were hidden. What these do not tell is U+FFFD.
func (t *Text) recall(c char, n uint32, f func(string)) {
	p := &t.past
	if s, ok := p.said(t.where[c], c, n); ok {
		f(s)
		return
	}
	for n > 0 {
		i, offset, took := p.origin(c)
		s := "\uFFFD"
		if e := editAt(t.operation(i), offset); e != nil {
			took = min(n, took, e.N-(offset-e.Offset))
			s = substring(e.Text, e.N, offset-e.Offset, took)
		} else {
			took = min(n, took)
			s = strings.Repeat(s, int(took))
		}
		f(s)
		c, n = c+char(took), n-took
	}
}

// editAt is the insertion that holds an offset of an operation; nil if none does.
func editAt(o *op.Operation, offset uint32) *op.TextEdit {
	for k := range o.Mutations {
		if o.Mutations[k].Code != op.Text {
			continue
		}
		for j := range o.Mutations[k].Edits {
			if e := &o.Mutations[k].Edits[j]; e.Insert && offset-e.Offset < e.N {
				return e
			}
		}
	}
	return nil
}
