package markup

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// This file writes equations on one line, for both Office Math and MathML. Parentheses show what the layout grouped.

const noteEquations = "equations were written in linear form, as in (a+b)/2"

// formula is a part of an equation.
type formula struct {
	text string
	// loose is set if the text must be set off from a neighbour other than an operator: 1/2 before x is not 1/2x.
	loose bool
}

func firstRune(s string) rune {
	r, _ := utf8.DecodeRuneInString(s)
	return r
}

func lastRune(s string) rune {
	r, _ := utf8.DecodeLastRuneInString(s)
	return r
}

func isNumber(s string) bool {
	return s != "" && !strings.ContainsFunc(s, func(r rune) bool { return !unicode.IsDigit(r) && r != '.' })
}

// isBracketed reports whether a text is one pair of brackets and what they hold.
func isBracketed(s string) bool {
	depth := 0
	for i := range len(s) {
		switch s[i] {
		case '(', '[', '{':
			depth++
		case ')', ']', '}':
			depth--
		}
		if depth <= 0 {
			return depth == 0 && i > 0 && i == len(s)-1
		}
	}
	return false
}

// grouped returns the formula as one operand.
func (f formula) grouped() string {
	if utf8.RuneCountInString(f.text) == 1 || isNumber(f.text) || isBracketed(f.text) {
		return f.text
	}
	return "(" + f.text + ")"
}

// asBase is grouped for what bears a script. The name of a function needs no parentheses there.
func (f formula) asBase() string {
	const functions = " sin cos tan cot sec csc sinh cosh tanh log ln lg exp lim max min sup inf det "
	if f.text == "" || !strings.Contains(f.text, " ") && strings.Contains(functions, " "+f.text+" ") {
		return f.text
	}
	return f.grouped()
}

// sequence joins formulas that stand side by side.
func sequence(parts []formula) formula {
	var shown []formula
	for _, p := range parts {
		if p.text != "" {
			shown = append(shown, p)
		}
	}
	if len(shown) == 1 {
		return shown[0]
	}
	const before, after = " +-−±=≠≈<>≤≥→,;([{", " +-−±=≠≈<>≤≥→,;.)]}" // what binds less than a bar does
	var text strings.Builder
	for i, p := range shown {
		last := lastRune(text.String())
		opens := i == 0 || strings.ContainsRune(before, last)
		closes := i == len(shown)-1 || strings.ContainsRune(after, firstRune(shown[i+1].text))
		adjoinsDigit := unicode.IsDigit(last) && unicode.IsDigit(firstRune(p.text)) // as in the mixed number 1 1/2
		switch {
		case p.loose && !(closes && (opens || adjoinsDigit)):
			text.WriteString("(" + p.text + ")")
		case adjoinsDigit:
			text.WriteString(" " + p.text)
		default:
			text.WriteString(p.text)
		}
	}
	return formula{text: text.String()}
}

func fraction(numerator, denominator formula) formula {
	return formula{text: numerator.grouped() + "/" + denominator.grouped(), loose: true}
}

// stack is a fraction without a bar, as in a binomial coefficient. The sign is UnicodeMath's.
func stack(upper, lower formula) formula {
	return formula{text: upper.grouped() + "¦" + lower.grouped(), loose: true}
}

func root(degree, radicand formula) formula {
	if degree.text != "" {
		return formula{text: "root(" + degree.text + ", " + radicand.text + ")"}
	}
	operand := radicand.grouped()
	return formula{text: "√" + operand, loose: !isBracketed(operand)}
}

func scriptsOf(sub, sup formula) string {
	text := flow.Subscript.Write(sub.text)
	if sup.text != "" && strings.Trim(sup.text, "′″‴'*∗†°") == "" { // these are raised by themselves
		return text + sup.text
	}
	return text + flow.Superscript.Write(sup.text)
}

func scripted(base, sub, sup formula) formula {
	return formula{text: base.asBase() + scriptsOf(sub, sup)}
}

// prescripted has its scripts before the base, like an isotope. The space keeps them off what precedes.
func prescripted(base, sub, sup formula) formula {
	return formula{text: " " + scriptsOf(sub, sup) + base.text}
}

// accented puts a sign above a base, as a combining character if there is one.
func accented(base formula, sign string) formula {
	const spacing, combining = "^ˆ~˜¯‾_→˙¨ˇ", "\u0302\u0302\u0303\u0303\u0305\u0305\u0305\u20d7\u0307\u0308\u030c"
	if utf8.RuneCountInString(sign) == 1 && unicode.IsMark(firstRune(sign)) {
		return formula{text: base.grouped() + sign}
	}
	for i, r := range []rune(spacing) {
		if string(r) == sign {
			return formula{text: base.grouped() + string([]rune(combining)[i])}
		}
	}
	return scripted(base, formula{}, formula{text: sign})
}

func joined(parts []formula, between string) formula {
	texts := make([]string, len(parts))
	for i, p := range parts {
		texts[i] = p.text
	}
	return formula{text: strings.Join(texts, between)}
}

// matrix lists rows, whose cells are joined already.
func matrix(rows []formula) formula { return formula{text: "[" + joined(rows, "; ").text + "]"} }

// unknownFormula keeps the parts of an element that has no linear form apart, as in name(a, b).
func unknownFormula(d *flow.Document, name string, parts []formula) formula {
	if sequence(parts).text == "" {
		return formula{}
	}
	d.Unknown(name)
	return formula{text: " " + name + "(" + joined(parts, ", ").text + ")"}
}
