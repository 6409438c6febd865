package charts

import (
	"cmp"
	"fmt"
	"html/template"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Window is a period in which a fault of some kind is active.
type Window struct {
	Kind       string
	Begin, End float64
}

// Event is a moment that a vertical line marks.
type Event struct {
	At     float64
	Colour Colour
}

// Timeline is an axis of virtual time, in seconds, that several charts share: any number of panels, and below them a lane
// for each kind of fault. Charts of one width line up.
type Timeline struct {
	End     float64
	Busy    float64 // little happens after this time, so a long rest is compressed; 0 keeps the axis linear
	Windows []Window
	Events  []Event
}

// quietShare is the share of the axis that a compressed quiet period gets.
const quietShare = 0.15

// Quiet returns the time from which the axis is compressed, and by which factor. The factor is 0 if it is not.
func (t Timeline) Quiet() (from, factor float64) {
	if t.Busy <= 0 {
		return 0, 0
	}
	from = NiceTop(t.Busy * 1.02)
	factor = (t.End - from) / quietShare / (from / (1 - quietShare))
	if factor < 2 {
		return 0, 0
	}
	return from, factor
}

// compressed is a scale on which the values from a point on share the last quietShare of the axis.
type compressed struct{ from float64 }

// Normalize implements plot.Normalizer.
func (s compressed) Normalize(low, high, x float64) float64 {
	if x <= s.from {
		return (1 - quietShare) * (x - low) / (s.from - low)
	}
	return 1 - quietShare*(high-x)/(high-s.from)
}

func (t Timeline) end() float64 { return max(t.End, 1e-3) }

// newPlot returns a plot without axes, whose labels the timeline draws in margins of a fixed size.
func (t Timeline) newPlot() *plot.Plot {
	p := NewPlot("")
	p.HideAxes()
	p.X.Min, p.X.Max = 0, t.end()
	if from, factor := t.Quiet(); factor > 0 {
		p.X.Scale = compressed{from}
	}
	return p
}

// ticks returns the labelled times. A compressed period has one at each end.
func (t Timeline) ticks(width float64) []plot.Tick {
	steps := int((width - t.leftMargin()) / 70)
	from, factor := t.Quiet()
	if factor == 0 {
		return LinearTicks{steps, "s"}.Ticks(0, t.end())
	}
	ticks := slices.DeleteFunc(LinearTicks{steps, "s"}.Ticks(0, from), func(tick plot.Tick) bool {
		return (from-tick.Value)/from*float64(steps) < 0.6 // too near the label of from
	})
	return append(ticks, plot.Tick{Value: from, Label: Amount(from, "s")}, plot.Tick{Value: t.End, Label: Amount(t.End, "s")})
}

// Margins around the data, in pixels.
const (
	labelGap    = 7
	rightMargin = 24
	minMark     = 2 // the width of a window or column that would be narrower
)

// leftMargin returns the room for the labels of values and lanes.
func (t Timeline) leftMargin() float64 {
	widest := vg.Length(50)
	for _, l := range t.lanes() {
		widest = max(widest, TextStyle(Muted, 0, 0).Width(l.label))
	}
	return min(float64(widest), 140) + labelGap + 2
}

// surface draws in a plot's data area, in the units of its axes.
type surface struct {
	draw.Canvas
	x, y func(float64) vg.Length
}

// painter is a plot.Plotter that neither changes the axes nor moves the data area.
type painter func(surface)

// Plot implements plot.Plotter.
func (paint painter) Plot(c draw.Canvas, p *plot.Plot) {
	x, y := p.Transforms(&c)
	paint(surface{c, func(v float64) vg.Length { return x(min(max(v, p.X.Min), p.X.Max)) }, y})
}

// span fills the period from begin to end, between two heights in pixels.
func (s surface) span(c Colour, begin, end float64, bottom, top vg.Length) {
	left := min(s.x(begin), s.Max.X-minMark)
	s.SetColor(c)
	s.Fill(vg.Rectangle{Min: vg.Point{X: left, Y: bottom}, Max: vg.Point{X: max(s.x(end), left+minMark), Y: top}}.Path())
}

func (s surface) vertical(c Colour, width vg.Length, at float64) {
	s.StrokeLine2(draw.LineStyle{Color: c, Width: width}, s.x(at), s.Min.Y, s.x(at), s.Max.Y)
}

func (s surface) leftLabel(y float64, label string) {
	s.FillText(TextStyle(Muted, text.XRight, text.YCenter), vg.Point{X: s.Min.X - labelGap, Y: s.y(y)}, label)
}

// paintBackground shades the quiet period and some windows, and draws a line at each tick.
func (t Timeline) paintBackground(s surface, width float64, shaded []Window) {
	if from, factor := t.Quiet(); factor > 0 {
		s.span(Shade, from, t.End, s.Min.Y, s.Max.Y)
	}
	for _, w := range shaded {
		s.span(Band, w.Begin, w.End, s.Min.Y, s.Max.Y)
	}
	for _, tick := range t.ticks(width) {
		s.vertical(Grid, 0.75, tick.Value)
	}
}

func (t Timeline) paintEvents(s surface) {
	for _, e := range t.Events {
		s.vertical(e.Colour, 1.75, e.At)
	}
}

// lane is the windows of one kind of fault.
type lane struct {
	label   string
	windows []Window
}

// begun returns the windows that had begun by the end, in order.
func (t Timeline) begun() []Window {
	windows := slices.DeleteFunc(slices.Clone(t.Windows), func(w Window) bool { return w.Begin > t.End })
	slices.SortStableFunc(windows, func(a, b Window) int { return cmp.Compare(a.Begin, b.Begin) })
	return windows
}

// lanes lists the kinds of fault in the order of their first windows.
func (t Timeline) lanes() (lanes []lane) {
	index := map[string]int{}
	for _, w := range t.begun() {
		i, known := index[w.Kind]
		if !known {
			i, index[w.Kind] = len(lanes), len(lanes)
			lanes = append(lanes, lane{label: w.Kind})
		}
		l := &lanes[i]
		l.windows = append(l.windows, w)
		if known {
			l.label = fmt.Sprintf("%s ×%s", w.Kind, Integer(len(l.windows)))
		}
	}
	return lanes
}

// union merges sorted windows that overlap.
func union(windows []Window) (out []Window) {
	for _, w := range windows {
		if n := len(out); n > 0 && w.Begin <= out[n-1].End {
			out[n-1].End = max(out[n-1].End, w.End)
		} else {
			out = append(out, w)
		}
	}
	return out
}

// Faults draws the lanes, with the first at the top, and the labels of the time axis. The number of lanes decides the
// frame's height.
func (t Timeline) Faults(f Frame) template.HTML {
	const laneHeight, axisHeight = 12.5, 19
	lanes := t.lanes()
	rows := max(float64(len(lanes)), 0.25)
	p := t.newPlot()
	p.Y.Min, p.Y.Max = 0, rows
	p.Add(painter(func(s surface) {
		t.paintBackground(s, f.Width, nil)
		for i, l := range lanes {
			middle := rows - float64(i) - 0.5
			s.leftLabel(middle, l.label)
			for _, w := range union(l.windows) {
				s.span(Mark, w.Begin, w.End, s.y(middle-0.32), s.y(middle+0.32))
			}
		}
		t.paintEvents(s)
		s.StrokeLine2(draw.LineStyle{Color: Muted, Width: 0.75}, s.Min.X, s.Min.Y, s.Max.X, s.Min.Y)
		for _, tick := range t.ticks(f.Width) {
			s.FillText(TextStyle(Muted, text.XCenter, text.YTop), vg.Point{X: s.x(tick.Value), Y: s.Min.Y - 2}, tick.Label)
		}
	}))
	f.Height = laneHeight*rows + axisHeight + 2
	return render(p, f, margins{left: t.leftMargin(), right: rightMargin, bottom: axisHeight, top: 2})
}
