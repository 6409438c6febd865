package charts

import (
	"html/template"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Style is how a panel draws its layers.
type Style int

const (
	Samples   Style = iota // layer i is series i: a line through dots
	Steps                  // layer i is series i: each value is a count that holds until the next
	Areas                  // stacked; all layers have the same times
	Columns                // stacked counts; each point is the start of an Interval
	Scatter                // dots, on a logarithmic scale
	Quantiles              // layer i is series i, on a logarithmic scale: dots, joined if they are one Interval apart
	Totals                 // one area of whole numbers; see RunningTotal
)

// Layer is one series of a panel. X is the time.
type Layer struct {
	Points plotter.XYs
	Colour Colour // of dots, columns and the edge of an area
	Fill   Colour // of an area
}

// Panel is one chart above a timeline.
type Panel struct {
	Style    Style
	Unit     string
	Interval float64 // of Columns and Quantiles
	Layers   []Layer
}

// Panel draws a panel, in front of the periods in which any fault is active.
func (t Timeline) Panel(f Frame, panel Panel) template.HTML {
	p := t.newPlot()
	ticks := panel.scale(&p.Y, f.Height)
	p.Add(painter(func(s surface) {
		t.paintBackground(s, f.Width, union(t.begun()))
		for _, tick := range ticks {
			s.StrokeLine2(draw.LineStyle{Color: Grid, Width: 0.75}, s.Min.X, s.y(tick.Value), s.Max.X, s.y(tick.Value))
			s.leftLabel(tick.Value, tick.Label)
		}
		panel.paint(s, p.Y.Min)
		t.paintEvents(s)
	}))
	return render(p, f, margins{left: t.leftMargin(), right: rightMargin, bottom: 6, top: 7})
}

// tops returns the layers' points as they are drawn: those of stacked layers include the layers below.
func (p Panel) tops() []plotter.XYs {
	below := map[float64]float64{}
	tops := make([]plotter.XYs, len(p.Layers))
	for i, l := range p.Layers {
		tops[i] = slices.Clone(l.Points)
		if p.Style != Areas && p.Style != Columns {
			continue
		}
		for j, point := range l.Points {
			below[point.X] += point.Y
			tops[i][j].Y = below[point.X]
		}
	}
	return tops
}

// scale fits an axis to the values, and returns as many ticks as the height has room for.
func (p Panel) scale(axis *plot.Axis, height float64) []plot.Tick {
	var values []float64
	for _, layer := range p.tops() {
		for _, point := range layer {
			values = append(values, point.Y)
		}
	}
	steps := max(int(height/24), 1)
	if p.Style == Scatter || p.Style == Quantiles {
		return p.logScale(axis, values, steps)
	}
	axis.Min, axis.Max = 0, NiceTop(slices.Max(append(values, 0)))
	if p.Style == Steps || p.Style == Columns || p.Style == Totals {
		axis.Max = math.Ceil(axis.Max)
		steps = min(steps, int(axis.Max)) // so that ticks are whole numbers
	}
	ticks := LinearTicks{steps, p.Unit}.Ticks(0, axis.Max)
	if len(ticks) < 2 {
		ticks = append(ticks, plot.Tick{Value: axis.Max, Label: Amount(axis.Max, p.Unit)})
	}
	return ticks
}

// logScale fits a logarithmic axis to the values, from a power of ten on. Zeros are drawn at its start, whose label says so.
func (p Panel) logScale(axis *plot.Axis, values []float64, steps int) (ticks []plot.Tick) {
	low, high := 0.001, 0.01 // if all values are zero
	if slices.ContainsFunc(values, func(v float64) bool { return v > 0 }) {
		low, high = LogRange(values)
	}
	axis.Scale, axis.Min = plot.LogScale{}, decade(low, math.Floor)
	axis.Max = max(high, 10*axis.Min)
	stride := math.Pow(10, math.Ceil(math.Log10(axis.Max/axis.Min)/float64(steps+1)))
	for v := axis.Min; v < axis.Max*1.0001; v *= stride {
		ticks = append(ticks, plot.Tick{Value: v, Label: Amount(v, p.Unit)})
	}
	if slices.Contains(values, 0) {
		ticks[0].Label = "≤ " + ticks[0].Label
	}
	return ticks
}

// paint draws the layers. Values below floor are drawn at it.
func (p Panel) paint(s surface, floor float64) {
	position := func(points plotter.XYs) (line []vg.Point) {
		for _, point := range points {
			line = append(line, vg.Point{X: s.x(point.X), Y: s.y(max(point.Y, floor))})
		}
		return line
	}
	tops := p.tops()
	if p.Style == Areas || p.Style == Totals {
		for i, l := range slices.Backward(p.Layers) { // a lower layer covers the foot of a higher one
			s.area(l, position(tops[i]))
		}
		return
	}
	for i, l := range p.Layers {
		switch p.Style {
		case Samples:
			s.StrokeLines(LineStyle(i), position(l.Points))
			s.dots(Hue(i), 2.4, position(l.Points))
		case Steps:
			s.StrokeLines(LineStyle(i), position(stairs(l.Points)))
		case Quantiles:
			for _, stretch := range stretches(l.Points, p.Interval) {
				s.StrokeLines(LineStyle(i), position(stretch))
			}
			s.dots(Hue(i), 1.7, position(l.Points))
		case Scatter:
			s.dots(l.Colour, 1.7, position(l.Points))
		case Columns:
			for j, top := range tops[i] {
				s.span(l.Colour, top.X, top.X+0.9*p.Interval, s.y(top.Y-l.Points[j].Y), s.y(top.Y))
			}
		}
	}
}

// area fills from zero up to an edge. It draws the edge wherever the layer's own value is not zero, so that the smallest
// value is visible.
func (s surface) area(l Layer, edge []vg.Point) {
	if !slices.ContainsFunc(l.Points, func(p plotter.XY) bool { return p.Y != 0 }) {
		return
	}
	s.FillPolygon(l.Fill, append(slices.Clone(edge), vg.Point{X: edge[len(edge)-1].X, Y: s.Min.Y}, vg.Point{X: edge[0].X, Y: s.Min.Y}))
	var line vg.Path
	drawing := false
	for i := 1; i < len(edge); i++ {
		if l.Points[i-1].Y == 0 && l.Points[i].Y == 0 {
			drawing = false
			continue
		}
		if !drawing {
			line.Move(edge[i-1])
			drawing = true
		}
		line.Line(edge[i])
	}
	s.SetLineStyle(draw.LineStyle{Color: l.Colour, Width: 1.4})
	s.Stroke(line)
}

// dots draws all dots as one path, which keeps the page small.
func (s surface) dots(c Colour, radius vg.Length, centres []vg.Point) {
	var path vg.Path
	for _, centre := range centres {
		path.Move(vg.Point{X: centre.X + radius, Y: centre.Y})
		path.Arc(centre, radius, 0, 2*math.Pi)
	}
	s.SetColor(c)
	s.Fill(path)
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

// RunningTotal returns the edge of an area that is zero until the first point, and keeps each value until the next, or the end.
func RunningTotal(xy plotter.XYs, end float64) plotter.XYs {
	last := plotter.XY{X: end, Y: xy[len(xy)-1].Y}
	return stairs(slices.Concat(plotter.XYs{{X: xy[0].X}}, xy, plotter.XYs{last}))
}

// stretches cuts a line wherever an interval has no point.
func stretches(xy plotter.XYs, interval float64) (lines []plotter.XYs) {
	for i, point := range xy {
		if i == 0 || point.X-xy[i-1].X > 1.5*interval {
			lines = append(lines, nil)
		}
		lines[len(lines)-1] = append(lines[len(lines)-1], point)
	}
	return lines
}
