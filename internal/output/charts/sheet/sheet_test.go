package sheet

import (
	"bytes"
	"image/color"
	"image/png"
	"math"
	"strings"
	"testing"

	"gonum.org/v1/plot/vg/recorder"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

func TestEveryRoleHasALightColour(t *testing.T) {
	for role := charts.Ink; role <= charts.Hue(charts.Hues-1); role++ {
		var canvas recorder.Canvas
		lightTheme{&canvas}.SetColor(role)
		if got := canvas.Actions[0].(*recorder.SetColor).Color; got == (color.RGBA{A: 255}) {
			t.Errorf("%s is black", role.Var())
		}
	}
}

// TestAwkwardValues renders what a benchmark may yield by mishap, under names that look like markup.
func TestAwkwardValues(t *testing.T) {
	const name = `<script>"&`
	s := Sheet{Title: name, Facts: []Fact{{name, name}}, Warnings: []string{name}, Table: name}
	for _, v := range []float64{0, -1, 1e-12, 1e18, math.NaN(), math.Inf(1)} {
		for _, axis := range []Axis{{}, {Log: true}, {Centre: 1}} {
			s.Sections = append(s.Sections, Section{Title: name, Figures: []Figure{
				{name, name, XY{X: axis, Y: axis, Series: []Series{{Name: name, Points: []Point{{Exactly(v), Exactly(v)}}}, {}}}},
				{name, name, Rows{X: axis, Styles: []string{name}, Rows: []Row{{Name: name, Text: name, Marks: []Mark{{Estimate: Exactly(v)}}}}}},
			}})
		}
	}
	for _, format := range []string{"html", "svg"} {
		b, err := s.Render(format)
		if err != nil || strings.Contains(string(b), "<script") || strings.Contains(string(b), "NaN") {
			t.Errorf("%s has markup from a name, or a coordinate that is no number (error: %v)", format, err)
		}
	}
}

func TestPNGHasThePagesColours(t *testing.T) {
	chart := Rows{Rows: []Row{{Name: "a", Below: new(1.0)}}}
	b, err := Sheet{Sections: []Section{{Figures: []Figure{{Chart: chart}}}}}.Render("png")
	if err != nil {
		t.Fatal(err)
	}
	image, err := png.Decode(bytes.NewReader(b))
	if err != nil {
		t.Fatal(err)
	}
	var canvas recorder.Canvas
	lightTheme{&canvas}.SetColor(charts.Band)
	for y := range image.Bounds().Dy() {
		if color.RGBAModel.Convert(image.At(300, y)) == canvas.Actions[0].(*recorder.SetColor).Color {
			return
		}
	}
	t.Error("the image has no band")
}
