package byzantine

import (
	"bytes"
	"math/bits"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

func TestWrongProducts(t *testing.T) {
	k, _ := gpu.Find(gpu.MatMulInt8)
	r := rand.New(rand.NewPCG(1, 2))
	for range 50 {
		input := k.Random(r, 40)
		in, _ := gpu.DecodeMatMulInt8(input)
		right, _, _ := k.Reference(input)
		flipped := 0
		for i, b := range alterElement(right, r) {
			flipped += bits.OnesCount8(b ^ right[i])
		}
		if flipped != 1 {
			t.Errorf("an altered element differs in %d bits, want 1", flipped)
		}

		wrong, isProduct := useWrongOperand(cheatedRun{k.Name, input}, right, r), in.N == 1
		for range in.N - 1 {
			for row := range slices.Chunk(in.B, in.N) { // which is a part of input
				copy(row, slices.Concat(row[1:], row[:1]))
			}
			other, _, _ := k.Reference(input)
			isProduct = isProduct || bytes.Equal(other, wrong)
		}
		if !isProduct || bytes.Equal(wrong, right) {
			t.Errorf("%d×%d×%d: the output is right, or is no product with a rotated operand", in.M, in.K, in.N)
		}
	}
}
