package markup

import (
	"strings"

	"github.com/mazznoer/csscolorparser"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// palette parses colours, and remembers the first ones, since a file repeats a few for every run.
type palette map[string]parsedColor

type parsedColor struct {
	flow.Color
	valid bool
}

// parse accepts the colours of CSS, and hexadecimal digits without a # as in DOCX and in HTML's attributes.
func (p palette) parse(text string) (c flow.Color, valid bool) {
	const maxLength, maxKept = 100, 1000
	if text == "" || len(text) > maxLength || strings.Contains(text, "var(") {
		return flow.Color{}, false
	}
	known, seen := p[text]
	if !seen {
		parsed, err := csscolorparser.Parse(text)
		known.R, known.G, known.B, known.A = parsed.Clamp().RGBA255()
		known.valid = err == nil
	}
	if !seen && len(p) < maxKept {
		p[text] = known
	}
	return known.Color, known.valid
}

// backdrop is what lies behind a text.
type backdrop struct {
	color   flow.Color // opaque
	unknown bool       // something else may be in front of that colour, such as an image
}

// sightOf returns the sight of a text in a colour.
func (b backdrop) sightOf(ink flow.Color) flow.Sight {
	s := flow.SightOf(ink.Contrast(b.color))
	if b.unknown && ink.A > 0 {
		return min(s, flow.Doubtful)
	}
	return s
}
