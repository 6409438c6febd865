package markup

import (
	"math"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// Lengths in pixels.
const (
	tinyBox     = 4    // a box below this shows no legible text
	mayBeBeyond = 500  // an offset towards the start from here on may lead off the page
	isBeyond    = 5000 // and from here on it does
)

func (a *appearance) isOutOfFlow() bool {
	return a.values[position] == "absolute" || a.values[position] == "fixed"
}

// isBox reports whether sizes and transforms apply to an element.
func (a *appearance) isBox(n *html.Node) bool {
	kind := a.values[display]
	switch {
	case a.isOutOfFlow():
		return true
	case kind != "":
		return kind != "inline" && kind != "contents" && !strings.HasPrefix(kind, "table")
	}
	switch n.DataAtom {
	case atom.Table, atom.Thead, atom.Tbody, atom.Tfoot, atom.Tr, atom.Td, atom.Th, atom.Q, 0:
		return false
	}
	return !isInline(n.DataAtom)
}

// boxSight returns the sight of all in an element, as far as its place and its size decide that. fades is the same for what
// scripts commonly change in order to reveal it: its opacity, its scale, and a size of zero.
func (a *appearance) boxSight(n *html.Node) (sight, fades flow.Sight) {
	sight = max(a.offsetSight(n), a.clipSight())
	fades = a.opacitySight()
	if a.isBox(n) {
		fades = max(fades, a.sizeSight(), a.transformSight())
	} else if a.sizeSight() == flow.Hidden { // it would be a box in a flex container
		fades = max(fades, flow.Doubtful)
	}
	if a.values[contentVisibility] == "hidden" && a.isBox(n) {
		sight = flow.Hidden
	}
	return sight, fades
}

func (a *appearance) pixels(property int) float64 {
	length, _ := pixels(a.values[property])
	return length
}

func (a *appearance) offsetSight(n *html.Node) flow.Sight {
	var start, other float64 // how far it is moved to where no one can scroll, and in any other way
	if a.isOutOfFlow() || a.values[position] == "relative" {
		start = max(-a.pixels(left)-a.pixels(width), -a.pixels(top)-a.pixels(height)) - max(a.pixels(marginLeft), a.pixels(marginTop), 0)
		other = max(a.pixels(left), a.pixels(top), math.Abs(a.pixels(right)), math.Abs(a.pixels(bottom)))
	}
	isOneLine := n.FirstChild != nil && n.FirstChild == n.LastChild && n.FirstChild.Type == html.TextNode && len(n.FirstChild.Data) < 200
	indent := a.pixels(textIndent)
	switch {
	case start >= isBeyond && a.values[padding] == "", indent <= -isBeyond && isOneLine && a.isBox(n):
		return flow.Hidden
	case max(start, -a.pixels(marginLeft), -a.pixels(marginTop), math.Abs(indent)) >= mayBeBeyond, other >= isBeyond:
		return flow.Doubtful
	}
	return flow.Seen
}

func (a *appearance) clipSight() flow.Sight {
	edges, path := argumentsOf(a.values[clip], "rect"), a.values[clipPath]
	if len(edges) == 4 && a.isOutOfFlow() {
		isEmpty := func(from, to string) bool {
			start, _ := pixels(from)
			end, valid := pixels(to)
			return valid && end-start <= 1
		}
		if isEmpty(edges[0], edges[2]) || isEmpty(edges[3], edges[1]) {
			return flow.Hidden
		}
		return flow.Doubtful
	}
	inset, circle := argumentsOf(path, "inset"), argumentsOf(path, "circle")
	switch {
	case len(inset) == 1 && strings.HasSuffix(inset[0], "%") && number(strings.TrimSuffix(inset[0], "%")) >= 50,
		len(circle) > 0 && isZero(circle[0]):
		return flow.Hidden
	case path != "" && path != "none":
		return flow.Doubtful
	}
	return flow.Seen
}

func isZero(value string) bool {
	n, _, valid := quantity(value)
	return valid && n == 0
}

func (a *appearance) opacitySight() flow.Sight {
	n, unit, valid := quantity(a.values[opacity])
	if unit == "%" {
		n /= 100
	}
	if !valid {
		return flow.Seen
	}
	return flow.SightOf(int(255 * min(max(n, 0), 1)))
}

func (a *appearance) sizeSight() flow.Sight {
	if a.values[overflow] == "" || a.values[overflow] == "visible" {
		return flow.Seen
	}
	least := math.Inf(1)
	for _, property := range [...]int{width, height, maxWidth, maxHeight} {
		length, valid := pixels(a.values[property])
		if valid {
			least = min(least, length)
		}
	}
	switch {
	case least <= 1 && a.values[padding] == "":
		return flow.Hidden
	case least < tinyBox:
		return flow.Doubtful
	}
	return flow.Seen
}

func (a *appearance) transformSight() (sight flow.Sight) {
	for _, word := range wordsOf(a.values[transform]) {
		function, _, _ := strings.Cut(word, "(")
		for i, argument := range argumentsOf(word, function) {
			length, _ := pixels(argument)
			switch {
			case strings.HasPrefix(function, "scale") && function != "scalez" && i < 2 && isZero(argument):
				return flow.Hidden
			case strings.HasPrefix(function, "translate") && math.Abs(length) > mayBeBeyond: // half of a box only centres it
				sight = flow.Doubtful
			}
		}
	}
	return sight
}
