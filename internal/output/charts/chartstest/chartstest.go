// Package chartstest reads the numbers of a chart back from its SVG. It measures the shapes that a browser would draw, so
// a test that compares them with the data also covers the scales.
package chartstest

import (
	"encoding/xml"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// Point is a position in the units of a chart's axes.
type Point struct{ X, Y float64 }

// Box is a filled rectangle, with X0 <= X1 and Y0 <= Y1.
type Box struct{ X0, X1, Y0, Y1 float64 }

// Label is a text and the position at which its baseline starts.
type Label struct {
	Text string
	Point
}

// Chart is what one SVG of package charts shows.
type Chart struct {
	Title, Description string
	Labels             []Label

	x, y  scale
	paths []path
}

type path struct {
	Data  string `xml:"d,attr"`
	Style string `xml:"style,attr"`
}

// Read finds the chart whose frame has an id. It fails the test if the page has none.
func Read(t testing.TB, page, id string) Chart {
	t.Helper()
	at := strings.Index(page, `aria-labelledby="`+id+`-t `)
	if at < 0 {
		t.Fatalf("the page has no chart %q", id)
	}
	var svg struct {
		X     string `xml:"data-x,attr"`
		Y     string `xml:"data-y,attr"`
		Title string `xml:"title"`
		Desc  string `xml:"desc"`
		Paths []path `xml:"g>path"`
		Texts []struct {
			X    float64 `xml:"x,attr"`
			Y    float64 `xml:"y,attr"`
			Text string  `xml:",chardata"`
		} `xml:"g>text"`
	}
	if err := xml.NewDecoder(strings.NewReader(page[strings.LastIndex(page[:at], "<svg"):])).Decode(&svg); err != nil {
		t.Fatalf("chart %q: %v", id, err)
	}
	c := Chart{Title: svg.Title, Description: svg.Desc, x: parseScale(svg.X), y: parseScale(svg.Y), paths: svg.Paths}
	for _, text := range svg.Texts {
		c.Labels = append(c.Labels, Label{text.Text, c.point(text.X, -text.Y)})
	}
	return c
}

// Lines returns the points of each line of a colour, in the order in which they were drawn.
func (c Chart) Lines(colour charts.Colour) (lines [][]Point) {
	for _, data := range c.shapes("stroke", colour) {
		if !strings.Contains(data, "A") {
			lines = append(lines, c.points(data))
		}
	}
	return lines
}

// Areas returns the corners of each filled polygon of a colour.
func (c Chart) Areas(colour charts.Colour) (areas [][]Point) {
	for _, data := range c.shapes("fill", colour) {
		if !strings.Contains(data, "A") {
			areas = append(areas, c.points(data))
		}
	}
	return areas
}

// Boxes returns the bounds of each filled polygon of a colour.
func (c Chart) Boxes(colour charts.Colour) (boxes []Box) {
	for _, corners := range c.Areas(colour) {
		b := Box{math.Inf(1), math.Inf(-1), math.Inf(1), math.Inf(-1)}
		for _, p := range corners {
			b = Box{min(b.X0, p.X), max(b.X1, p.X), min(b.Y0, p.Y), max(b.Y1, p.Y)}
		}
		boxes = append(boxes, b)
	}
	return boxes
}

// Dots returns the centres of the filled circles of a colour.
func (c Chart) Dots(colour charts.Colour) (dots []Point) {
	for _, data := range c.shapes("fill", colour) {
		if start, arcs, ok := strings.Cut(data, "A"); ok {
			rightmost, radius := numbers(start), numbers(arcs)[0]
			dots = append(dots, c.point(rightmost[0]-radius, rightmost[1]))
		}
	}
	return dots
}

// Label finds the first label with a text.
func (c Chart) Label(text string) (Label, bool) {
	i := slices.IndexFunc(c.Labels, func(l Label) bool { return l.Text == text })
	if i < 0 {
		return Label{}, false
	}
	return c.Labels[i], true
}

// Near reports whether two points are drawn within a tenth of a pixel of each other.
func (c Chart) Near(a, b Point) bool {
	return math.Hypot(c.x.position(a.X)-c.x.position(b.X), c.y.position(a.Y)-c.y.position(b.Y)) < 0.1
}

// Match reports whether two lists have the same length, and each point is near its counterpart.
func (c Chart) Match(got, want []Point) bool { return slices.EqualFunc(got, want, c.Near) }

// shapes returns the data of each subpath whose fill or stroke has a colour.
func (c Chart) shapes(property string, colour charts.Colour) (shapes []string) {
	for _, p := range c.paths {
		if strings.Contains(p.Style, property+":"+colour.Var()) {
			shapes = append(shapes, strings.Split(p.Data, "M")[1:]...)
		}
	}
	return shapes
}

func (c Chart) points(data string) (points []Point) {
	for pair := range slices.Chunk(numbers(data), 2) {
		points = append(points, c.point(pair[0], pair[1]))
	}
	return points
}

func (c Chart) point(x, y float64) Point { return Point{c.x.value(x), c.y.value(y)} }

var number = regexp.MustCompile(`-?[0-9.]+(e[-+]?[0-9]+)?`)

func numbers(text string) (list []float64) {
	for _, digits := range number.FindAllString(text, -1) {
		v, _ := strconv.ParseFloat(digits, 64)
		list = append(list, v)
	}
	return list
}

// scale maps the values of an axis to positions, linearly between its knots.
type scale struct {
	log               bool // values holds logarithms
	values, positions []float64
}

func parseScale(text string) scale {
	s := scale{log: strings.HasPrefix(text, "log")}
	for pair := range slices.Chunk(numbers(text), 2) {
		if s.log {
			pair[0] = math.Log(pair[0])
		}
		s.values, s.positions = append(s.values, pair[0]), append(s.positions, pair[1])
	}
	return s
}

func (s scale) position(value float64) float64 {
	if s.log {
		value = math.Log(value)
	}
	return interpolate(s.values, s.positions, value)
}

func (s scale) value(position float64) float64 {
	v := interpolate(s.positions, s.values, position)
	if s.log {
		return math.Exp(v)
	}
	return v
}

func interpolate(from, to []float64, v float64) float64 {
	i := 0
	for i+2 < len(from) && v > from[i+1] {
		i++
	}
	return to[i] + (v-from[i])/(from[i+1]-from[i])*(to[i+1]-to[i])
}
