package gpu

import (
	_ "embed"
	"slices"
)

var (
	//go:embed matmul.wgsl
	matMulSource string
	//go:embed matmul_tiled.wgsl
	matMulTiledSource string
	//go:embed matmul_thin.wgsl
	matMulThinSource string
)

func matMulVariants() []Variant {
	return slices.Concat(
		floatForm(Direct, [3]uint32{64, panelRows, 2 * panelColumns}, unroll(matMulSource, "$j", 4), lowerInPanels),
		tiledProduct(Tiled, 1),
		tiledProduct(Wide, 2),
		productInTiles(Thin, [3]uint32{8, 96, 32}, unroll(unroll(unroll(matMulThinSource, "$i", 3), "$j", 12), "$s", 96)))
}

// tiledProduct returns the form in which an invocation computes blocks×blocks squares of 4×4 elements.
func tiledProduct(name string, blocks int) []Variant {
	side := 64 * uint32(blocks)
	return productInTiles(name, [3]uint32{side, 16, side}, unroll(unroll(matMulTiledSource, "$i", blocks), "$j", blocks))
}

// productInTiles returns a form with one dispatch, which has a workgroup for each tile of C. The rows of both factors are
// padded to multiples of four, so that a shader can read whole vectors.
func productInTiles(name string, tile [3]uint32, source string) []Variant {
	return floatForm(name, tile, source, func(in Input) *Program {
		m, k, n := sides(in)
		return &Program{
			Buffers: []Buffer{
				paddedRows(in.Arrays, 4*k, 4*roundUp(k, 4)), paddedOperand(in.Operand, 4*n, 4*roundUp(n, 4)), {Size: 4 * m * n, Overwritten: true},
			},
			Passes: []Pass{{"main", in.Fields, Whole(0, 1, 2), productTiles(in, tile)}},
			Output: 2, Size: 4 * m * n,
		}
	})
}

// productTiles returns a dispatch with a workgroup for each tile of a product.
func productTiles(in Input, tile [3]uint32) [3]uint32 {
	return [3]uint32{workgroups(in.Fields[2], tile[2]), workgroups(in.Fields[0], tile[0]), 1}
}

// A panel is a piece of B that fills the 64 KiB which WebGPU guarantees for a uniform binding.
const (
	panelRows     = 1024
	panelColumns  = 16
	panelRowBytes = 4 * panelColumns
	panelBytes    = panelRows * panelRowBytes
)

// lowerInPanels makes a dispatch for every two neighbouring panels. Those of the same columns follow each other in the order
// of k, and each continues the sums that the one before has stored.
func lowerInPanels(in Input) *Program {
	m, k, n := sides(in)
	strip := roundUp(k*panelRowBytes, 4*MaxParams) // the panels of the same columns
	b := Buffer{
		Size:   strip*roundUp(n, 2*panelColumns)/panelColumns + panelBytes, // the last binding is as long as any
		Pack:   func(to []byte) { packStrips(to, in.Operand, k, n, strip) },
		Layout: Layout{"panels", k, n},
	}
	p := &Program{Buffers: []Buffer{holding(in.Arrays), b, {Size: 4 * m * n, Overwritten: true}}, Output: 2, Size: 4 * m * n}
	for col := 0; col < n; col += 2 * panelColumns {
		for first := 0; first < k; first += panelRows {
			left := col/panelColumns*strip + first*panelRowBytes
			p.Passes = append(p.Passes, Pass{
				Entry:  "main",
				Params: []uint32{uint32(m), uint32(k), uint32(n), uint32(col), uint32(first), uint32(min(k-first, panelRows))},
				Bind:   []Binding{{Buffer: 0}, {Buffer: 2}, {1, left, panelBytes}, {1, left + strip, panelBytes}},
				Groups: [3]uint32{workgroups(uint32(m), 64), 1, 1},
			})
		}
	}
	return p
}

// packStrips rearranges a k×n matrix as strips of panelColumns, which lie stride bytes apart. All else becomes zero.
func packStrips(to, matrix []byte, k, n, stride int) {
	const band = 16 // rows at a time, so that neither the reads nor the writes leave the cache between neighbours
	whole := n / panelColumns
	for top := 0; top < k; top += band {
		for s := range whole {
			for row := top; row < min(top+band, k); row++ {
				*(*[panelRowBytes]byte)(to[s*stride+row*panelRowBytes:]) = [panelRowBytes]byte(matrix[4*row*n+s*panelRowBytes:])
			}
		}
	}
	for s := range whole {
		clear(to[s*stride+k*panelRowBytes : (s+1)*stride])
	}
	last := to[whole*stride:]
	clear(last)
	if n%panelColumns == 0 {
		return
	}
	for row := range k {
		copy(last[row*panelRowBytes:], matrix[4*row*n+whole*panelRowBytes:4*(row+1)*n])
	}
}
