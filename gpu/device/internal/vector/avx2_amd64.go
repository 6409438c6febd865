//go:build !purego

package vector

// lanes is the number of 32-bit elements in a register.
const lanes = 8

// tailMasks holds, from index lanes-n on, a mask that selects the first n lanes.
var tailMasks = [2 * lanes]int32{-1, -1, -1, -1, -1, -1, -1, -1}

// avx2 returns the AVX2 implementation. The assembly checks no bounds and takes only whole
// registers, so these wrappers check the slices and leave the remainders to the portable code.
func avx2() *Ops {
	return &Ops{
		Name: "AVX2",
		TileF32: func(c []float32, stride int, a, panel []float32) {
			tileF32AVX2(&c[0], stride, &a[0], &panel[0], checkTile(c, stride, a, panel))
		},
		TilePairs: func(c []uint32, stride int, a, panel []uint32) {
			tilePairsAVX2(&c[0], stride, &a[0], &panel[0], checkTile(c, stride, a, panel))
		},
		Widen: func(to []uint32, x []byte) {
			whole := len(x) / 2 &^ (lanes - 1)
			widenAVX2(to[:whole], x)
			widen(to[whole:], x[2*whole:])
		},
		Interleave: interleaveAVX2,
		Dots: func(sums [][2]float32, q, vectors []float32) {
			for ; len(sums) >= 4; sums, vectors = sums[4:], vectors[4*len(q):] {
				dotsAVX2((*[4][2]float32)(sums), &q[0], &vectors[:4*len(q)][0], len(q), &tailMasks[lanes-len(q)%lanes])
			}
			dots(sums, q, vectors)
		},
		Bounds: func(x []uint32, mask uint32) (least, greatest uint32) {
			whole := len(x) &^ (lanes - 1)
			below, greatest := boundsAVX2(x[:whole], mask)
			least, rest := bounds(x[whole:], mask)
			return min(below, least-1) + 1, max(greatest, rest)
		},
		Scan: func(to, x []uint32) {
			to = to[:len(x)]
			whole := len(x) &^ (lanes - 1)
			scan(to[whole:], x[whole:], scanAVX2(to[:whole], x[:whole]))
		},
		AddScores: func(scores []int32, counts []byte, weights []int8) {
			n := len(counts) &^ 31
			for i := range scores {
				scores[i] += dotBytesAVX2(&counts[0], &weights[i*len(counts):][:n][0], n)
			}
		},
	}
}

// checkTile returns a tile's depth k. It panics unless k is positive and every row is within its slice.
func checkTile[T any](c []T, stride int, a, panel []T) int {
	k := len(panel) / TileColumns
	_, _ = c[(TileRows-1)*stride:][TileColumns-1], a[TileRows*k-1]
	return k
}

//go:noescape
func tileF32AVX2(c *float32, stride int, a, panel *float32, k int)

//go:noescape
func tilePairsAVX2(c *uint32, stride int, a, panel *uint32, k int)

//go:noescape
func widenAVX2(to []uint32, x []byte)

//go:noescape
func interleaveAVX2(to *[TileColumns]uint32, x, y *[TileColumns]byte)

// dotsAVX2 takes four vectors. tail is the mask of the elements after the last whole register.
//
//go:noescape
func dotsAVX2(sums *[4][2]float32, q, vectors *float32, dim int, tail *int32)

// boundsAVX2 returns the least of x[i]&mask - 1 and the greatest of x[i]&mask.
//
//go:noescape
func boundsAVX2(x []uint32, mask uint32) (below, greatest uint32)

// scanAVX2 returns the last sum, or 0 if x is empty.
//
//go:noescape
func scanAVX2(to, x []uint32) uint32

//go:noescape
func dotBytesAVX2(counts *byte, weights *int8, n int) int32
