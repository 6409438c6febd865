package crdt

import "github.com/lifegraph-os/lgos-sim/node/op"

// Counter is the sum of all increments, with 64-bit wraparound.
type Counter struct {
	sum    int64
	writes uint32 // number of effective writes
}

// Value returns the current sum.
func (c *Counter) Value() int64 { return c.sum }

// Apply applies an increment.
func (c *Counter) Apply(w Write) {
	if !w.Void {
		c.sum += w.Mutation().Delta
		c.writes++
	}
}

// Void undoes an increment.
func (c *Counter) Void(w Write) {
	c.sum -= w.Mutation().Delta
	c.writes--
}

// Present reports whether there is any effective increment, even of zero.
func (c *Counter) Present() bool { return c.writes > 0 }

// AppendCBOR appends the sum.
func (c *Counter) AppendCBOR(dst []byte) []byte {
	if c.sum < 0 {
		return AppendHead(dst, MajorNint, uint64(^c.sum))
	}
	return AppendHead(dst, MajorUint, uint64(c.sum))
}

func randomCounter(_ Value, draw func(int) int) op.Mutation {
	delta := int64(draw(201) - 100)
	if draw(16) == 0 {
		delta <<= 56
	}
	return op.Mutation{Code: op.CounterAdd, Delta: delta}
}
