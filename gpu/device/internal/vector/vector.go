// Package vector holds the inner loops of the CPU device, in portable Go and in AVX2 and AVX-512 assembly. All give the
// same bits: the assembly never fuses a multiplication with an addition, and each lane holds a sum of its own, so no
// floating-point sum is reordered. Every function panics if a slice is too short.
package vector

// The shape of a matrix tile. Its 96 sums take 12 of the 16 AVX2 registers, and the operands take the other four.
const (
	TileRows    = 6
	TileColumns = 16
)

// Ops is one implementation of the inner loops.
type Ops struct {
	Name string // the instruction set; empty for portable Go

	// TileF32 multiplies a, which is TileRows×k, by panel, which is k×TileColumns, and writes row i of the product at
	// c[i*stride]. Each sum runs from 0 upwards and is rounded after every operation. k is at least 1.
	TileF32 func(c []float32, stride int, a, panel []float32)
	// TilePairs is like TileF32, but each element of a and panel is a pair of int16, and the product of two elements is
	// the dot product of the pairs, modulo 2^32.
	TilePairs func(c []uint32, stride int, a, panel []uint32)
	// Widen sets to[i] to the pair of int16 that the signed bytes x[2i] and x[2i+1] extend to. If the length of x is odd,
	// the last pair ends with 0.
	Widen func(to []uint32, x []byte)
	// Interleave sets to[i] to the pair of int16 that the signed bytes x[i] and y[i] extend to.
	Interleave func(to *[TileColumns]uint32, x, y *[TileColumns]byte)
	// Dots sets sums[i] to q·v and v·v for row v of vectors. Lane j of a sum adds the products j, j+8, j+16 and so on,
	// and the eight lanes are then folded in halves. q is not empty.
	Dots func(sums [][2]float32, q, vectors []float32)
	// Bounds returns the least non-zero and the greatest of the values x[i]&mask. Both are 0 if none is non-zero.
	Bounds func(x []uint32, mask uint32) (least, greatest uint32)
	// Scan sets to[i] to x[0] + … + x[i], modulo 2^32. to may be x.
	Scan func(to, x []uint32)
	// AddScores adds the dot product of counts and row i of weights to scores[i]. The length of counts is a positive
	// multiple of 32, and no count is above 127.
	AddScores func(scores []int32, counts []byte, weights []int8)
}

// Best returns the fastest implementation that this processor supports.
func Best() *Ops { return Supported()[0] }

// Supported returns all implementations that this processor supports, the fastest first.
func Supported() []*Ops { return append(native(), Portable()) }
