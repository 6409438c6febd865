package device

import "github.com/lifegraph-os/lgos-sim/gpu"

// prefixSum uses one core. A second would first need the sum of the first half, which costs as much as it saves.
func (c cpu) prefixSum(in gpu.Input) []byte {
	x := asWords(in.Arrays)
	out := make([]uint32, len(x))
	c.ops.Scan(out, x)
	return asBytes(out)
}
