package gpu

import (
	_ "embed"
	"math/rand/v2"
)

//go:embed matmul_int8.wgsl
var matMulInt8Source string

// MatMulInt8Input is the decoded input of matmul.i8. A is M×K and B is K×N, both row-major. Each byte is a signed
// number, and both slices share the input's memory.
type MatMulInt8Input struct {
	M, K, N int
	A, B    []byte
}

// DecodeMatMulInt8 parses m, k and n (u32 each, 1 to 1024), then A and B as i8. No sum exceeds 2^24 in magnitude.
func DecodeMatMulInt8(input []byte) (MatMulInt8Input, error) {
	return taskLimits.DecodeMatMulInt8(input)
}

// DecodeMatMulInt8 is the function of that name, within these limits.
func (l Limits) DecodeMatMulInt8(input []byte) (MatMulInt8Input, error) {
	in, err := l.parseProduct(MatMulInt8, 1, input, nil)
	if err != nil {
		return MatMulInt8Input{}, err
	}
	m, k, n := sides(in)
	return MatMulInt8Input{m, k, n, in.Arrays, in.Operand}, nil
}

func (in MatMulInt8Input) work() uint64 { return uint64(in.M) * uint64(in.K) * uint64(in.N) }

func matMulInt8(l Limits) Kernel {
	return Kernel{
		Name:      MatMulInt8,
		About:     "C = A·B in integers; in: u32 m, k, n, i8 A[m][k], B[k][n]; out: i32 C[m][n]",
		Unit:      "multiply-adds",
		Parse:     func(input []byte) (Input, error) { return l.parseProduct(MatMulInt8, 1, input, nil) },
		ParseWith: func(head, operand []byte) (Input, error) { return l.parseProduct(MatMulInt8, 1, head, operand) },
		Reference: func(input []byte) ([]byte, uint64, error) {
			in, err := l.DecodeMatMulInt8(input)
			if err != nil {
				return nil, 0, err
			}
			c := make([]uint32, in.M*in.N)
			for i := range in.M {
				sums := c[i*in.N:][:in.N]
				for k, a := range in.A[i*in.K:][:in.K] { // in the order of matmul.f32
					for j, b := range in.B[k*in.N:][:len(sums)] {
						sums[j] += uint32(int32(int8(a)) * int32(int8(b)))
					}
				}
			}
			return encodeWords(c), in.work(), nil
		},
		Variants: []Variant{
			int8Form(Direct, "main", [3]uint32{32, 4, 32}), int8Form(Tiled, "tiled", [3]uint32{64, 64, 64}), int8Form(Thin, "thin", [3]uint32{1, 64, 256}),
		},
		Random: func(r *rand.Rand, size int) []byte {
			m, k, n := randomShape(r, size)
			input := encodeWords([]uint32{m, k, n})
			for range m*k + k*n {
				input = append(input, byte(r.Uint32()))
			}
			return input
		},
		Compare: Exact(),
	}
}

// int8Form returns a form with a workgroup for each tile of C. Rows are padded to multiples of four, the number of elements in a word.
func int8Form(name, entry string, tile [3]uint32) Variant {
	return form(name, tile, matMulInt8Source, func(in Input) *Program {
		m, k, n := sides(in)
		groups := productTiles(in, tile)
		c := Buffer{Size: 4 * m * n, Overwritten: true}
		if name == Thin { // a sum of integers can be divided, and its parts are added to C
			c.Overwritten = false
			groups[2] = workgroups(uint32(k), tile[1])
		}
		return &Program{
			Buffers: []Buffer{paddedRows(in.Arrays, k, roundUp(k, 4)), paddedOperand(in.Operand, n, roundUp(n, 4)), c},
			Passes:  []Pass{{entry, in.Fields, Whole(0, 1, 2), groups}},
			Output:  2, Size: 4 * m * n,
		}
	})
}
