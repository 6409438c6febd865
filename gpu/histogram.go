package gpu

import (
	"cmp"
	_ "embed"
	"math/rand/v2"
)

// maxBins is what fits in the 16 KiB of workgroup memory that WebGPU guarantees, where each workgroup keeps its counts.
const maxBins = 4096

// histogramBlock is how many numbers a workgroup counts.
const histogramBlock = 16384

//go:embed histogram.wgsl
var histogramSource string

// DecodeHistogram parses bins (u32, 1 to 4096), n (u32, 1 to 2^20) and n numbers.
func DecodeHistogram(input []byte) (bins uint32, x []uint32, err error) {
	in, err := parseHistogram(input)
	if err != nil {
		return 0, nil, err
	}
	return in.Fields[0], decodeWords(in.Arrays), nil
}

func parseHistogram(input []byte) (Input, error) {
	h, rest, err := readHeader(Histogram, input, 2)
	if err != nil {
		return Input{}, err
	}
	return Input{Fields: h, Arrays: rest, Work: uint64(h[0]) + uint64(h[1])}, cmp.Or(
		checkRange(Histogram, "bins", h[0], 1, maxBins),
		checkRange(Histogram, "n", h[1], 1, maxNumbers),
		checkLength(Histogram, len(rest), 4*uint64(h[1])))
}

func histogram() Kernel {
	return Kernel{
		Name:  Histogram,
		About: "histogram of x mod bins; in: u32 bins, n, u32 x[n]; out: u32 count[bins]",
		Unit:  "numbers and bins",
		Parse: parseHistogram,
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
		Variants: []Variant{form(Direct, [3]uint32{256, histogramBlock}, histogramSource, lowerHistogram)},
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

func lowerHistogram(in Input) *Program {
	size := 4 * int(in.Fields[0])
	return &Program{
		Buffers: []Buffer{holding(in.Arrays), {Size: size}},
		Passes:  []Pass{{"main", in.Fields, Whole(0, 1), [3]uint32{workgroups(in.Fields[1], histogramBlock), 1, 1}}},
		Output:  1, Size: size,
	}
}
