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
func DecodeMatMulInt8(input []byte) (in MatMulInt8Input, err error) {
	h, rest, err := productHeader(MatMulInt8, input, 1)
	if err != nil {
		return in, err
	}
	m, k, n := int(h[0]), int(h[1]), int(h[2])
	return MatMulInt8Input{m, k, n, rest[:m*k], rest[m*k:]}, nil
}

func (in MatMulInt8Input) work() uint64 { return uint64(in.M) * uint64(in.K) * uint64(in.N) }

func matMulInt8() Kernel {
	return Kernel{
		Name:  MatMulInt8,
		About: "C = A·B in integers; in: u32 m, k, n, i8 A[m][k], B[k][n]; out: i32 C[m][n]",
		Unit:  "multiply-adds",
		Work: func(input []byte) (uint64, error) {
			in, err := DecodeMatMulInt8(input)
			return in.work(), err
		},
		Reference: func(input []byte) ([]byte, uint64, error) {
			in, err := DecodeMatMulInt8(input)
			if err != nil {
				return nil, 0, err
			}
			c := make([]uint32, in.M*in.N)
			for i := range in.M {
				for j := range in.N {
					var sum int32
					for k := range in.K {
						sum += int32(int8(in.A[i*in.K+k])) * int32(int8(in.B[k*in.N+j]))
					}
					c[i*in.N+j] = uint32(sum)
				}
			}
			return encodeWords(c), in.work(), nil
		},
		Variants: []Variant{{Direct, lowerMatMulInt8}, {Tiled, lowerMatMulInt8Tiled}},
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

// lowerMatMulInt8 pads all sides to multiples of four, the number of elements in a word.
func lowerMatMulInt8(input []byte) (*Program, error) {
	in, err := DecodeMatMulInt8(input)
	if err != nil {
		return nil, err
	}
	m, k, n := (in.M+3)&^3, (in.K+3)&^3, (in.N+3)&^3
	return &Program{
		Source: matMulInt8Source,
		Buffers: []Buffer{
			{Data: input[:12]}, {Data: padRows(in.A, in.K, k, m)}, {Data: padRows(in.B, in.N, n, k)}, {Size: 4 * in.M * in.N},
		},
		Passes: []Pass{{"main", []int{0, 1, 2, 3}, [3]uint32{workgroups(uint32(n), 32), workgroups(uint32(m), 32), 1}}},
		Output: 3, Size: 4 * in.M * in.N,
	}, nil
}

// lowerMatMulInt8Tiled is lowerMatMulInt8 with the entry point that uses workgroup memory.
func lowerMatMulInt8Tiled(input []byte) (*Program, error) {
	p, err := lowerMatMulInt8(input)
	if err != nil {
		return nil, err
	}
	h := decodeWords(input[:12])
	p.Passes[0].Entry = "tiled"
	p.Passes[0].Groups = productTiles(h[0], h[2])
	return p, nil
}
