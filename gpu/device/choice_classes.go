package device

import (
	"encoding/binary"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// shapeClass is a range of a kernel's inputs for which one variant is chosen, by timing a sample.
type shapeClass struct {
	maxRows, maxOutputs uint64    // of a product
	sample              [3]uint32 // the header
}

// productClasses are ordered by how much of a GPU a product can fill, which decides the best size of a tile.
var productClasses = []shapeClass{
	{8, math.MaxUint64, [3]uint32{2, 1024, 2048}},
	{gpu.MaxSide, 1 << 17, [3]uint32{32, 768, 2048}},
	{gpu.MaxSide, 1 << 21, [3]uint32{1024, 256, 1024}},
	{math.MaxUint64, math.MaxUint64, [3]uint32{2048, 512, 2048}},
}

func isProduct(kernel string) bool { return kernel == gpu.MatMul || kernel == gpu.MatMulInt8 }

// shapeClasses returns a kernel's classes. Only a kernel with several forms needs a sample.
func shapeClasses(kernel string) []shapeClass {
	switch {
	case isProduct(kernel):
		return productClasses
	case kernel == gpu.CosineTopK:
		return []shapeClass{{sample: [3]uint32{4096, 384, 10}}}
	}
	return []shapeClass{{}}
}

// classOf returns the index of an input's class. The input need not be valid.
func classOf(kernel string, input []byte) int {
	if !isProduct(kernel) || len(input) < 12 {
		return 0
	}
	m, n := uint64(binary.LittleEndian.Uint32(input)), uint64(binary.LittleEndian.Uint32(input[8:]))
	return slices.IndexFunc(productClasses, func(c shapeClass) bool { return m <= c.maxRows && m*n <= c.maxOutputs })
}

// sampleJob returns a timed job. Its operand is kept, so that repeating it costs little but the compute phase.
func (c shapeClass) sampleJob(kernel string) (Job, error) {
	input := inputOfShape(kernel, c.sample, rand.New(rand.NewPCG(1, 3)))
	in, err := parse(kernel, input)
	if err != nil {
		return Job{}, err
	}
	operand, err := NewOperand(kernel, in.Operand)
	return Job{Kernel: kernel, Input: input[:len(input)-len(in.Operand)], Operand: operand, Timed: true}, err
}
