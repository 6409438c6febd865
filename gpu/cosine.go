package gpu

import (
	"cmp"
	_ "embed"
	"encoding/binary"
	"math"
	"math/rand/v2"
	"slices"
)

// Limits of cosine.topk. With elements of magnitude 2^-20 to 2^10, no intermediate value or score overflows or becomes
// subnormal.
const (
	maxVectors        = 1 << 16
	maxDim            = 3072
	maxTopK           = 1024
	maxCosineExponent = 10
)

// CosineTolerance bounds the difference between the cosine.topk scores of two devices that round differently, for
// example by fusing multiply-adds. A sum has at most 388 roundings of 2^-24 on any path, and a score is the quotient of
// two such values, so each device is within 4.7e-5 of the true cosine.
const CosineTolerance = 1e-4

//go:embed cosine.wgsl
var cosineSource string

// CosineInput is the decoded input of cosine.topk. Vectors is N×Dim, row-major.
type CosineInput struct {
	N, Dim, K      int
	Query, Vectors []float32
}

// DecodeCosineTopK parses n (u32, 1 to 2^16), dim (u32, 1 to 3072) and k (u32, 1 to n, at most 1024), then the query
// and n vectors of dim f32 each. Each element must be zero or have a magnitude from 2^-20 to 2^10.
func DecodeCosineTopK(input []byte) (in CosineInput, err error) {
	h, rest, err := cosineHeader(input)
	if err != nil {
		return in, err
	}
	n, dim, k := h[0], h[1], h[2]
	all, err := readFloats(CosineTopK, rest, maxCosineExponent)
	if err != nil {
		return in, err
	}
	return CosineInput{int(n), int(dim), int(k), all[:dim], all[dim:]}, nil
}

func cosineHeader(input []byte) (h []uint32, rest []byte, err error) {
	if h, rest, err = readHeader(CosineTopK, input, 3); err != nil {
		return nil, nil, err
	}
	n, dim, k := h[0], h[1], h[2]
	return h, rest, cmp.Or(
		checkRange(CosineTopK, "n", n, 1, maxVectors),
		checkRange(CosineTopK, "dim", dim, 1, maxDim),
		checkRange(CosineTopK, "k", k, 1, min(n, maxTopK)),
		checkLength(CosineTopK, rest, 4*uint64(n+1)*uint64(dim)))
}

// EncodeCosineTopK encodes a search for the k vectors nearest to query. Values below 2^-20 in magnitude, which real
// embeddings contain, become zero. It returns an error unless the result is a valid input.
func EncodeCosineTopK(k int, query []float32, vectors [][]float32) ([]byte, error) {
	if k < 1 || k > maxTopK {
		return nil, inputErrorf(CosineTopK, "k is %d; it must be 1 to %d", k, maxTopK)
	}
	words := []uint32{uint32(len(vectors)), uint32(len(query)), uint32(k)}
	for i, vector := range append([][]float32{query}, vectors...) {
		if len(vector) != len(query) {
			return nil, inputErrorf(CosineTopK, "vector %d has %d elements; the query has %d", i-1, len(vector), len(query))
		}
		for _, v := range vector {
			words = append(words, flushedBits(v))
		}
	}
	input := encodeWords(words)
	if _, err := DecodeCosineTopK(input); err != nil {
		return nil, err
	}
	return input, nil
}

func (in CosineInput) work() uint64 { return uint64(2*in.N+1) * uint64(in.Dim) }

// dotInLanes defines the order of a dot product. Lane j adds the products j, j+8, j+16 and so on, and the lanes are
// then folded in halves. One 256-bit vector or two WGSL vec4 do the same, and padding with zeros changes nothing.
func dotInLanes(a, b []float32) float32 {
	var s [8]float32
	for i := range a {
		s[i%8] += float32(a[i] * b[i]) // the conversion prevents a fused multiply-add
	}
	return ((s[0] + s[4]) + (s[2] + s[6])) + ((s[1] + s[5]) + (s[3] + s[7]))
}

// score returns the cosine of the query, whose squared length is qq, and vector i.
func (in CosineInput) score(i int, qq float32) float32 {
	v := in.Vectors[i*in.Dim : (i+1)*in.Dim]
	qv := dotInLanes(in.Query, v)
	if qv == 0 {
		return 0
	}
	return qv / float32(math.Sqrt(float64(qq*dotInLanes(v, v))))
}

func cosineTopK() Kernel {
	return Kernel{
		Name: CosineTopK,
		About: "the k vectors with the greatest q·v / sqrt(q·q × v·v), best first, ties by lower index, 0 for a zero vector; " +
			"in: u32 n, dim, k, f32 q[dim], v[n][dim]; out: (u32 index, f32 score)[k]",
		Unit:   "multiply-adds",
		Floats: true,
		Work: func(input []byte) (uint64, error) {
			in, err := DecodeCosineTopK(input)
			return in.work(), err
		},
		Reference: func(input []byte) ([]byte, uint64, error) {
			in, err := DecodeCosineTopK(input)
			if err != nil {
				return nil, 0, err
			}
			qq := dotInLanes(in.Query, in.Query)
			score, order := make([]float32, in.N), make([]uint32, in.N)
			for i := range in.N {
				score[i] = in.score(i, qq)
				order[i] = uint32(i)
			}
			slices.SortFunc(order, func(a, b uint32) int { return cmp.Or(cmp.Compare(score[b], score[a]), cmp.Compare(a, b)) })
			var out []uint32
			for _, i := range order[:in.K] {
				out = append(out, i, math.Float32bits(score[i]))
			}
			return encodeWords(out), in.work(), nil
		},
		Variants: floatVariants(lowerCosineTopK, lowerCosineTiled),
		Random:   randomCosineTopK,
		Compare:  Exact(),
		Close:    closeMatches,
	}
}

// lowerCosineTopK scores every vector, then merges sorted runs in pairs, keeping the best k of each.
func lowerCosineTopK(input []byte) (*Program, error) {
	in, err := DecodeCosineTopK(input)
	if err != nil {
		return nil, err
	}
	n, k, octets := uint32(in.N), uint32(in.K), workgroups(uint32(in.Dim), 8)
	qq := math.Float32bits(dotInLanes(in.Query, in.Query))
	query, vectors := input[12:12+4*in.Dim], input[12+4*in.Dim:]
	params := func(run uint32) Buffer { return Buffer{Data: encodeWords([]uint32{n, octets, k, qq, run, 0})} }
	p := &Program{
		Source: cosineSource,
		Buffers: []Buffer{
			{Size: 8 * in.N}, {Size: 8 * in.N}, {Data: padRows(vectors, 4*in.Dim, 32*int(octets), in.N)}, params(0),
			{Data: query, Size: 4 * maxDim},
		},
		Passes: []Pass{{"score", []int{3, 2, None, 0, 4}, oneEach(n)}},
		Size:   8 * in.K,
	}
	for run := uint32(1); run < n; run *= 2 {
		p.Buffers = append(p.Buffers, params(run))
		p.Passes = append(p.Passes, Pass{"merge", []int{len(p.Buffers) - 1, None, p.Output, 1 - p.Output}, oneEach(n)})
		p.Output = 1 - p.Output
	}
	return p, nil
}

// lowerCosineTiled is lowerCosineTopK with a workgroup for every 32 vectors.
func lowerCosineTiled(input []byte) (*Program, error) {
	p, err := lowerCosineTopK(input)
	if err != nil {
		return nil, err
	}
	n := binary.LittleEndian.Uint32(input)
	p.Passes[0].Entry = "score_tiled"
	p.Passes[0].Groups = [3]uint32{1, workgroups(n, 32), 1}
	return p, nil
}

func randomCosineTopK(r *rand.Rand, size int) []byte {
	size = min(max(size, 2), MaxInput/4-16)
	dim := 1 + r.IntN(min(2*int(math.Sqrt(float64(size))), size/2, 768))
	n := min(size/dim-1, maxVectors)
	all := make([]uint32, (n+1)*dim)
	for vector := range slices.Chunk(all, dim) {
		if r.IntN(16) == 0 && all[0] != 0 { // copies of the query tie for first place
			copy(vector, all)
			continue
		}
		for i := range vector {
			vector[i] = flushedBits(float32(r.IntN(1<<24)-1<<23) / (1 << 23))
		}
	}
	return encodeWords([]uint32{uint32(n), uint32(dim), uint32(1 + r.IntN(min(n, 32)))}, all)
}
