package gpu

import (
	"cmp"
	_ "embed"
	"math/rand/v2"
)

// maxBins is what fits in the 16 KiB of workgroup memory that WebGPU guarantees, where each workgroup keeps its counts.
const maxBins = 4096

//go:embed histogram.wgsl
var histogramSource string

// DecodeHistogram parses bins (u32, 1 to 4096), n (u32, 1 to 2^20) and n numbers.
func DecodeHistogram(input []byte) (bins uint32, x []uint32, err error) {
	h, rest, err := histogramHeader(input)
	if err != nil {
		return 0, nil, err
	}
	return h[0], decodeWords(rest), nil
}

func histogramHeader(input []byte) (h []uint32, rest []byte, err error) {
	if h, rest, err = readHeader(Histogram, input, 2); err != nil {
		return nil, nil, err
	}
	return h, rest, cmp.Or(
		checkRange(Histogram, "bins", h[0], 1, maxBins),
		checkRange(Histogram, "n", h[1], 1, maxNumbers),
		checkLength(Histogram, rest, 4*uint64(h[1])))
}

func histogram() Kernel {
	return Kernel{
		Name:  Histogram,
		About: "histogram of x mod bins; in: u32 bins, n, u32 x[n]; out: u32 count[bins]",
		Unit:  "numbers and bins",
		Work: func(input []byte) (uint64, error) {
			bins, x, err := DecodeHistogram(input)
			return uint64(len(x)) + uint64(bins), err
		},
		Reference: func(input []byte) ([]byte, uint64, error) {
			bins, x, err := DecodeHistogram(input)
			if err != nil {
				return nil, 0, err
			}
			count := make([]uint32, bins)
			for _, v := range x {
				count[v%bins]++
			}
			return encodeWords(count), uint64(len(x)) + uint64(bins), nil
		},
		Lower: func(input []byte) (*Program, error) {
			bins, x, err := DecodeHistogram(input)
			if err != nil {
				return nil, err
			}
			return &Program{
				Source:  histogramSource,
				Buffers: []Buffer{{Data: input[:8]}, {Data: input[8:]}, {Size: 4 * int(bins)}},
				Passes:  []Pass{{"main", []int{0, 1, 2}, [3]uint32{workgroups(uint32(len(x)), 16384), 1, 1}}},
				Output:  2, Size: 4 * int(bins),
			}, nil
		},
		Random: func(r *rand.Rand, size int) []byte {
			x := make([]uint32, min(max(size, 1), maxNumbers))
			for i := range x {
				x[i] = r.Uint32() >> r.IntN(32) // favour small numbers, so that bin counts differ
			}
			return encodeWords([]uint32{uint32(1 + r.IntN(maxBins)), uint32(len(x))}, x)
		},
		Compare: Exact(),
	}
}
