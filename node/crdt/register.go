package crdt

import (
	"slices"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Register is a last-writer-wins register: the greatest (time, clock, operation id, mutation index) wins. Losing writes
// are kept, at 24 bytes each, because the winner may be invalidated.
type Register struct {
	winner stamped
	losers *[]stamped // usually nil: most registers are written once
}

// Value returns the current value, or false if there is none.
func (r *Register) Value() (cbor.RawMessage, bool) {
	if r.winner.op == nil {
		return nil, false
	}
	return r.winner.mutation().Value, true
}

// Last returns the winning write, or nil.
func (r *Register) Last() *op.Mutation {
	if r.winner.op == nil {
		return nil
	}
	return r.winner.mutation()
}

// Apply applies a write.
func (r *Register) Apply(w Write) {
	if w.Void {
		return
	}
	m := w.stamped()
	if r.winner.op == nil {
		r.winner = m
		return
	}
	if r.winner.compare(m) < 0 {
		r.winner, m = m, r.winner
	}
	if r.losers == nil {
		r.losers = new([]stamped)
	}
	*r.losers = append(*r.losers, m)
}

// Void undoes a write.
func (r *Register) Void(w Write) {
	m := w.ref()
	if r.winner.writeRef != m {
		if r.losers != nil {
			*r.losers = slices.DeleteFunc(*r.losers, func(l stamped) bool { return l.writeRef == m })
		}
		return
	}
	r.winner = stamped{}
	if r.losers == nil || len(*r.losers) == 0 {
		return
	}
	i := 0
	for k, l := range *r.losers {
		if (*r.losers)[i].compare(l) < 0 {
			i = k
		}
	}
	r.winner = (*r.losers)[i]
	*r.losers = slices.Delete(*r.losers, i, i+1)
}

// Present reports whether there is any effective write.
func (r *Register) Present() bool { return r.winner.op != nil }

// AppendCBOR appends the value as it was written.
func (r *Register) AppendCBOR(dst []byte) []byte { return append(dst, r.winner.mutation().Value...) }

func randomRegister(_ Value, draw func(int) int) op.Mutation {
	return op.Mutation{Code: op.Register, Value: randomValue(draw)}
}

// randomValue returns one of a few values, so that equal values are common.
func randomValue(draw func(int) int) cbor.RawMessage {
	switch n := draw(8); n {
	case 0:
		return cbor.RawMessage{0xf6}
	case 1:
		return cbor.RawMessage{0x82, 0x01, 0x61, 'a'}
	default:
		return AppendHead(nil, MajorUint, uint64(1)<<(n*5))
	}
}
