package appview

import (
	"cmp"
	"fmt"
	"math"
	"slices"
)

// Timeline is a Gantt chart.
type Timeline struct {
	Unit string // of the axis
	Bars []Bar
}

// Bar is a row of a timeline. One that ends where it starts is a point in time.
type Bar struct {
	Label      Span
	Start, End int64
	Note       string
	Tone       Tone
}

// span returns the first and the last time of the axis, which differ.
func (t *Timeline) span() (from, to float64) {
	from, to = math.Inf(1), math.Inf(-1)
	for _, b := range t.Bars {
		from, to = min(from, float64(b.Start)), max(to, float64(b.Start), float64(b.End))
	}
	return from, max(to, from+1, math.Nextafter(from, math.Inf(1)))
}

// extent returns where a bar starts and ends on an axis of some length.
func (t *Timeline) extent(b Bar, length int) (start, end int) {
	from, to := t.span()
	scale := func(n int64) int { return int(math.Round((float64(n) - from) / (to - from) * float64(length))) }
	return scale(b.Start), scale(max(b.Start, b.End))
}

// Graph is a directed graph. Edges that name no vertex are ignored.
type Graph struct {
	Vertices []Vertex
	Edges    []Edge
	Ring     bool   // the vertices stand in a circle, rather than in layers from left to right
	Legend   string // what an arrow means
}

// Vertex is a box in a graph.
type Vertex struct {
	ID    string
	Label Span
	Note  string
	Tone  Tone
}

// Edge is an arrow between two vertices. One with the tone warning is ignored by its application, and may close a cycle.
type Edge struct {
	From, To string
	Label    string
	Tone     Tone
}

// Drawing is a chart in pixels, for SVG.
type Drawing struct {
	Width, Height int
	Boxes         []Box
	Lines         []Line
}

// Box is a rectangle with its texts.
type Box struct {
	X, Y, Width int
	Label       Span
	Short, Note string // Short is the part of the label that fits
	Tone        Tone
}

// Line is a path, with a label at X, Y.
type Line struct {
	Path, Label string
	X, Y        int
	Tone        Tone
}

// Draw lays out the timeline: a box for each bar, and a line for each tick of the axis.
func (t *Timeline) Draw() Drawing {
	const left, axis, right, top, row = 220, 680, 160, 26, 24
	d := Drawing{Width: left + axis + right, Height: top + row*len(t.Bars) + 4}
	for i, b := range t.Bars {
		start, end := t.extent(b, axis)
		if b.End > b.Start {
			end = max(end, start+3)
		}
		d.Boxes = append(d.Boxes, Box{left + start, top + i*row, end - start, b.Label, clip(b.Label.Text, 30), clip(b.Note, 26), b.Tone})
	}
	from, to := t.span()
	step := math.Pow(10, math.Floor(math.Log10(max((to-from)/10, 1))))
	for _, factor := range []float64{2, 2.5, 2} {
		if (to-from)/step > 12 {
			step *= factor
		}
	}
	for i := range 13 {
		if tick := (math.Ceil(from/step) + float64(i)) * step; tick <= to {
			x := left + int((tick-from)/(to-from)*axis)
			d.Lines = append(d.Lines, Line{Path: fmt.Sprintf("M%d %dV%d", x, top-6, d.Height), Label: fmt.Sprintf("%.10g", tick), X: x, Y: top - 12})
		}
	}
	return d
}

// The size of a vertex, and the distances between two, in pixels.
const boxWidth, boxHeight, boxStepX, boxStepY = 156, 44, 200, 58

// Draw lays out the graph.
func (g *Graph) Draw() Drawing {
	var d Drawing
	index := g.index()
	for _, v := range g.Vertices {
		d.Boxes = append(d.Boxes, Box{Width: boxWidth, Label: v.Label, Short: clip(v.Label.Text, 19), Note: clip(v.Note, 25), Tone: v.Tone})
	}
	if g.Ring {
		placeInRing(d.Boxes)
	} else {
		g.placeInLayers(d.Boxes)
	}
	for _, b := range d.Boxes {
		d.Width, d.Height = max(d.Width, b.X+boxWidth+8), max(d.Height, b.Y+boxHeight+8)
	}
	for _, e := range g.Edges {
		if from, to := index[e.From]-1, index[e.To]-1; from >= 0 && to >= 0 && from != to {
			line := arrow(d.Boxes[from], d.Boxes[to], g.Ring)
			line.Label, line.Tone = e.Label, e.Tone
			d.Lines = append(d.Lines, line)
		}
	}
	return d
}

// index returns the position of each vertex, from 1.
func (g *Graph) index() map[string]int {
	index := map[string]int{}
	for i, v := range g.Vertices {
		index[v.ID] = i + 1
	}
	return index
}

func placeInRing(boxes []Box) {
	const radiusX, radiusY = 300, 170
	for i := range boxes {
		sin, cos := math.Sincos(2 * math.Pi * float64(i) / float64(len(boxes)))
		boxes[i].X, boxes[i].Y = 8+int(radiusX*(1+sin)), 8+int(radiusY*(1-cos))
	}
}

// placeInLayers puts each vertex to the right of its predecessors and, as far as possible, at their mean height.
func (g *Graph) placeInLayers(boxes []Box) {
	index, before := g.index(), make([][]int, len(boxes))
	for _, e := range g.Edges {
		if from, to := index[e.From]-1, index[e.To]-1; from >= 0 && to >= 0 && e.Tone != warning {
			before[to] = append(before[to], from)
		}
	}
	layer, seen := make([]int, len(boxes)), make([]bool, len(boxes))
	var visit func(int) int
	visit = func(v int) int {
		if !seen[v] { // which also ends a cycle
			seen[v] = true
			for _, u := range before[v] {
				layer[v] = max(layer[v], visit(u)+1)
			}
		}
		return layer[v]
	}
	layers := map[int][]int{}
	for v := range boxes {
		layers[visit(v)] = append(layers[visit(v)], v)
	}
	for x := 0; len(layers) > 0; x++ {
		wanted := func(v int) (y int) {
			for _, u := range before[v] {
				y += boxes[u].Y / len(before[v])
			}
			return y
		}
		slices.SortStableFunc(layers[x], func(a, b int) int { return cmp.Compare(wanted(a), wanted(b)) })
		y := 8
		for _, v := range layers[x] {
			boxes[v].X, boxes[v].Y = 8+x*boxStepX, max(y, wanted(v))
			y = boxes[v].Y + boxStepY
		}
		delete(layers, x)
	}
}

// arrow returns the curve between two boxes. In a ring it bends to the right, so that opposite arrows do not overlap.
func arrow(from, to Box, ring bool) Line {
	if !ring {
		x1, y1, x2, y2 := from.X+boxWidth, from.Y+boxHeight/2, to.X-2, to.Y+boxHeight/2
		bend := max((x2-x1)/2, 30)
		return Line{Path: fmt.Sprintf("M%d %dC%d %d %d %d %d %d", x1, y1, x1+bend, y1, x2-bend, y2, x2, y2), X: (x1 + x2) / 2, Y: (y1 + y2) / 2}
	}
	centre := func(b Box) complex128 { return complex(float64(b.X+boxWidth/2), float64(b.Y+boxHeight/2)) }
	a, b := centre(from), centre(to)
	control := (a+b)/2 + (b-a)*complex(0, 30/max(math.Hypot(real(b-a), imag(b-a)), 1))
	border := func(c complex128) complex128 {
		out := control - c
		return c + out/complex(max(math.Abs(real(out))/(boxWidth/2+3), math.Abs(imag(out))/(boxHeight/2+3), 1), 0)
	}
	a, b = border(a), border(b)
	label := a*0.36 + control*0.48 + b*0.16 // at 40 % of the curve, away from the middle, where arrows cross
	return Line{
		Path: fmt.Sprintf("M%.0f %.0fQ%.0f %.0f %.0f %.0f", real(a), imag(a), real(control), imag(control), real(b), imag(b)),
		X:    int(real(label)), Y: int(imag(label)) + 4,
	}
}
