package crdt

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// loadedState is the part of a text that was loaded (see LoadText) rather than applied: its operations in batches, and
// the content of the characters that were visible. An operation itself is looked up only to view an older version or to
// undo a deletion.
type loadedState struct {
	idIndex
	batches   []opBatch
	chars     char      // the last loaded char
	text      string    // the visible text at load time
	runTexts  []runText // indexed by run
	unchanged bool      // text is still the current visible text
	find      func(op.ID) *op.Operation
	ops       map[uint32]*textOp // operations materialized since loading
}

// opBatch is a range of consecutive operations of one chain that each inserted the same number of characters, or one
// piece of a single operation. Batches ascend by operation and by char.
type opBatch struct {
	op, n      uint32
	base       char
	charsPerOp uint32 // characters per operation
	offset     uint32 // of the first character in its operation
	chain      uint32
	prev       uint32 // the chain's previous operation, plus one
	void       bool
	seq        uint64 // of the first operation
}

// runText locates a run's content in loadedState.text. It is empty if the run was hidden.
type runText struct {
	start    char
	n        uint32
	from, to uint32
}

// textOf returns the content of n consecutive chars of a run, or false if they were hidden at load time. Most runs keep
// the number that they were loaded with, which saves a search.
func (p *loadedState) textOf(run uint32, c char, n uint32) (string, bool) {
	if run >= uint32(len(p.runTexts)) {
		at, here := slices.BinarySearchFunc(p.runTexts, c, func(x runText, c char) int { return cmp.Compare(x.start, c) })
		if run = uint32(at); !here {
			run--
		}
	}
	x := &p.runTexts[run]
	if uint32(c-x.start) >= x.n {
		return "", false
	}
	return substring(p.text[x.from:x.to], x.n, uint32(c-x.start), n), true
}

// batchOf returns the index of an operation's first batch.
func (p *loadedState) batchOf(i uint32) int {
	at, _ := slices.BinarySearchFunc(p.batches, i, func(x opBatch, i uint32) int {
		if x.op+x.n <= i {
			return -1
		}
		return 1
	})
	return at
}

func (p *loadedState) chainPos(i uint32) (chain uint32, seq uint64) {
	x := &p.batches[p.batchOf(i)]
	return x.chain, x.seq + uint64(i-x.op)
}

func (p *loadedState) origin(c char) (i, offset, n uint32) {
	at, _ := slices.BinarySearchFunc(p.batches, c, func(x opBatch, c char) int {
		if x.base <= c {
			return -1
		}
		return 1
	})
	x := &p.batches[at-1]
	k := uint32(c - x.base)
	return x.op + k/x.charsPerOp, x.offset + k%x.charsPerOp, x.charsPerOp - k%x.charsPerOp
}

// op materializes a loaded operation as a textOp, which the caller may modify.
func (p *loadedState) op(i uint32) *textOp {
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

// peek is like op, but returns a copy and caches nothing.
func (p *loadedState) peek(i uint32) textOp {
	if o := p.ops[i]; o != nil {
		return *o
	}
	at := p.batchOf(i)
	x := &p.batches[at]
	o := textOp{chain: x.chain, prev: x.prev, void: x.void}
	if i > x.op {
		o.prev = i
	}
	if x.charsPerOp > 0 {
		o.first = piece{x.offset, x.charsPerOp, x.base + char((i-x.op)*x.charsPerOp)}
	}
	for at++; at < len(p.batches) && p.batches[at].op == i; at++ {
		if o.more == nil {
			o.more = new([]piece)
		}
		x := &p.batches[at]
		*o.more = append(*o.more, piece{x.offset, x.charsPerOp, x.base})
	}
	return o
}

// operation returns the full operation with a number. If it cannot be found, the result is a stand-in without
// mutations.
func (t *Text) operation(i uint32) *op.Operation {
	o := t.op(i)
	if o.op == nil {
		id := *t.id(i)
		if o.op = t.loaded.find(id); o.op == nil {
			c := &t.chains[o.chain]
			_, seq := t.chainPos(i)
			o.op = &op.Operation{ID: id, Header: op.Header{Device: c.device, Incarnation: c.incarnation, Seq: seq}}
		}
	}
	return o.op
}

// readLoaded passes the content of loaded chars to f. Chars that were hidden at load time are read from their
// operations, or are U+FFFD if that fails.
func (t *Text) readLoaded(c char, n uint32, f func(string)) {
	p := &t.loaded
	if s, ok := p.textOf(t.runOf[c], c, n); ok {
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

// editAt returns the insertion that contains an offset of an operation, or nil.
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
