package charts

import (
	"cmp"
	"html/template"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
)

// Window is a period in which a fault of some kind is active, in seconds.
type Window struct {
	Kind       string
	Begin, End float64
}

// Timeline is a chart of series over virtual time, in seconds. Fault windows are shaded behind the series, and each kind
// of fault has a lane below them.
type Timeline struct {
	Series     []plotter.XYs
	Unit       string
	Counts     bool // the values are whole numbers, and each holds until the next
	Windows    []Window
	Violations []float64
	End        float64
}

// SVG draws the timeline. The number of lanes decides the frame's height.
func (t Timeline) SVG(f Frame) template.HTML {
	p := NewPlot("virtual time, s")
	top := 0.0
	for _, s := range t.Series {
		for _, point := range s {
			top = max(top, point.Y)
		}
	}
	if top = NiceTop(top); t.Unit == "%" {
		top = max(top, 100)
	}
	if t.Counts {
		top = max(top, 5) // so that ticks are whole numbers
	}
	kinds := windowKinds(t.Windows)
	const laneHeight, height, area = 16, 210, 164
	lane := top * laneHeight / area
	bottom := -lane * laneGap(kinds)
	p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = 0, max(t.End, 1e-3), bottom, top
	end, least := p.X.Max, p.X.Max*3/f.Width // minimum width, so that an instant is visible
	for _, u := range union(t.Windows) {
		AddBox(p, Band, u.Begin, max(u.End, u.Begin+least), 0, top)
	}
	ticks := LinearTicks{5, t.Unit}.Ticks(0, top)
	for _, tick := range ticks {
		AddGridLine(p, tick.Value)
	}
	for i, kind := range kinds {
		middle := -lane * (float64(i) + 1.1)
		ticks = append(ticks, plot.Tick{Value: middle, Label: kind})
		for _, w := range t.Windows {
			if w.Kind == kind {
				AddBox(p, Mark, w.Begin, max(w.End, w.Begin+least), middle-0.32*lane, middle+0.32*lane)
			}
		}
	}
	for _, at := range t.Violations {
		x := min(at, end-least/2)
		AddBox(p, Bad, x-least/3, x+least/3, bottom, top)
	}
	p.X.Min, p.X.Max = 0, end // windows that had not begun when the run was stopped stay outside
	for i, xy := range t.Series {
		if t.Counts {
			AddLine(p, i, stairs(xy))
			continue
		}
		AddLine(p, i, xy)
		if float64(len(xy)) < f.Width/12 { // mark sparse samples, since the line only interpolates
			AddDots(p, Hue(i), 2.4, xy)
		}
	}
	p.X.Tick.Marker, p.Y.Tick.Marker = LinearTicks{Steps: int(min(12, f.Width/55))}, plot.ConstantTicks(ticks)
	f.Height = height + laneHeight*laneGap(kinds)
	return SVG(p, f)
}

// stairs returns the line on which each value holds until the next.
func stairs(xy plotter.XYs) (line plotter.XYs) {
	for i, point := range xy {
		if i > 0 {
			line = append(line, plotter.XY{X: point.X, Y: xy[i-1].Y})
		}
		line = append(line, point)
	}
	return line
}

// laneGap returns the height of the area below zero, in lanes: one per fault kind, plus padding.
func laneGap(kinds []string) float64 {
	if len(kinds) == 0 {
		return 0
	}
	return float64(len(kinds)) + 0.7
}

func byBegin(windows []Window) []Window {
	return slices.SortedStableFunc(slices.Values(windows), func(a, b Window) int { return cmp.Compare(a.Begin, b.Begin) })
}

// windowKinds lists the kinds in order of their first window.
func windowKinds(windows []Window) (kinds []string) {
	for _, w := range byBegin(windows) {
		if !slices.Contains(kinds, w.Kind) {
			kinds = append(kinds, w.Kind)
		}
	}
	return kinds
}

// union merges the windows, so that those which overlap are not shaded twice.
func union(windows []Window) (out []Window) {
	for _, w := range byBegin(windows) {
		if n := len(out); n > 0 && w.Begin <= out[n-1].End {
			out[n-1].End = max(out[n-1].End, w.End)
		} else {
			out = append(out, w)
		}
	}
	return out
}
