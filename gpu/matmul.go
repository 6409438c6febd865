package gpu

import (
	"cmp"
	"math"
	"math/rand/v2"
)

// Limits of matmul.f32. Magnitudes are restricted so that no product or partial sum overflows or becomes subnormal,
// which a GPU may flush to zero. The result is then identical on any device that rounds each addition and
// multiplication separately.
const (
	maxTaskSide = 1024
	maxExponent = 20
)

// MatMulInput is the decoded input of matmul.f32. A is M×K and B is K×N, both row-major.
type MatMulInput struct {
	M, K, N int
	A, B    []float32
}

// DecodeMatMul parses m, k and n (u32 each, 1 to 1024), then A and B as f32. Each element must be zero or have a
// magnitude from 2^-20 to 2^20.
func DecodeMatMul(input []byte) (MatMulInput, error) { return taskLimits.DecodeMatMul(input) }

// DecodeMatMul is the function of that name, within these limits.
func (l Limits) DecodeMatMul(input []byte) (MatMulInput, error) {
	in, err := l.parseProduct(MatMul, 4, input, nil)
	if err == nil {
		err = checkFactors(in)
	}
	if err != nil {
		return MatMulInput{}, err
	}
	m, k, n := sides(in)
	return MatMulInput{m, k, n, decodeFloats(in.Arrays), decodeFloats(in.Operand)}, nil
}

func checkFactors(in Input) error { return checkFloats(MatMul, in, maxExponent) }

// parseProduct parses a matrix product whose elements have the given number of bytes.
func (l Limits) parseProduct(kernel string, element uint64, head, operand []byte) (Input, error) {
	h, rest, err := l.readHeader(kernel, head, operand, 3)
	if err != nil {
		return Input{}, err
	}
	if err := l.checkProduct(kernel, element, h[0], h[1], h[2]); err != nil {
		return Input{}, err
	}
	m, k, n := uint64(h[0]), uint64(h[1]), uint64(h[2])
	return Input{Fields: h, Work: m * k * n}.divide(kernel, rest, operand, element*m*k, element*k*n)
}

func (l Limits) checkProduct(kernel string, element uint64, m, k, n uint32) error {
	return cmp.Or(
		checkRange(kernel, "m", m, 1, l.side),
		checkRange(kernel, "k", k, 1, l.side),
		checkRange(kernel, "n", n, 1, l.side),
		checkBuffer(kernel, "A", element*uint64(m)*roundUp(uint64(k), 4)),
		checkBuffer(kernel, "B", element*uint64(k)*roundUp(uint64(n), 4)),
		checkBuffer(kernel, "the product", 4*uint64(m)*uint64(n)))
}

// sides returns the sides of a parsed product.
func sides(in Input) (m, k, n int) { return int(in.Fields[0]), int(in.Fields[1]), int(in.Fields[2]) }

// randomShape returns the sides of a product whose factors have about size elements together.
func randomShape(r *rand.Rand, size int) (m, k, n uint32) {
	side := min(max(int(math.Sqrt(float64(max(size, 0))/2)), 1), maxTaskSide)
	dim := func() uint32 { return uint32(1 + r.IntN(min(side+side/2, maxTaskSide))) }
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

func matMul(l Limits) Kernel {
	return Kernel{
		Name:      MatMul,
		About:     "C = A·B, each sum from k = 0 upwards, rounded after every multiplication and addition; in: u32 m, k, n, f32 A[m][k], B[k][n]; out: f32 C[m][n]",
		Unit:      "multiply-adds",
		Floats:    true,
		Parse:     func(input []byte) (Input, error) { return l.parseProduct(MatMul, 4, input, nil) },
		ParseWith: func(head, operand []byte) (Input, error) { return l.parseProduct(MatMul, 4, head, operand) },
		Check:     checkFactors,
		Reference: func(input []byte) ([]byte, uint64, error) {
			in, err := l.DecodeMatMul(input)
			if err != nil {
				return nil, 0, err
			}
			c := make([]float32, in.M*in.N)
			for i := range in.M {
				sums := c[i*in.N:][:in.N]
				for k, a := range in.A[i*in.K:][:in.K] { // a row's sums advance together, since columns of a large B miss the cache
					for j, b := range in.B[k*in.N:][:len(sums)] {
						sums[j] += float32(a * b) // the conversion prevents a fused multiply-add
					}
				}
			}
			return EncodeFloats(c), matMulWork(in), nil
		},
		Variants: matMulVariants(),
		Random: func(r *rand.Rand, size int) []byte {
			m, k, n := randomShape(r, size)
			return EncodeMatMul(m, k, n, func() float32 { return float32(r.Float64()*4 - 2) })
		},
		Compare: Exact(),
		Close:   closeProducts,
	}
}
