package device

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// matMulInt8 builds each row of C as a sum of scaled rows of B.
func (c cpu) matMulInt8(input []byte) ([]byte, error) {
	in, err := gpu.DecodeMatMulInt8(input)
	if err != nil {
		return nil, err
	}
	out := make([]byte, 4*in.M*in.N)
	parallel(in.M, c.split(in.M, 1+(1<<15)/(in.K*in.N)), func(_, low, high int) {
		sums := make([]int32, in.N)
		for i := low; i < high; i++ {
			clear(sums)
			for k, a := range in.A[i*in.K : (i+1)*in.K] {
				for j, b := range in.B[k*in.N:][:len(sums)] {
					sums[j] += int32(int8(a)) * int32(int8(b))
				}
			}
			for j, sum := range sums {
				binary.LittleEndian.PutUint32(out[4*(i*in.N+j):], uint32(sum))
			}
		}
	})
	return out, nil
}
