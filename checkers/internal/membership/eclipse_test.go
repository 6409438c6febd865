package membership

import (
	"math"
	"testing"
)

// TestInterval compares clopperPearson with tabulated values: 3 of 10, and 0 of 100.
func TestInterval(t *testing.T) {
	for _, c := range []struct {
		k, n      int
		low, high float64
	}{{3, 10, 0.0667, 0.6525}, {0, 100, 0, 0.0362}, {0, 0, 0, 1}} {
		if low, high := clopperPearson(c.k, c.n, 0.05); math.Abs(low-c.low)+math.Abs(high-c.high) > 2e-4 {
			t.Errorf("%d of %d: %.4f to %.4f", c.k, c.n, low, high)
		}
	}
}
