// Package charts draws the SVG charts of the harness's pages, and holds their style sheet. A chart needs no script, and
// follows the page's light or dark colours. Package chartstest reads a chart's numbers back.
package charts

import (
	_ "embed"
	"fmt"
	"html/template"
	"image/color"
	"strings"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// CSS is the style sheet that all pages share. It defines the variables that Colour names.
//
//go:embed page.css
var CSS string

// Colour is a role in the page's theme. A plot is drawn with one placeholder per role, which SVG replaces by a CSS
// variable.
type Colour uint8

// The roles, apart from those that Hue returns.
const (
	Ink   Colour = iota + 1 // text
	Muted                   // axes and their labels
	Grid                    // grid lines
	Band                    // the background while a fault is active
	Mark                    // a fault's window
	Bad                     // violations and failures
	Good                    // what went well
	Shade                   // a neutral background
	Tint                    // a light area under a line of Hue(0)
	firstHue
)

// Hues is how many series one chart can tell apart.
const Hues = 5

var variables = [...]string{Ink: "ink", Muted: "quiet", Grid: "grid", Band: "band", Mark: "mark", Bad: "bad", Good: "good", Shade: "code", Tint: "tint",
	firstHue: "hue1", "hue2", "hue3", "hue4", "hue5"}

// Hue returns the colour of a chart's series i, counted from 0.
func Hue(i int) Colour { return firstHue + Colour(i%Hues) }

// RGBA returns the placeholder, which is nearly black.
func (c Colour) RGBA() (r, g, b, a uint32) { return color.RGBA{R: uint8(c), A: 255}.RGBA() }

// Var returns the CSS value of the colour, such as "var(--ink)".
func (c Colour) Var() string { return "var(--" + variables[c] + ")" }

// applyTheme replaces the placeholders in the value of a style attribute.
var applyTheme = func() *strings.Replacer {
	var pairs []string
	for c := Ink; int(c) < len(variables); c++ {
		pairs = append(pairs, fmt.Sprintf("#%02X0000", uint8(c)), c.Var())
	}
	return strings.NewReplacer(pairs...)
}()

var dashes = [Hues][]vg.Length{nil, {6, 3}, {2, 2}, {8, 2, 2, 2}, {4, 4}}

// LineStyle returns the style of series i. Series differ in their dashes too, for readers who cannot tell the hues apart.
func LineStyle(i int) draw.LineStyle {
	return draw.LineStyle{Color: Hue(i), Width: 1.8, Dashes: dashes[i%Hues]}
}

// Key is one entry of a legend.
type Key struct {
	Name   string
	sample string // SVG elements, 26 by 8 pixels
}

// LineKey returns the legend's entry for the line of series i.
func LineKey(i int, name string) Key {
	var pattern []string
	for _, d := range dashes[i%Hues] {
		pattern = append(pattern, fmt.Sprint(float64(d)))
	}
	const line = `<line x1="1" y1="4" x2="25" y2="4" style="stroke:%s;stroke-width:2.4;stroke-dasharray:%s"/>`
	return Key{name, fmt.Sprintf(line, Hue(i).Var(), strings.Join(pattern, " "))}
}

// AreaKey returns the legend's entry for bars or areas of a colour.
func AreaKey(c Colour, name string) Key {
	return Key{name, `<rect width="26" height="8" style="fill:` + c.Var() + `"/>`}
}

// RuleKey returns the legend's entry for vertical lines of a colour.
func RuleKey(c Colour, name string) Key {
	return Key{name, `<rect x="20" width="3" height="8" style="fill:` + c.Var() + `"/>`}
}

// DotKey returns the legend's entry for dots of a colour.
func DotKey(c Colour, name string) Key {
	return Key{name, `<circle cx="21" cy="4" r="3" style="fill:` + c.Var() + `"/>`}
}

// Legend returns the list that explains a chart's colours, or "" if there are no keys.
func Legend(keys []Key) template.HTML {
	if len(keys) == 0 {
		return ""
	}
	var b strings.Builder
	for _, k := range keys {
		fmt.Fprintf(&b, `<li><svg viewBox="0 0 26 8" aria-hidden="true">%s</svg>%s</li>`, k.sample, template.HTMLEscapeString(k.Name))
	}
	return template.HTML(`<ul class="legend">` + b.String() + `</ul>`)
}
