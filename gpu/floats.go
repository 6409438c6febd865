package gpu

import (
	"encoding/binary"
	"math"
)

// minMagnitude is the least magnitude of a non-zero f32 in an input.
const minMagnitude = 1.0 / (1 << 20)

// readFloats decodes f32 values, each of which must be zero or have a magnitude from 2^-20 to 2^exponent.
func readFloats(kernel string, b []byte, exponent int) ([]float32, error) {
	// The bits of magnitudes are ordered like their values, with infinity and NaN at the top.
	low, high := math.Float32bits(minMagnitude), math.Float32bits(float32(int(1)<<exponent))
	all := make([]float32, len(b)/4)
	for i := range all {
		w := binary.LittleEndian.Uint32(b[4*i:])
		all[i] = math.Float32frombits(w)
		if a := w &^ (1 << 31); a-low > high-low && a != 0 {
			return nil, inputErrorf(kernel, "element %d is %g; it must be zero or of magnitude 2^-20 to 2^%d", i, all[i], exponent)
		}
	}
	return all, nil
}

// flushedBits returns the bits of v, or of zero if v is too small for an input.
func flushedBits(v float32) uint32 {
	if max(v, -v) < minMagnitude {
		return 0
	}
	return math.Float32bits(v)
}
