package main

import (
	_ "embed"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

//go:embed softmax.wgsl
var shader string

const maxSide = 4096

// softmax takes rows, cols and a matrix of f32, and returns the softmax of each row.
func softmax() gpu.Custom {
	return gpu.Custom{
		Name:      "softmax.f32",
		Fields:    2, // rows and cols
		Sizes:     sizes,
		Check:     check,
		Reference: reference,
		WGSL:      shader,
		Random:    random,
		Compare:   gpu.Tolerance(1e-5), // a GPU's exp is not exact
	}
}

func sizes(header []uint32) (gpu.Sizes, error) {
	rows, cols := header[0], header[1]
	if min(rows, cols) < 1 || max(rows, cols) > maxSide {
		return gpu.Sizes{}, fmt.Errorf("the matrix is %d×%d; each side must be 1 to %d", rows, cols, maxSide)
	}
	size := 4 * int(rows*cols)
	return gpu.Sizes{Data: size, Output: size, Workgroups: [3]uint32{(rows + 63) / 64}}, nil
}

// check refuses infinity and NaN, with which WGSL may compute anything.
func check(_ []uint32, data []byte) error {
	for i, v := range gpu.DecodeFloats(data) {
		if !(math.Abs(float64(v)) <= 1e30) {
			return fmt.Errorf("element %d is %g; its magnitude must be at most 1e30", i, v)
		}
	}
	return nil
}

func reference(header []uint32, data []byte) []byte {
	x := gpu.DecodeFloats(data)
	for row := range slices.Chunk(x, int(header[1])) {
		top, sum := slices.Max(row), float32(0)
		for i, v := range row {
			row[i] = float32(math.Exp(float64(v - top)))
			sum += row[i]
		}
		for i := range row {
			row[i] /= sum
		}
	}
	return gpu.EncodeFloats(x)
}

func random(r *rand.Rand, size int) (header []uint32, data []byte) {
	cols := min(size, 512)
	rows := min(size/cols, maxSide)
	x := make([]float32, rows*cols)
	for i := range x {
		x[i] = float32(r.IntN(1<<16)-1<<15) / (1 << 13)
	}
	return []uint32{uint32(rows), uint32(cols)}, gpu.EncodeFloats(x)
}
