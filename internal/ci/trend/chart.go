package trend

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

// The plotting area within the viewBox of page.html. The page writes the SVG itself, so that each point has a tooltip.
const (
	left, right = 66.0, 338.0
	top, bottom = 10.0, 118.0
	maxLabels   = 4 // of commits
)

// chart is one value over the columns.
type chart struct {
	Title  string
	unit   string
	points []point // at least one, by column

	// The rest is set by layOut.
	Last, Change string
	Line         string
	Marks        []point
	Levels       []label // on the vertical axis
	Commits      []label
}

type point struct {
	column           int
	value, low, high float64 // the median and the range of the rounds
	remark           string

	Class, Title    string
	X, Y, Low, High float64
}

type label struct {
	At   float64
	Text string
}

func pointOf(column int, values []float64) point {
	sorted := slices.Sorted(slices.Values(values))
	n := len(sorted)
	return point{column: column, value: sorted[(n-1)/2]/2 + sorted[n/2]/2, low: sorted[0], high: sorted[n-1]}
}

// amount formats a value. A time per operation has fractions of a nanosecond, which results.Amount drops.
func amount(v float64, unit string) string {
	if unit == "ns" && v < 1000 {
		return results.Figure(v) + " ns"
	}
	return results.Amount(v, unit)
}

// level formats a value for the vertical axis, which has no room for a long unit.
func level(v float64, unit string) string {
	if v == 0 || len(unit) > 2 {
		return results.Figure(v)
	}
	return amount(v, unit)
}

func rounded(v float64) float64 { return math.Round(10*v) / 10 }

// layOut computes the coordinates. The vertical axis includes zero, so that noise does not look like a change.
func (c *chart) layOut(columns []*column) {
	low, high := 0.0, 0.0
	for _, p := range c.points {
		low = min(low, p.low)
		high = max(high, p.high)
	}
	step := roundStep(high/3 - low/3)
	if c.unit == "" && !slices.ContainsFunc(c.points, func(p point) bool { return p.value != math.Trunc(p.value) }) {
		step = max(step, 1)
	}
	first := math.Floor(low / step)
	steps := max(math.Ceil(high/step)-first, 1)
	y := func(v float64) float64 { return rounded(bottom - (bottom-top)*(v/step-first)/steps) }
	x := func(at int) float64 { return rounded(left + (right-left)*(float64(at)+0.5)/float64(len(columns))) }
	for i := range int(steps) + 1 {
		v := (first + float64(i)) * step
		c.Levels = append(c.Levels, label{y(v), level(v, c.unit)})
	}
	every := (len(columns) + maxLabels - 1) / maxLabels
	for at := len(columns) - 1; at >= 0; at -= every {
		c.Commits = append(c.Commits, label{x(at), columns[at].Label()})
	}
	var line strings.Builder
	for _, p := range c.points {
		p.X, p.Y = x(p.column), y(p.value)
		p.Low, p.High = y(p.low), y(p.high)
		p.Title = c.tooltip(p, columns[p.column])
		fmt.Fprintf(&line, "%g,%g ", p.X, p.Y)
		c.Marks = append(c.Marks, p)
	}
	c.Line = line.String()
	oldest, newest := c.points[0], c.points[len(c.points)-1]
	c.Last = amount(newest.value, c.unit)
	if oldest.value > 0 && newest.value != oldest.value {
		c.Change = fmt.Sprintf("%+.1f %% since %s", 100*(newest.value/oldest.value-1), columns[oldest.column].Label())
	}
}

func (c *chart) tooltip(p point, at *column) string {
	text := strings.TrimSpace(at.Label()+" "+at.Subject) + "\n" + amount(p.value, c.unit)
	if p.low != p.high {
		text += fmt.Sprintf(", from %s to %s", amount(p.low, c.unit), amount(p.high, c.unit))
	}
	return strings.TrimSpace(text + "\n" + p.remark)
}

// roundStep returns the least of 1, 2 and 5 times a power of ten that is at least v.
func roundStep(v float64) float64 {
	if v < 1e-300 {
		return 1
	}
	power := math.Pow(10, math.Floor(math.Log10(min(v, 1e307))))
	for _, m := range []float64{1, 2, 5} {
		if m*power >= v {
			return m * power
		}
	}
	return 10 * power
}
