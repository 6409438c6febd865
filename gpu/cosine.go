package gpu

import (
	"cmp"
	_ "embed"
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
func DecodeCosineTopK(input []byte) (CosineInput, error) { return taskLimits.DecodeCosineTopK(input) }

// DecodeCosineTopK is the function of that name, within these limits.
func (l Limits) DecodeCosineTopK(input []byte) (CosineInput, error) {
	in, err := l.parseCosine(input, nil)
	if err == nil {
		err = checkVectors(in)
	}
	if err != nil {
		return CosineInput{}, err
	}
	h := in.Fields
	return CosineInput{int(h[0]), int(h[1]), int(h[2]), decodeFloats(in.Arrays), decodeFloats(in.Operand)}, nil
}

func checkVectors(in Input) error { return checkFloats(CosineTopK, in, maxCosineExponent) }

func (l Limits) parseCosine(head, operand []byte) (Input, error) {
	h, rest, err := l.readHeader(CosineTopK, head, operand, 3)
	if err != nil {
		return Input{}, err
	}
	if err := checkSearch(h[0], h[1], h[2]); err != nil {
		return Input{}, err
	}
	n, dim := uint64(h[0]), uint64(h[1])
	in, err := Input{Fields: h, Work: (2*n + 1) * dim}.divide(CosineTopK, rest, operand, 4*dim, 4*n*dim)
	// The length comes first, since no task can be too large for a buffer, and the text of a task's error enters digests.
	return in, cmp.Or(err, checkSearchBuffer(h[0], h[1]))
}

func checkSearch(n, dim, k uint32) error {
	return cmp.Or(
		checkRange(CosineTopK, "n", n, 1, maxVectors),
		checkRange(CosineTopK, "dim", dim, 1, maxDim),
		checkRange(CosineTopK, "k", k, 1, min(n, maxTopK)))
}

func checkSearchBuffer(n, dim uint32) error {
	return checkBuffer(CosineTopK, "the vectors", 4*uint64(n)*roundUp(uint64(dim), 8))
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

func cosineTopK(l Limits) Kernel {
	return Kernel{
		Name: CosineTopK,
		About: "the k vectors with the greatest q·v / sqrt(q·q × v·v), best first, ties by lower index, 0 for a zero vector; " +
			"in: u32 n, dim, k, f32 q[dim], v[n][dim]; out: (u32 index, f32 score)[k]",
		Unit:      "multiply-adds",
		Floats:    true,
		Parse:     func(input []byte) (Input, error) { return l.parseCosine(input, nil) },
		ParseWith: l.parseCosine,
		Check:     checkVectors,
		Reference: func(input []byte) ([]byte, uint64, error) {
			in, err := l.DecodeCosineTopK(input)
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
		Variants: slices.Concat(
			floatForm(Direct, [3]uint32{256, 8}, cosineSource, lowerCosineTopK),
			floatForm(Tiled, [3]uint32{32, 32}, cosineSource, lowerCosineTiled)),
		Random:  randomCosineTopK,
		Compare: Exact(),
		Close:   closeMatches,
	}
}

// lowerCosineTopK scores every vector, then merges sorted runs in pairs, keeping the best k of each.
func lowerCosineTopK(in Input) *Program {
	n, dim, k := in.Fields[0], int(in.Fields[1]), in.Fields[2]
	query := decodeFloats(in.Arrays)
	qq := math.Float32bits(dotInLanes(query, query))
	params := func(run uint32) []uint32 { return []uint32{n, workgroups(uint32(dim), 8), k, qq, run} }
	p := &Program{
		Buffers: []Buffer{
			{Size: 8 * int(n)}, {Size: 8 * int(n)}, paddedOperand(in.Operand, 4*dim, 4*roundUp(dim, 8)), {Data: in.Arrays, Size: 4 * maxDim},
		},
		Passes: []Pass{{"score", params(0), Whole(2, None, 0, 3), oneEach(n)}},
		Size:   8 * int(k),
	}
	for run := uint32(1); run < n; run *= 2 {
		p.Passes = append(p.Passes, Pass{"merge", params(run), Whole(None, p.Output, 1-p.Output), oneEach(n)})
		p.Output = 1 - p.Output
	}
	return p
}

// lowerCosineTiled is lowerCosineTopK with a workgroup for every 32 vectors.
func lowerCosineTiled(in Input) *Program {
	p := lowerCosineTopK(in)
	p.Passes[0].Entry = "score_tiled"
	p.Passes[0].Groups = [3]uint32{1, workgroups(in.Fields[0], 32), 1}
	return p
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
