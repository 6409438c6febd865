package gpu

import (
	"math"
	"slices"
)

// closeProducts is the Close of matmul.f32. In any order and rounding mode, a sum of k products is within
// k × 2^-23 × Σ|ab| of the true one, to first order. The lengths of the row and the column bound Σ|ab|.
func closeProducts(input, got, want []byte) bool {
	in, err := DeviceLimits.DecodeMatMul(input)
	if err != nil || len(got) != len(want) || len(want) != 4*in.M*in.N {
		return false
	}
	rows := make([]float64, in.M) // squared lengths
	for i, v := range in.A {
		rows[i/in.K] += float64(v) * float64(v)
	}
	columns := make([]float64, in.N)
	for i, v := range in.B {
		columns[i%in.N] += float64(v) * float64(v)
	}
	wanted := decodeWords(want)
	for i, bits := range decodeWords(got) {
		bound := 2 * float64(in.K) * 0x1p-23 * math.Sqrt(rows[i/in.N]*columns[i%in.N])
		if !within(bits, wanted[i], bound) {
			return false
		}
	}
	return true
}

// closeMatches is the Close of cosine.topk. Each score must be near the reference's for that vector and for that rank, so
// only near ties change places. It allows half of CosineTolerance, so that any two outputs that pass agree within the whole.
func closeMatches(input, got, want []byte) bool {
	in, err := DeviceLimits.DecodeCosineTopK(input)
	if err != nil || len(got) != len(want) || len(want) != 8*in.K {
		return false
	}
	const bound = CosineTolerance / 2
	wanted := decodeWords(want)
	qq := dotInLanes(in.Query, in.Query)
	listed := make([]bool, in.N)
	for rank, entry := range slices.Collect(slices.Chunk(decodeWords(got), 2)) {
		index, score := entry[0], entry[1]
		if index >= uint32(in.N) || listed[index] {
			return false
		}
		listed[index] = true
		if !within(score, wanted[2*rank+1], bound) || !within(score, math.Float32bits(in.score(int(index), qq)), bound) {
			return false
		}
	}
	return true
}

// within compares two floats, given as bits. It is false if either is NaN.
func within(a, b uint32, bound float64) bool {
	return math.Abs(float64(math.Float32frombits(a))-float64(math.Float32frombits(b))) <= bound
}
