package device

import (
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device/internal/vector"
)

const (
	tileRows    = vector.TileRows
	tileColumns = vector.TileColumns

	// blockWords is the size of the packed panels that a core works on at a time: 256 KiB, half of a small L2 cache.
	blockWords = 1 << 16
	// minBlockPanels overrides that for a long k, since all of A is read again for each block.
	minBlockPanels = 4
	// productGrain is the least number of multiply-adds that is worth a core.
	productGrain = 1 << 21
)

func (c cpu) matMul(in gpu.Input) []byte {
	m, k, n := int(in.Fields[0]), int(in.Fields[1]), int(in.Fields[2])
	a, b := reinterpret[float32](asWords(in.Arrays)), reinterpret[float32](asWords(in.Operand))
	p := product[float32]{m: m, k: k, n: n, a: a, tile: c.ops.TileF32}
	p.pack = func(panel []float32, column, width int) {
		for row := range k {
			to, from := panel[row*tileColumns:], b[row*n+column:]
			if width == tileColumns {
				elements := [tileColumns]float32(from) // a copy of fixed size needs no call
				*(*[tileColumns]float32)(to) = elements
			} else {
				copy(to, from[:width])
			}
		}
	}
	return asBytes(p.compute(c))
}

// product is the multiplication of an m×k matrix by a k×n matrix, tile by tile. No sum is ever divided between tiles or
// cores, so each runs from 0 to k in order.
type product[T word] struct {
	m, k, n int
	a       []T
	// pack copies width columns of the right matrix into panel, which is k×tileColumns. What the panel's other columns
	// hold does not matter, since their sums are dropped.
	pack func(panel []T, column, width int)
	tile func(c []T, stride int, a, panel []T)
}

// compute gives each core a range of columns, so that none packs another's panels, or of rows if columns are too few.
func (p *product[T]) compute(c cpu) []T {
	out := make([]T, p.m*p.n)
	strips, panels := (p.m+tileRows-1)/tileRows, (p.n+tileColumns-1)/tileColumns
	parts := c.split(strips*panels, 1+productGrain/(tileRows*tileColumns*p.k))
	if panels >= min(strips, 4*parts) {
		parallel(panels, parts, func(_, low, high int) { p.region(out, 0, p.m, low*tileColumns, min(high*tileColumns, p.n)) })
	} else {
		parallel(strips, parts, func(_, low, high int) { p.region(out, low*tileRows, min(high*tileRows, p.m), 0, p.n) })
	}
	return out
}

// region computes rows top..bottom and columns left..right of out. It packs a block of panels, and passes every strip of
// rows over that block while it is in the cache.
func (p *product[T]) region(out []T, top, bottom, left, right int) {
	if top >= bottom || left >= right {
		return
	}
	size := tileColumns * p.k
	panels := min(max(blockWords/size, minBlockPanels), (right-left+tileColumns-1)/tileColumns)
	block, edge := make([]T, panels*size), make([]T, tileRows*tileColumns)
	var padded []T // the last rows, if they do not fill a tile
	if rest := (bottom - top) % tileRows; rest > 0 {
		padded = make([]T, tileRows*p.k)
		copy(padded, p.a[(bottom-rest)*p.k:bottom*p.k])
	}
	for first := left; first < right; first += panels * tileColumns {
		end := min(first+panels*tileColumns, right)
		for j := first; j < end; j += tileColumns {
			p.pack(block[(j-first)*p.k:][:size], j, min(tileColumns, end-j))
		}
		for i := top; i < bottom; i += tileRows {
			height := min(tileRows, bottom-i)
			strip := p.a[i*p.k : (i+height)*p.k]
			if height < tileRows {
				strip = padded
			}
			for j := first; j < end; j += tileColumns {
				corner, panel := out[i*p.n+j:], block[(j-first)*p.k:][:size]
				width := min(tileColumns, end-j)
				if height == tileRows && width == tileColumns {
					p.tile(corner, p.n, strip, panel)
					continue
				}
				p.tile(edge, tileColumns, strip, panel)
				for row := range height {
					copy(corner[row*p.n:][:width], edge[row*tileColumns:])
				}
			}
		}
	}
}
