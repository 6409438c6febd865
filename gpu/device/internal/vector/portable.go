package vector

import (
	"encoding/binary"
	"unsafe"
)

// Portable returns the implementation in plain Go.
func Portable() *Ops {
	return &Ops{
		TileF32: tileF32, TilePairs: tilePairs, Widen: widen, Interleave: interleave, Dots: dots,
		Bounds: bounds, Scan: func(to, x []uint32) { scan(to, x, 0) }, AddScores: addScores,
	}
}

// panelRows returns a panel's memory as rows of groups of four, which the loops can index without bounds checks.
func panelRows[T any](panel []T) [][TileColumns / 4][4]T {
	return unsafe.Slice((*[TileColumns / 4][4]T)(unsafe.Pointer(&panel[0])), len(panel)/TileColumns)
}

// tileF32 works in blocks of 2×4 sums, which fit in scalar registers. The conversions prevent fused multiply-adds.
func tileF32(c []float32, stride int, a, panel []float32) {
	rows := panelRows(panel)
	k := len(rows)
	for i := 0; i < TileRows; i += 2 {
		a0, a1 := a[i*k:][:k], a[(i+1)*k:][:k]
		for j := range TileColumns / 4 {
			var p0, p1, p2, p3, q0, q1, q2, q3 float32
			for at, x := range a0 {
				y, b := a1[at], &rows[at][j]
				p0 += float32(x * b[0])
				p1 += float32(x * b[1])
				p2 += float32(x * b[2])
				p3 += float32(x * b[3])
				q0 += float32(y * b[0])
				q1 += float32(y * b[1])
				q2 += float32(y * b[2])
				q3 += float32(y * b[3])
			}
			*(*[4]float32)(c[i*stride+4*j:]) = [4]float32{p0, p1, p2, p3}
			*(*[4]float32)(c[(i+1)*stride+4*j:]) = [4]float32{q0, q1, q2, q3}
		}
	}
}

func tilePairs(c []uint32, stride int, a, panel []uint32) {
	rows := panelRows(panel)
	k := len(rows)
	for i := range TileRows {
		for j := range TileColumns / 4 {
			var s0, s1, s2, s3 uint32
			for at, x := range a[i*k:][:k] {
				b := &rows[at][j]
				s0 += dotPairs(x, b[0])
				s1 += dotPairs(x, b[1])
				s2 += dotPairs(x, b[2])
				s3 += dotPairs(x, b[3])
			}
			*(*[4]uint32)(c[i*stride+4*j:]) = [4]uint32{s0, s1, s2, s3}
		}
	}
}

func dotPairs(x, y uint32) uint32 {
	return uint32(int32(int16(x))*int32(int16(y)) + (int32(x)>>16)*(int32(y)>>16))
}

func pair(x, y byte) uint32 { return uint32(uint16(int8(x))) | uint32(int8(y))<<16 }

func widen(to []uint32, x []byte) {
	for i := range len(x) / 2 {
		to[i] = pair(x[2*i], x[2*i+1])
	}
	if len(x)%2 == 1 {
		to[len(x)/2] = pair(x[len(x)-1], 0)
	}
}

func interleave(to *[TileColumns]uint32, x, y *[TileColumns]byte) {
	for i := range to {
		to[i] = pair(x[i], y[i])
	}
}

func dots(sums [][2]float32, q, vectors []float32) {
	for row := range sums {
		var s, t [8]float32
		for i, x := range vectors[row*len(q):][:len(q)] {
			s[i&7] += float32(q[i] * x)
			t[i&7] += float32(x * x)
		}
		for half := 4; half > 0; half /= 2 {
			for j := range half {
				s[j] += s[j+half]
				t[j] += t[j+half]
			}
		}
		sums[row] = [2]float32{s[0], t[0]}
	}
}

func bounds(x []uint32, mask uint32) (least, greatest uint32) {
	below := ^uint32(0) // the least value minus 1, so that zero wraps around and never wins
	for _, v := range x {
		below, greatest = min(below, v&mask-1), max(greatest, v&mask)
	}
	return below + 1, greatest
}

func scan(to, x []uint32, start uint32) {
	to = to[:len(x)]
	for i, v := range x {
		start += v
		to[i] = start
	}
}

// addScores skips zero counts eight at a time, since a message has only a few dozen features.
func addScores(scores []int32, counts []byte, weights []int8) {
	for first := 0; first < len(counts); first += 8 {
		for f, rest := first, binary.LittleEndian.Uint64(counts[first:]); rest != 0; f, rest = f+1, rest>>8 {
			if count := int32(byte(rest)); count != 0 {
				for i := range scores {
					scores[i] += count * int32(weights[i*len(counts)+f])
				}
			}
		}
	}
}
