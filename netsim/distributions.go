package netsim

import (
	"math/bits"
	"math/rand/v2"
	"time"
)

// The samplers in this file use inverse transform sampling. Each consumes one Uint64 of the stream, so changing a
// parameter does not shift later samples.

// Unit samples uniformly from the open interval (0, 1).
func Unit(r *rand.Rand) float64 { return unit(r.Uint64()) }

func unit(bits64 uint64) float64 { return (float64(bits64>>12) + 0.5) / (1 << 52) }

// Weibull samples scale·(-ln u)^(1/shape). Measured peer session lengths have a shape of 0.55-0.67 (RESEARCH §8).
func Weibull(r *rand.Rand, scale, shape float64) float64 {
	return float64(scale * Pow(-Log(Unit(r)), 1/shape))
}

// Between samples a duration uniformly from [low, high). It returns low, and consumes nothing, if the range is empty.
func Between(r *rand.Rand, low, high time.Duration) time.Duration {
	if high <= low {
		return low
	}
	return low + time.Duration(uniformBelow(r.Uint64(), int64(high-low)))
}

// quantiles tabulates an integer-valued inverse CDF in 1,024 equally likely intervals, with linear interpolation. The
// first and last intervals use the exact function, because interpolation would cut off the tails.
type quantiles struct {
	step  [1025]int64
	exact func(p float64) int64
}

func newQuantiles(exact func(p float64) int64) *quantiles {
	t := &quantiles{exact: exact}
	for i := 1; i < 1024; i++ {
		t.step[i] = exact(float64(i) / 1024)
	}
	return t
}

func (t *quantiles) sample(bits64 uint64) int64 {
	i := bits64 >> 54
	if i == 0 || i == 1023 {
		return t.exact(unit(bits64))
	}
	low := t.step[i]
	part, _ := bits.Mul64(bits64<<10, uint64(t.step[i+1]-low))
	return low + int64(part)
}
