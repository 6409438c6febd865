package gpu

import (
	"cmp"
	_ "embed"
	"math"
	"math/rand/v2"
)

// Limits of matmul.f32. Magnitudes are restricted so that no product or partial sum overflows or becomes subnormal,
// which a GPU may flush to zero. The result is then identical on any device that rounds each addition and
// multiplication separately.
const (
	maxSide     = 1024
	maxExponent = 20
)

//go:embed matmul.wgsl
var matMulSource string

//go:embed matmul_tiled.wgsl
var matMulTiledSource string

// MatMulInput is the decoded input of matmul.f32. A is M×K and B is K×N, both row-major.
type MatMulInput struct {
	M, K, N int
	A, B    []float32
}

// DecodeMatMul parses m, k and n (u32 each, 1 to 1024), then A and B as f32. Each element must be zero or have a
// magnitude from 2^-20 to 2^20.
func DecodeMatMul(input []byte) (in MatMulInput, err error) {
	h, rest, err := matMulHeader(input)
	if err != nil {
		return in, err
	}
	m, k, n := int(h[0]), int(h[1]), int(h[2])
	all, err := readFloats(MatMul, rest, maxExponent)
	if err != nil {
		return in, err
	}
	return MatMulInput{m, k, n, all[:m*k], all[m*k:]}, nil
}

func matMulHeader(input []byte) (h []uint32, rest []byte, err error) {
	return productHeader(MatMul, input, 4)
}

// productHeader checks the header and the length of a matrix product whose elements have the given number of bytes.
func productHeader(kernel string, input []byte, element uint64) (h []uint32, rest []byte, err error) {
	if h, rest, err = readHeader(kernel, input, 3); err != nil {
		return nil, nil, err
	}
	return h, rest, cmp.Or(
		checkRange(kernel, "m", h[0], 1, maxSide),
		checkRange(kernel, "k", h[1], 1, maxSide),
		checkRange(kernel, "n", h[2], 1, maxSide),
		checkLength(kernel, rest, element*uint64(h[1])*(uint64(h[0])+uint64(h[2]))))
}

// randomShape returns the sides of a product whose factors have about size elements together.
func randomShape(r *rand.Rand, size int) (m, k, n uint32) {
	side := min(max(int(math.Sqrt(float64(max(size, 0))/2)), 1), maxSide)
	dim := func() uint32 { return uint32(1 + r.IntN(min(side+side/2, maxSide))) }
	return dim(), dim(), dim()
}

// EncodeMatMul encodes an input, calling draw for each element of A and then of B. Values below 2^-20 in magnitude
// become zero.
func EncodeMatMul(m, k, n uint32, draw func() float32) []byte {
	all := make([]uint32, m*k+k*n)
	for i := range all {
		all[i] = flushedBits(draw())
	}
	return encodeWords([]uint32{m, k, n}, all)
}

func matMulWork(in MatMulInput) uint64 { return uint64(in.M) * uint64(in.K) * uint64(in.N) }

func matMul() Kernel {
	return Kernel{
		Name:   MatMul,
		About:  "C = A·B, each sum from k = 0 upwards, rounded after every multiplication and addition; in: u32 m, k, n, f32 A[m][k], B[k][n]; out: f32 C[m][n]",
		Unit:   "multiply-adds",
		Floats: true,
		Work: func(input []byte) (uint64, error) {
			in, err := DecodeMatMul(input)
			return matMulWork(in), err
		},
		Reference: func(input []byte) ([]byte, uint64, error) {
			in, err := DecodeMatMul(input)
			if err != nil {
				return nil, 0, err
			}
			c := make([]uint32, in.M*in.N)
			for i := range in.M {
				for j := range in.N {
					var sum float32
					for k := range in.K {
						sum += float32(in.A[i*in.K+k] * in.B[k*in.N+j]) // the conversion prevents a fused multiply-add
					}
					c[i*in.N+j] = math.Float32bits(sum)
				}
			}
			return encodeWords(c), matMulWork(in), nil
		},
		Variants: floatVariants(lowerMatMul, lowerMatMulTiled),
		Random: func(r *rand.Rand, size int) []byte {
			m, k, n := randomShape(r, size)
			return EncodeMatMul(m, k, n, func() float32 { return float32(r.Float64()*4 - 2) })
		},
		Compare: Exact(),
		Close:   closeProducts,
	}
}

// A panel is 16 columns of B. With maxSide rows it fills the 64 KiB that WebGPU guarantees for a uniform buffer.
const (
	panelColumns = 16
	panelBytes   = 4 * panelColumns * maxSide
)

// lowerMatMul makes a dispatch for every two panels. Columns beyond the edge are zero, and their sums are not stored.
func lowerMatMul(input []byte) (*Program, error) {
	in, err := DecodeMatMul(input)
	if err != nil {
		return nil, err
	}
	a, b := input[12:12+4*len(in.A)], input[12+4*len(in.A):]
	panel := func(col int) Buffer {
		data := make([]byte, 4*panelColumns*in.K)
		from, to := min(col, in.N), min(col+panelColumns, in.N)
		for k := range in.K {
			copy(data[4*panelColumns*k:], b[4*(k*in.N+from):4*(k*in.N+to)])
		}
		return Buffer{Data: data, Size: panelBytes}
	}
	p := &Program{Source: matMulSource, Buffers: []Buffer{{Size: 4 * in.M * in.N}, {Data: a}}, Size: 4 * in.M * in.N}
	for col := 0; col < in.N; col += 2 * panelColumns {
		at := len(p.Buffers)
		params := encodeWords([]uint32{uint32(in.M), uint32(in.K), uint32(in.N), uint32(col), 0})
		p.Buffers = append(p.Buffers, Buffer{Data: params}, panel(col), panel(col+panelColumns))
		p.Passes = append(p.Passes, Pass{"main", []int{at, 1, 0, at + 1, at + 2}, [3]uint32{workgroups(uint32(in.M), 64), 1, 1}})
	}
	return p, nil
}

// lowerMatMulTiled pads the rows of both factors to multiples of four, so that the shader can read whole vectors.
func lowerMatMulTiled(input []byte) (*Program, error) {
	in, err := DecodeMatMul(input)
	if err != nil {
		return nil, err
	}
	a, b := input[12:12+4*len(in.A)], input[12+4*len(in.A):]
	k, n := (in.K+3)&^3, (in.N+3)&^3
	return &Program{
		Source: matMulTiledSource,
		Buffers: []Buffer{
			{Data: input[:12], Size: 16}, {Data: padRows(a, 4*in.K, 4*k, in.M)}, {Data: padRows(b, 4*in.N, 4*n, in.K)}, {Size: 4 * in.M * in.N},
		},
		Passes: []Pass{{"main", []int{0, 1, 2, 3}, productTiles(uint32(in.M), uint32(in.N))}},
		Output: 3, Size: 4 * in.M * in.N,
	}, nil
}

// productTiles returns a dispatch with a workgroup for every 64×64 elements of an m×n product.
func productTiles(m, n uint32) [3]uint32 { return [3]uint32{workgroups(n, 64), workgroups(m, 64), 1} }
