package charts_test

import (
	"math"
	"strings"
	"testing"

	"gonum.org/v1/plot/plotter"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/chartstest"
)

var frame = charts.Frame{ID: "c", Title: "A <title>", Description: `"</desc>`, Width: charts.HalfWidth, Height: charts.Height}

func TestShapesAreReadBack(t *testing.T) {
	p := charts.NewPlot("x")
	charts.AddLine(p, 1, plotter.XYs{{X: 1, Y: 10}, {X: 4, Y: 70}})
	charts.AddDots(p, charts.Bad, 3, plotter.XYs{{X: 2, Y: 30}, {X: 3, Y: 20}})
	charts.AddBox(p, charts.Good, 1.5, 2.5, 40, 50)
	c := chartstest.Read(t, string(charts.SVG(p, frame)), "c")
	if c.Title != frame.Title || c.Description != frame.Description {
		t.Errorf("the title is %q and the description %q", c.Title, c.Description)
	}
	if got := c.Lines(charts.Hue(1))[0]; !c.Match(got, []chartstest.Point{{X: 1, Y: 10}, {X: 4, Y: 70}}) {
		t.Errorf("the line is %v", got)
	}
	if got := c.Dots(charts.Bad); !c.Match(got, []chartstest.Point{{X: 2, Y: 30}, {X: 3, Y: 20}}) {
		t.Errorf("the dots are %v", got)
	}
	if got := c.Boxes(charts.Good)[0]; math.Abs(got.X0-1.5)+math.Abs(got.X1-2.5)+math.Abs(got.Y0-40)+math.Abs(got.Y1-50) > 0.02 {
		t.Errorf("the box is %v", got)
	}
	if c.Near(chartstest.Point{X: 2, Y: 30}, chartstest.Point{X: 2, Y: 30.1}) {
		t.Error("points a third of a pixel apart count as the same")
	}
}

func TestDistributions(t *testing.T) {
	curves := []charts.Curve{{}, {Values: []float64{0, 20, 900}, Percent: []float64{10, 50, 80}}}
	c := chartstest.Read(t, string(charts.Distributions(frame, "ms", curves)), "c")
	want := []chartstest.Point{{X: 20, Y: 0}, {X: 20, Y: 10}, {X: 20, Y: 50}, {X: 900, Y: 80}}
	if got := c.Lines(charts.Hue(1)); len(got) != 1 || !c.Match(got[0], want) {
		t.Errorf("the curve is %v, want %v", got, want)
	}
	if tick, _ := c.Label("100 ms"); tick.X < 80 || tick.X > 100 {
		t.Errorf("the label of 100 ms starts at %v ms", tick.X)
	}
}

// TestLabelsStayText checks that a label which looks like markup, a colour or a style is shown as it is.
func TestLabelsStayText(t *testing.T) {
	const name = `<b style="font-family:x">#010000`
	c := chartstest.Read(t, string(charts.Bars(frame, "B", []charts.Bar{{Name: name, Parts: []float64{1500, 500}}})), "c")
	for _, want := range []string{name, "2 kB"} {
		if _, ok := c.Label(want); !ok {
			t.Errorf("no label %q among %v", want, c.Labels)
		}
	}
	if legend := charts.Legend([]charts.Key{charts.LineKey(0, name)}); strings.Contains(string(legend), "<b ") {
		t.Errorf("the legend is %s", legend)
	}
}

func TestEveryColourIsDefined(t *testing.T) {
	for c := charts.Ink; c <= charts.Hue(charts.Hues-1); c++ {
		variable := strings.TrimSuffix(strings.TrimPrefix(c.Var(), "var("), ")")
		if n := strings.Count(charts.CSS, variable+":"); n != 2 {
			t.Errorf("%s is defined %d times, want once for each theme", variable, n)
		}
	}
}

func TestNiceTop(t *testing.T) {
	for v, want := range map[float64]float64{0: 1, 812: 1000, 1.1: 1.2, 100: 100} {
		if got := charts.NiceTop(v); got != want {
			t.Errorf("NiceTop(%v) = %v, want %v", v, got, want)
		}
	}
}
