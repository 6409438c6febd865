package device

import (
	"math"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// histogram counts each range separately and adds up the counts. It divides by multiplying with a reciprocal, which
// gives a quotient that may be one too small. The remainder is then bins too large, so each bin has two counters.
func (c cpu) histogram(in gpu.Input) []byte {
	bins, x := in.Fields[0], asWords(in.Arrays)
	counts := make([][]uint32, c.split(len(x), 1<<16))
	parallel(len(x), len(counts), func(p, low, high int) { counts[p] = countRemainders(x[low:high], bins) })
	out := make([]uint32, bins)
	for _, count := range counts {
		for b := range bins {
			out[b] += count[b] + count[bins+b]
		}
	}
	return asBytes(out)
}

func countRemainders(x []uint32, bins uint32) []uint32 {
	count, reciprocal := make([]uint32, 2*bins), uint64(math.MaxUint32/bins)
	for _, v := range x {
		count[v-uint32(uint64(v)*reciprocal>>32)*bins]++
	}
	return count
}
