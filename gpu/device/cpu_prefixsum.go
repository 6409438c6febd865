package device

import "github.com/lifegraph-os/lgos-sim/gpu"

// prefixSum sums each range but the last, then scans each range starting from the total of the preceding ones.
func (c cpu) prefixSum(input []byte) ([]byte, error) {
	_, arrays, err := gpu.Header(gpu.PrefixSum, input)
	if err != nil {
		return nil, err
	}
	x := asWords(arrays)
	parts := c.split(len(x), 1<<18)
	start := make([]uint32, parts)
	for p := 1; p < parts; p++ {
		start[p] = start[p-1] + c.ops.Sum(x[len(x)*(p-1)/parts:len(x)*p/parts])
	}
	out := make([]uint32, len(x))
	parallel(len(x), parts, func(p, low, high int) { c.ops.Scan(out[low:high], x[low:high], start[p]) })
	return asBytes(out), nil
}
