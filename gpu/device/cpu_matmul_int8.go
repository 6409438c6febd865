package device

import "github.com/lifegraph-os/lgos-sim/gpu"

// matMulInt8 widens the elements to 16 bits and pairs them along k, since one instruction multiplies and adds such pairs
// exactly. The instruction for bytes would take twice as many, but it saturates.
func (c cpu) matMulInt8(input gpu.Input) []byte {
	h := input.Fields
	in := gpu.MatMulInt8Input{M: int(h[0]), K: int(h[1]), N: int(h[2]), A: input.Arrays, B: input.Operand}
	pairs := (in.K + 1) / 2
	p := product[uint32]{m: in.M, k: pairs, n: in.N, a: make([]uint32, in.M*pairs), tile: c.ops.TilePairs}
	for i := range in.M {
		c.ops.Widen(p.a[i*pairs:], in.A[i*in.K:][:in.K])
	}
	p.pack = func(panel []uint32, column, _ int) {
		var short [2][tileColumns]byte
		// segment returns a panel's share of a row of B. Near the end of B, and beyond it, that is a copy.
		segment := func(row int) *[tileColumns]byte {
			rest := in.B[min(row*in.N+column, len(in.B)):]
			if len(rest) >= tileColumns {
				return (*[tileColumns]byte)(rest)
			}
			copy(short[row%2][:], rest) // a row beyond B may hold anything, since Widen ends each row of A with 0
			return &short[row%2]
		}
		for i := range pairs {
			c.ops.Interleave((*[tileColumns]uint32)(panel[i*tileColumns:]), segment(2*i), segment(2*i+1))
		}
	}
	return asBytes(p.compute(c))
}
