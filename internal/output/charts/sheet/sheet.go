// Package sheet lays out measurements with their uncertainty: a setup, and charts in sections. A sheet becomes one HTML page
// that needs no other file, or an SVG or PNG image.
package sheet

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"

	"gonum.org/v1/plot"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// Sheet is what one page or image shows.
type Sheet struct {
	Title    string
	Lead     string // what was measured, in a sentence
	Facts    []Fact
	Warnings []string
	Sections []Section
	Table    string // all numbers as preformatted text; an image leaves it out
}

// Fact is one row of the setup.
type Fact struct{ Name, Value string }

// Section is a group of figures.
type Section struct {
	Title   string
	Note    string
	Figures []Figure
	Detail  bool // an image leaves it out
}

// Figure is a chart with its texts.
type Figure struct {
	Title, Caption string
	Chart          Chart
}

// Chart is an XY or a Rows.
type Chart interface {
	size() (width, height float64)
	plot() *plot.Plot
	legend() []key
	describe() string // the numbers, for a screen reader
}

// Estimate is a value and its interval.
type Estimate struct {
	Value, Low, High float64
	AtLeast          bool // the value is only a lower bound
}

// Exactly returns a value without an interval.
func Exactly(v float64) Estimate { return Estimate{Value: v, Low: v, High: v} }

// Text formats the value in a unit that charts.Amount takes.
func (e Estimate) Text(unit string) string {
	if e.AtLeast {
		return "≥ " + charts.Amount(e.Value, unit)
	}
	return charts.Amount(e.Value, unit)
}

// Render returns the sheet in a format: html, svg or png.
func (s Sheet) Render(format string) ([]byte, error) {
	if format == "html" {
		return s.page()
	}
	return s.image(format)
}

//go:embed sheet.html
var pageTemplate string

// drawnFigure is a figure as the page's template needs it.
type drawnFigure struct {
	Figure
	Wide        bool
	Legend, SVG template.HTML
}

func (s Sheet) page() ([]byte, error) {
	count := 0
	drawFigure := func(f Figure) drawnFigure {
		count++
		frame := charts.Frame{ID: fmt.Sprint("chart", count), Title: f.Title, Description: f.Chart.describe()}
		frame.Width, frame.Height = f.Chart.size()
		return drawnFigure{f, frame.Width > charts.HalfWidth, legendHTML(f.Chart.legend()), charts.SVG(f.Chart.plot(), frame)}
	}
	style := func() template.CSS { return template.CSS(charts.CSS) }
	t, err := template.New("sheet").Funcs(template.FuncMap{"draw": drawFigure, "style": style}).Parse(pageTemplate)
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	err = t.Execute(&b, s)
	return b.Bytes(), err
}
