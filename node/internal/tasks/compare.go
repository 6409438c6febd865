package tasks

import (
	"bytes"
	"encoding/binary"
	"math"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// agree reports whether two outputs are the same under a comparator. Equal bytes always agree, and outputs of different
// lengths never do.
func agree(comparator string, tolerance float64, a, b []byte) bool {
	switch {
	case bytes.Equal(a, b):
		return true
	case len(a) != len(b):
		return false
	case comparator == step.CompareTolerance:
		return len(a)%4 == 0 && withinTolerance(a, b, tolerance)
	case comparator == step.CompareTopK:
		return len(a)%8 == 0 && coversTopK(a, b, tolerance) && coversTopK(b, a, tolerance)
	}
	return false
}

func floatAt(b []byte, offset int) float64 {
	return float64(math.Float32frombits(binary.LittleEndian.Uint32(b[offset:])))
}

// near is false if either number is NaN.
func near(x, y, tolerance float64) bool { return x == y || math.Abs(x-y) <= tolerance }

func withinTolerance(a, b []byte, tolerance float64) bool {
	for i := 0; i < len(a); i += 4 {
		if bytes.Equal(a[i:i+4], b[i:i+4]) { // also a NaN that both have computed
			continue
		}
		if !near(floatAt(a, i), floatAt(b, i), tolerance) {
			return false
		}
	}
	return true
}

// coversTopK reports whether each entry of a has the score of its rank in b, and is either in b with that score too, or
// a near tie for b's last place. No index of b may occur twice.
func coversTopK(a, b []byte, tolerance float64) bool {
	scores := make(map[uint32]float64, len(b)/8)
	for i := 0; i < len(b); i += 8 {
		scores[binary.LittleEndian.Uint32(b[i:])] = floatAt(b, i+4)
	}
	if len(scores) != len(b)/8 {
		return false
	}
	last := floatAt(b, len(b)-4)
	for i := 0; i < len(a); i += 8 {
		score := floatAt(a, i+4)
		other, listed := scores[binary.LittleEndian.Uint32(a[i:])]
		if !listed {
			other = last
		}
		if !near(score, other, tolerance) || !near(score, floatAt(b, i+4), tolerance) {
			return false
		}
	}
	return true
}
