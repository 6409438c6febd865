package explain

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// toleranceMS is how far an operation's time may be ahead of that of its checkpoint.
const toleranceMS = 10_000

// byStamp returns the operations in the order in which writes to a register win, as long as no checkpoint caps a time. It
// sets ops.times, which are 0 before charter version 3.
func (ops *operations) byStamp() []*op.Operation {
	ops.times = map[*op.Operation]int64{}
	timed := map[op.SpaceID]bool{}
	for _, o := range ops.all {
		switch {
		case o.IsGenesis():
			timed[o.Space] = o.Charter.Version >= op.CharterV3
		case timed[o.Space] && o.Certified == nil:
			ops.times[o] = max(o.WallMS, 0)
		}
		for _, parent := range append([]op.ID{o.Prev}, o.Deps...) {
			ops.times[o] = max(ops.times[o], ops.times[ops.byID[parent]])
		}
	}
	return slices.SortedStableFunc(slices.Values(ops.all), func(a, b *op.Operation) int { return cmp.Compare(ops.times[a], ops.times[b]) })
}

// mayBeCapped reports whether the time of an operation is beyond the tolerance of the first certificate that follows it.
func (ops *operations) mayBeCapped(o *op.Operation) bool {
	first := slices.IndexFunc(ops.all, func(c *op.Operation) bool { return c.Certified != nil && c.Clock > o.Clock && ops.precedes(o, c) })
	return first >= 0 && ops.times[o]-toleranceMS > ops.all[first].Certified.TimeMS
}
