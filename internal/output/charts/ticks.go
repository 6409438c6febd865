package charts

import (
	"math"

	"gonum.org/v1/plot"
)

func decade(v float64, round func(float64) float64) float64 {
	return math.Pow(10, round(math.Log10(v)))
}

// NiceTop rounds v up to a round value for the end of an axis.
func NiceTop(v float64) float64 {
	if v <= 0 {
		return 1
	}
	unit := decade(v, math.Floor)
	for _, m := range []float64{1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10} {
		if v <= m*unit*(1+1e-9) {
			return m * unit
		}
	}
	return 10 * unit
}

// LinearTicks labels at most Steps+1 round values, in a unit that Amount takes.
type LinearTicks struct {
	Steps int
	Unit  string
}

// Ticks implements plot.Ticker.
func (t LinearTicks) Ticks(low, high float64) []plot.Tick {
	least := (high - low) / float64(max(t.Steps, 1))
	step := decade(least, math.Floor)
	for _, m := range []float64{2, 5, 10} {
		if step < least {
			step = m * decade(least, math.Floor)
		}
	}
	var out []plot.Tick
	for i := math.Ceil(low / step); i*step <= high+step*1e-9 && len(out) <= t.Steps+1; i++ {
		out = append(out, plot.Tick{Value: i * step, Label: Amount(i*step, t.Unit)})
	}
	return out
}

// LogTicks labels 1, 2 and 5 times the powers of ten, in a unit that Amount takes. Over more than three decades it labels
// only the powers.
type LogTicks struct{ Unit string }

// Ticks implements plot.Ticker.
func (t LogTicks) Ticks(low, high float64) []plot.Tick {
	steps := []float64{1, 2, 5}
	if high > 1000*low {
		steps = steps[:1]
	}
	var out []plot.Tick
	for v := decade(low, math.Floor); v > 0 && v <= high*1.0001 && !math.IsInf(v, 0); v *= 10 {
		for _, m := range steps {
			if v*m >= low*0.9999 && v*m <= high*1.0001 {
				out = append(out, plot.Tick{Value: v * m, Label: Amount(v*m, t.Unit)})
			}
		}
	}
	return out
}

// LogRange returns round ends for a logarithmic axis that shows all positive values. They differ by a factor of at least 4.
func LogRange(values []float64) (low, high float64) {
	low = math.Inf(1)
	for _, v := range values {
		if v > 0 {
			low, high = min(low, v), max(high, v)
		}
	}
	if high == 0 {
		return 1, 10
	}
	low, high = 1/NiceTop(1/low), NiceTop(high)
	if high < 4*low {
		return low / 2, high * 2
	}
	return low, high
}
