package device

import "github.com/lifegraph-os/lgos-sim/gpu"

// prefixSum uses one core. A second would first need the sum of the first half, which costs as much as it saves.
func (c cpu) prefixSum(input []byte) ([]byte, error) {
	_, arrays, err := gpu.Header(gpu.PrefixSum, input)
	if err != nil {
		return nil, err
	}
	x := asWords(arrays)
	out := make([]uint32, len(x))
	c.ops.Scan(out, x)
	return asBytes(out), nil
}
