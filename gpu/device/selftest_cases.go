package device

import (
	"encoding/binary"
	"fmt"
	"math"
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

type selfTestCase struct {
	input, want []byte
	where       string // continues the report of a mismatch
}

func newCase(kernel string, input []byte, where string) selfTestCase {
	k, _ := gpu.FindLarge(kernel)
	want, _, err := k.Reference(input)
	if err != nil {
		panic("device: an input of the self-test is invalid: " + err.Error())
	}
	return selfTestCase{input, want, where}
}

// selfTestCases returns random inputs, and for a kernel with an operand also the longest sums and widest outputs, because
// a driver may compile long loops or large dispatches differently.
func selfTestCases(k gpu.Kernel, rng *rand.Rand) (cases []selfTestCase) {
	if k.IsCustom {
		return customCases(k)
	}
	for _, size := range []int{1, 40, 1500, 9000} {
		cases = append(cases, newCase(k.Name, k.Random(rng, size), ""))
	}
	if k.Name == gpu.MatMul {
		for _, terms := range []int{1, 2, 9, 16, 96} { // only a full tile has no padding, whose +0 would hide a -0
			cases = append(cases, newCase(k.Name, signedZeros(terms), " on signed zeros"))
		}
	}
	var largest [][3]uint32
	switch k.Name {
	case gpu.MatMul, gpu.MatMulInt8:
		largest = [][3]uint32{{3, 1024, 33}, {2, gpu.MaxSide, 3}, {gpu.MaxSide, 3, 2}, {2, 3, 1024}} // m, k, n
	case gpu.CosineTopK:
		largest = [][3]uint32{{16, 3072, 16}, {1024, 2, 1024}} // n, dim, k
	}
	for _, header := range largest {
		cases = append(cases, newCase(k.Name, inputOfShape(k.Name, header, rng), " on its largest shapes"))
	}
	return cases
}

// customCases returns random inputs of more sizes, since nothing is known of the shader's edges. They do not depend on the
// other kernels. The kernel's Set has the error of an input without an output.
func customCases(k gpu.Kernel) (cases []selfTestCase) {
	rng := rand.New(rand.NewPCG(1, 4))
	for _, size := range []int{1, 2, 7, 40, 255, 256, 257, 1500, 9000, 70000} {
		input := k.Random(rng, size)
		want, _, _ := k.Reference(input)
		in, _ := k.Parse(input)
		cases = append(cases, selfTestCase{input, want, fmt.Sprint(" for the header ", in.Fields)})
	}
	return cases
}

// edgeCases returns inputs that fall one short of a tile in every dimension, fill it, and exceed it by one.
func edgeCases(k gpu.Kernel, tile [3]uint32) (cases []selfTestCase) {
	if tile == [3]uint32{} {
		return nil
	}
	rng := rand.New(rand.NewPCG(1, 2))
	for step := range uint32(3) {
		var shape [3]uint32
		for i, side := range tile {
			shape[i] = max(side+step, 2) - 1
		}
		if k.Name == gpu.CosineTopK {
			shape[2] = shape[0] // every score is in the output
		}
		cases = append(cases, newCase(k.Name, inputOfShape(k.Name, shape, rng), " at the edges of its tiles"))
	}
	return cases
}

// inputOfShape returns a random input whose header starts with the given dimensions, as far as it has any.
func inputOfShape(kernel string, shape [3]uint32, rng *rand.Rand) []byte {
	words := func(count uint32, header []uint32, word func() uint32) []byte {
		all := append(make([]uint32, 0, len(header)+int(count)), header...)
		for range count {
			all = append(all, word())
		}
		return asBytes(all)
	}
	nodes, edges := shape[0], shape[1]
	node := func() uint32 { return rng.Uint32N(nodes) }
	switch kernel {
	case gpu.MatMul, gpu.MatMulInt8, gpu.CosineTopK:
		return gpu.Shape(shape).Random(kernel, rng)
	case gpu.PrefixSum:
		return words(shape[0], shape[:1], rng.Uint32)
	case gpu.Histogram:
		return words(shape[1], shape[:2], rng.Uint32)
	case gpu.BFS:
		input := words(2*edges, []uint32{nodes, edges, 0, 8}, node)
		copy(input[8:12], input[len(input)-4*int(edges)-4:]) // the source is that of the last edge
		return input
	case gpu.Components:
		return words(2*edges, []uint32{nodes, edges}, node)
	case gpu.PageRank:
		return words(2*edges, []uint32{nodes, edges, 3}, node)
	case gpu.PageRankStep:
		ranks := words(nodes, []uint32{nodes, edges, 0}, func() uint32 { return rng.Uint32N(gpu.RankOne / nodes) })
		return append(ranks, words(2*edges, nil, node)...)
	}
	panic("device: " + kernel + " has no shapes")
}

// signedZeros returns a matmul.f32 input with sums of k products, which combines +0, -0, 1 and -1 in every way. WGSL
// lets a device ignore the sign of zero, for example by folding 0 + x to x. The reference never returns -0.
func signedZeros(k int) []byte {
	const m, n = 4, 128 // each value in each of the 32 columns that the shader computes at once
	values := []float32{0, float32(math.Copysign(0, -1)), 1, -1}
	words := []uint32{m, uint32(k), n}
	for i := range m * k {
		words = append(words, math.Float32bits(values[i/k]))
	}
	for i := range k * n {
		which := i % n / 32
		v := values[which]
		if which == 3 && i/n%2 == 1 { // terms that cancel
			v = -v
		}
		words = append(words, math.Float32bits(v))
	}
	var input []byte
	for _, w := range words {
		input = binary.LittleEndian.AppendUint32(input, w)
	}
	return input
}
