package markup

import (
	"cmp"
	"strings"

	"golang.org/x/net/html"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

func (p *page) addMath(f *flow.Flow, n *html.Node, style flow.Style) {
	isBlock := textOf(n, "display") == "block"
	if isBlock {
		f.End()
	}
	f.Apart(p.equationOf(n), style)
	if isBlock {
		f.End()
	}
}

func (p *page) equationOf(math *html.Node) string {
	p.Note(noteEquations)
	return sequence(p.operandsOf(math)).text
}

// operandsOf converts the children of an element of MathML.
func (p *page) operandsOf(parent *html.Node) (all []formula) {
	for n := parent.FirstChild; n != nil; n = n.NextSibling {
		switch {
		case n.Type == html.TextNode && strings.TrimSpace(n.Data) != "":
			all = append(all, formula{text: n.Data})
		case n.Type != html.ElementNode, n.Data == "annotation", n.Data == "annotation-xml":
		case p.shows(n):
			all = append(all, p.formulaOf(n))
		default:
			all = append(all, formula{}) // it keeps its place among the operands
		}
	}
	return all
}

func (p *page) formulaOf(n *html.Node) formula {
	switch n.Data {
	case "mi", "mn", "mo":
		return formula{text: strings.TrimSpace(strings.Map(visibleOperator, string(p.appendCode(nil, n)))) + spaceAfter(n)}
	case "mtext":
		return formula{text: string(p.appendCode(nil, n))}
	case "ms":
		return formula{text: `"` + string(p.appendCode(nil, n)) + `"`}
	case "mspace", "mphantom":
		return formula{text: " "}
	case "none", "mprescripts", "maligngroup", "malignmark":
		return formula{}
	}
	return p.layOut(n, p.operandsOf(n))
}

// visibleOperator drops the invisible signs for applying a function and for a product, and shows the other two.
func visibleOperator(r rune) rune {
	switch r {
	case '\u2061', '\u2062':
		return -1
	case '\u2063':
		return ','
	case '\u2064':
		return '+'
	}
	return r
}

// spaceAfter keeps the name of a function apart from its argument.
func spaceAfter(n *html.Node) string {
	if n.FirstChild != nil && n.FirstChild.Data == "\u2061" {
		return " "
	}
	return ""
}

// layOut joins the operands of an element. One that has more or fewer than it should counts as unknown.
func (p *page) layOut(n *html.Node, operands []formula) formula {
	switch name, count := n.Data, len(operands); {
	case name == "mrow", name == "mstyle", name == "mpadded", name == "merror", name == "mtd", name == "math":
		return sequence(operands)
	case name == "semantics", name == "maction":
		return sequence(operands[:min(count, 1)])
	case name == "msqrt":
		return root(formula{}, sequence(operands))
	case name == "mroot" && count == 2:
		return root(operands[1], operands[0])
	case name == "mfrac" && count == 2:
		if has(n, "linethickness") && strings.Trim(textOf(n, "linethickness"), "0.ptxem%") == "" {
			return stack(operands[0], operands[1])
		}
		return fraction(operands[0], operands[1])
	case (name == "msub" || name == "munder") && count == 2:
		return scripted(operands[0], operands[1], formula{})
	case name == "msup" && count == 2:
		return scripted(operands[0], formula{}, operands[1])
	case name == "mover" && count == 2:
		return accented(operands[0], operands[1].text)
	case (name == "msubsup" || name == "munderover") && count == 3:
		return scripted(operands[0], operands[1], operands[2])
	case name == "mmultiscripts" && count > 0:
		return multiscripts(n, operands)
	case name == "mfenced":
		return fenced(n, operands)
	case name == "mtr", name == "mlabeledtr":
		return joined(operands, ", ")
	case name == "mtable":
		return matrix(operands)
	}
	return unknownFormula(p.Document, n.Data, operands)
}

// multiscripts converts a base, pairs of scripts after it, and, after <mprescripts>, pairs before it.
func multiscripts(n *html.Node, operands []formula) formula {
	split := 0
	for c := n.FirstChild; c != nil && c.Data != "mprescripts"; c = c.NextSibling {
		if c.Type == html.ElementNode {
			split++
		}
	}
	split = min(max(split, 1), len(operands))
	pairs := func(scripts []formula) (text string) {
		scripts = append(scripts[:len(scripts):len(scripts)], formula{})
		for i := 0; i+1 < len(scripts); i += 2 {
			text += scriptsOf(scripts[i], scripts[i+1])
		}
		return text
	}
	return formula{text: " " + pairs(operands[min(split+1, len(operands)):]) + operands[0].asBase() + pairs(operands[1:split])}
}

func fenced(n *html.Node, operands []formula) formula {
	sign := func(key, fallback string) string {
		if has(n, key) {
			return textOf(n, key)
		}
		return fallback
	}
	separators := []rune(cmp.Or(strings.Join(strings.Fields(sign("separators", ",")), ""), " "))
	var text strings.Builder
	for i, operand := range operands {
		if i > 0 {
			text.WriteRune(separators[min(i, len(separators))-1])
		}
		text.WriteString(operand.text)
	}
	return formula{text: sign("open", "(") + text.String() + sign("close", ")")}
}
