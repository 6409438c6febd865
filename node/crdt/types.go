package crdt

import (
	"bytes"
	"cmp"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Write is one mutation of one operation, as passed to a Value.
type Write struct {
	Op     *op.Operation
	Author *op.Key // the author's identity; only texts and lists use it
	Time   int64   // orders it before its clock does, except in a text; Void ignores it
	Index  uint8   // of the mutation in the operation
	Void   bool    // invalidated: only texts and lists keep it, as an anchor
	Again  bool    // it was applied before, and has been invalidated until now
}

// Mutation returns the write's mutation.
func (w Write) Mutation() *op.Mutation { return &w.Op.Mutations[w.Index] }

// Value is the state of one property in one value type.
type Value interface {
	Apply(w Write)                // applies a mutation of this type: once, or with Again after invalidation
	Void(w Write)                 // undoes an effective mutation
	Present() bool                // reports whether there is any effective write
	AppendCBOR(dst []byte) []byte // appends the value in core-deterministic CBOR; only if Present
}

// Type describes a value type.
type Type struct {
	Name  string    // its name in the canonical state
	Codes []op.Code // the mutations that write it
	New   func() Value
	// Random generates a mutation that an author who sees v might make. draw returns a number in [0, n). The caller
	// sets Element and Prop. It is used for property tests and load generation.
	Random func(v Value, draw func(n int) int) op.Mutation
}

// Types lists the value types.
func Types() []Type {
	return []Type{
		{"register", []op.Code{op.Register}, func() Value { return new(Register) }, randomRegister},
		{"set", []op.Code{op.SetAdd, op.SetRemove}, func() Value { return new(Set) }, randomSet},
		{"counter", []op.Code{op.CounterAdd}, func() Value { return new(Counter) }, randomCounter},
		{"text", []op.Code{op.Text, op.TextMark}, func() Value { return new(Text) }, randomMark},
		{"values", []op.Code{op.Assign}, func() Value { return new(Values) }, randomValues},
		{"map", []op.Code{op.MapPut, op.MapRemove}, func() Value { return new(Map) }, randomMap},
		{"tree", []op.Code{op.TreeMove, op.TreeRemove}, func() Value { return new(Tree) }, randomTree},
		{"list", []op.Code{op.ListInsert, op.ListMove, op.ListSet, op.ListRemove}, func() Value { return new(List) }, randomList},
	}
}

// writeRef refers to a write in 16 bytes.
type writeRef struct {
	op    *op.Operation
	index uint8
}

func (m writeRef) mutation() *op.Mutation { return &m.op.Mutations[m.index] }

// compare orders writes by (clock, operation id, mutation index).
func (m writeRef) compare(o writeRef) int {
	if c := cmp.Compare(m.op.Clock, o.op.Clock); c != 0 {
		return c
	}
	if m.op != o.op {
		if c := bytes.Compare(m.op.ID[:], o.op.ID[:]); c != 0 {
			return c
		}
	}
	return cmp.Compare(m.index, o.index)
}

// stamped is a write with its time, in 24 bytes.
type stamped struct {
	writeRef
	time int64
}

func (w Write) ref() writeRef    { return writeRef{w.Op, w.Index} }
func (w Write) stamped() stamped { return stamped{w.ref(), w.Time} }

// compare orders writes by (time, clock, operation id, mutation index): the last writer is the greatest.
func (m stamped) compare(o stamped) int {
	if m.time != o.time {
		return cmp.Compare(m.time, o.time)
	}
	return m.writeRef.compare(o.writeRef)
}

// push is like append, but doubles a full slice. append grows a long slice by a quarter, which copies each item about
// five times.
func push[T any](s []T, x T) []T {
	if len(s) == cap(s) {
		s = append(make([]T, 0, 2*len(s)), s...)
	}
	return append(s, x)
}

// CBOR major types for AppendHead.
const (
	MajorUint  = 0
	MajorNint  = 1
	MajorBytes = 2
	MajorText  = 3
	MajorArray = 4
	MajorMap   = 5
)

// AppendHead appends the head of a CBOR item in its shortest form.
func AppendHead(dst []byte, major byte, n uint64) []byte {
	major <<= 5
	switch {
	case n < 24:
		return append(dst, major|byte(n))
	case n < 1<<8:
		return append(dst, major|24, byte(n))
	case n < 1<<16:
		return append(dst, major|25, byte(n>>8), byte(n))
	case n < 1<<32:
		return append(dst, major|26, byte(n>>24), byte(n>>16), byte(n>>8), byte(n))
	}
	return append(dst, major|27, byte(n>>56), byte(n>>48), byte(n>>40), byte(n>>32), byte(n>>24), byte(n>>16), byte(n>>8), byte(n))
}
