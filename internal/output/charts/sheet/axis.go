package sheet

import (
	"math"
	"slices"

	"gonum.org/v1/plot"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// Axis describes a numeric axis. It spans the chart's values and, unless it is logarithmic or has a Centre, zero.
type Axis struct {
	Label  string
	Unit   string      // as charts.Amount takes it
	Log    bool        // values that are not positive lie at its start
	Centre float64     // the value that stands for no change; 0 if there is none
	Top    float64     // a value that a linear axis reaches at least
	Ticks  []plot.Tick // nil for round values
}

// labelWidth is roughly the room, in pixels, that a character of a label needs.
const labelWidth = 6.2

// newPlot returns a plot whose labels keep clear of the marks at the ends of its axes.
func newPlot() *plot.Plot {
	p := charts.NewPlot("")
	p.X.Tick.LineStyle, p.X.Tick.Length = p.X.LineStyle, 4
	p.Y.Padding = 5
	return p
}

// apply sets the range and the ticks of a plot's axis, which has room for so many labels. It returns the ticks.
func (a Axis) apply(to *plot.Axis, values []float64, labels int) []plot.Tick {
	values = slices.DeleteFunc(slices.Clone(values), func(v float64) bool { return !isFinite(v) })
	ticks := a.Ticks
	to.Label.Text = a.Label
	if a.Log {
		to.Scale = plot.LogScale{}
		to.Min, to.Max = charts.LogRange(values)
		to.Min, to.Max = to.Min/1.1, to.Max*1.1
		if ticks == nil {
			ticks = thinLogTicks(charts.LogTicks{Unit: a.Unit}.Ticks(to.Min, to.Max), labels)
		}
	} else {
		to.Min, to.Max = a.linearRange(values)
		ticks = charts.LinearTicks{Steps: labels, Unit: a.Unit}.Ticks(to.Min, to.Max)
	}
	to.Tick.Marker = plot.ConstantTicks(ticks)
	return ticks
}

func (a Axis) linearRange(values []float64) (low, high float64) {
	low, high = a.Centre, a.Centre
	for _, v := range values {
		low, high = min(low, v), max(high, v)
	}
	if a.Centre == 0 {
		return low, charts.NiceTop(max(high, a.Top))
	}
	margin := 0.05 * max(high-low, a.Centre)
	return max(0, low-margin), high + margin
}

// thinLogTicks leaves out ticks until their labels fit: first those between the powers of ten, then every other.
func thinLogTicks(ticks []plot.Tick, most int) []plot.Tick {
	if len(ticks) > most {
		ticks = slices.DeleteFunc(ticks, func(t plot.Tick) bool {
			exponent := math.Log10(t.Value)
			return math.Abs(exponent-math.Round(exponent)) > 1e-6
		})
	}
	var kept []plot.Tick
	for group := range slices.Chunk(ticks, max(1, (len(ticks)+most-1)/most)) {
		kept = append(kept, group[0])
	}
	return kept
}

func isFinite(v float64) bool { return !math.IsNaN(v) && !math.IsInf(v, 0) }
