package gpu

import (
	"cmp"
	_ "embed"
	"math/rand/v2"
)

// Each workgroup scans scanBlock numbers, and a single workgroup scans the block sums, which limits the input to
// maxNumbers.
const (
	scanBlock  = 1024
	maxNumbers = scanBlock * scanBlock
)

//go:embed prefixsum.wgsl
var prefixSumSource string

// DecodePrefixSum parses n (u32, 1 to 2^20) and n numbers.
func DecodePrefixSum(input []byte) ([]uint32, error) {
	in, err := parsePrefixSum(input)
	if err != nil {
		return nil, err
	}
	return decodeWords(in.Arrays), nil
}

func parsePrefixSum(input []byte) (Input, error) {
	h, rest, err := readHeader(PrefixSum, input, 1)
	if err != nil {
		return Input{}, err
	}
	err = cmp.Or(checkRange(PrefixSum, "n", h[0], 1, maxNumbers), checkLength(PrefixSum, len(rest), 4*uint64(h[0])))
	return Input{Fields: h, Arrays: rest, Work: uint64(h[0])}, err
}

func prefixSum() Kernel {
	return Kernel{
		Name:  PrefixSum,
		About: "inclusive prefix sums modulo 2^32; in: u32 n, u32 x[n]; out: u32 y[n] with y[i] = x[0] + … + x[i]",
		Unit:  "numbers",
		Parse: parsePrefixSum,
		Reference: func(input []byte) ([]byte, uint64, error) {
			x, err := DecodePrefixSum(input)
			if err != nil {
				return nil, 0, err
			}
			for i := 1; i < len(x); i++ {
				x[i] += x[i-1]
			}
			return encodeWords(x), uint64(len(x)), nil
		},
		Variants: []Variant{form(Direct, [3]uint32{scanBlock}, prefixSumSource, lowerPrefixSum)},
		Random: func(r *rand.Rand, size int) []byte {
			x := make([]uint32, min(max(size, 1), maxNumbers))
			for i := range x {
				x[i] = r.Uint32()
			}
			return encodeWords([]uint32{uint32(len(x))}, x)
		},
		Compare: Exact(),
	}
}

func lowerPrefixSum(in Input) *Program {
	blocks := workgroups(in.Fields[0], scanBlock)
	params := []uint32{in.Fields[0], blocks}
	return &Program{
		Buffers: []Buffer{holding(in.Arrays), {Size: 4 * int(blocks)}},
		Passes: []Pass{
			{"scan_blocks", params, Whole(0, 1), [3]uint32{blocks, 1, 1}},
			{"scan_sums", params, Whole(None, 1), [3]uint32{1, 1, 1}},
			{"add_sums", params, Whole(0, 1), [3]uint32{blocks, 1, 1}},
		},
		Size: len(in.Arrays),
	}
}
