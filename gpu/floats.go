package gpu

import (
	"encoding/binary"
	"math"
)

// minMagnitude is the least magnitude of a non-zero f32 in an input.
const minMagnitude = 1.0 / (1 << 20)

// checkFloats checks that each f32 of an input's arrays and operand is zero or has a magnitude from 2^-20 to 2^exponent.
func checkFloats(kernel string, in Input, exponent int) error {
	// The bits of magnitudes are ordered like their values, with infinity and NaN at the top.
	low, high := math.Float32bits(minMagnitude), math.Float32bits(float32(int(1)<<exponent))
	i := 0
	for _, b := range [][]byte{in.Arrays, in.Operand} {
		for ; len(b) >= 4; b = b[4:] {
			w := binary.LittleEndian.Uint32(b)
			if a := w &^ (1 << 31); a-low > high-low && a != 0 {
				return inputErrorf(kernel, "element %d is %g; it must be zero or of magnitude 2^-20 to 2^%d", i, math.Float32frombits(w), exponent)
			}
			i++
		}
	}
	return nil
}

// decodeFloats decodes little-endian f32 values.
func decodeFloats(b []byte) []float32 {
	all := make([]float32, len(b)/4)
	for i := range all {
		all[i] = math.Float32frombits(binary.LittleEndian.Uint32(b[4*i:]))
	}
	return all
}

// flushedBits returns the bits of v, or of zero if v is too small for an input.
func flushedBits(v float32) uint32 {
	if max(v, -v) < minMagnitude {
		return 0
	}
	return math.Float32bits(v)
}
