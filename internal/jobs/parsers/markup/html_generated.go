package markup

import (
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// The names of the elements that stand for generated content. No tag can have them.
const (
	pseudoBefore = "::before"
	pseudoAfter  = "::after"
)

func isGenerated(n *html.Node) bool {
	return n != nil && n.Type == html.ElementNode && (n.Data == pseudoBefore || n.Data == pseudoAfter)
}

// generate gives an element the children that the property content adds, unless it has them already.
func (p *page) generate(n *html.Node) {
	if !p.sheet.hasContent || n.Namespace != "" || isGenerated(n) || isGenerated(n.FirstChild) || isGenerated(n.LastChild) {
		return
	}
	switch n.DataAtom {
	case atom.Img, atom.Br, atom.Input, atom.Select, atom.Textarea, atom.Progress, atom.Meter:
		return // browsers generate nothing in these
	}
	first, last := p.pseudoElement(n, pseudoBefore), p.pseudoElement(n, pseudoAfter)
	if first != nil {
		n.InsertBefore(first, n.FirstChild)
	}
	if last != nil {
		n.AppendChild(last)
	}
}

// pseudoElement returns the element for ::before or ::after, or nil if that shows no text.
func (p *page) pseudoElement(n *html.Node, name string) *html.Node {
	a := p.sheet.cascade(p.sheet.rulesFor(n, name), "")
	text := p.textOfContent(n, a.values[content])
	isBullet := n.DataAtom == atom.Li && name == pseudoBefore && strings.Trim(text, " \u00a0•●○◦■□▪‣·–-*") == ""
	switch {
	case text == "", isBullet, a.isRemoved():
		return nil
	case n.DataAtom == atom.Table, n.DataAtom == atom.Thead, n.DataAtom == atom.Tbody, n.DataAtom == atom.Tfoot, n.DataAtom == atom.Tr,
		n.DataAtom == atom.Hr:
		if strings.TrimSpace(text) != "" {
			p.Note(noteRules)
		}
		return nil
	}
	e := &html.Node{Type: html.ElementNode, DataAtom: atom.Span, Data: name}
	e.AppendChild(&html.Node{Type: html.TextNode, Data: text})
	return e
}

// textOfContent returns the text that a value of the property content gives an element. One with a counter gives none.
func (p *page) textOfContent(n *html.Node, value string) string {
	value = value[:indexOutside(value, "/")] // the rest is for screen readers
	var text strings.Builder
	for value = strings.TrimSpace(value); value != ""; value = strings.TrimSpace(value) {
		if value[0] == '"' || value[0] == '\'' {
			value = appendString(&text, value)
			continue
		}
		end := endOfWord(value)
		word := strings.ToLower(value[:end])
		value = value[end:]
		function, argument, _ := strings.Cut(strings.TrimSuffix(word, ")"), "(")
		switch function {
		case "none", "normal", "initial", "inherit", "unset", "no-open-quote", "no-close-quote":
		case "open-quote":
			text.WriteString("“")
		case "close-quote":
			text.WriteString("”")
		case "attr":
			name, _, _ := strings.Cut(strings.ReplaceAll(strings.TrimSpace(argument), ",", " "), " ")
			attr, _ := attribute(n, name)
			text.WriteString(attr)
		case "counter", "counters": // addRule has noted them
			return ""
		case "url", "linear-gradient", "image-set":
			p.Note(flow.NoteDrawings)
		default:
			p.Note(noteRules)
		}
	}
	return strings.Map(p.withoutIcon, text.String())
}

// endOfWord returns the length of the keyword or the function with which a value begins. It is at least 1.
func endOfWord(value string) int {
	end := strings.IndexAny(value, " \t\r\n\"'(")
	switch {
	case end < 0:
		return len(value)
	case value[end] == '(':
		return min(end+1+indexOutside(value[end+1:], ")")+1, len(value))
	}
	return max(end, 1)
}

// withoutIcon drops a character of a private area, which only a font of icons can show.
func (p *page) withoutIcon(r rune) rune {
	if unicode.Is(unicode.Co, r) {
		p.Note(flow.NoteDrawings)
		return -1
	}
	return r
}

// appendString decodes the string of CSS with which a value begins, and returns the rest.
func appendString(text *strings.Builder, value string) (rest string) {
	const maxDigits = 6
	quote := value[0]
	for i := 1; i < len(value); i++ {
		switch c := value[i]; {
		case c == quote:
			return value[i+1:]
		case c != '\\' || i+1 == len(value):
			text.WriteByte(c)
		default:
			escape := value[i+1 : min(i+1+maxDigits, len(value))]
			digits := escape[:len(escape)-len(strings.TrimLeft(escape, "0123456789abcdefABCDEF"))]
			i += max(len(digits), 1)
			if digits == "" {
				text.WriteString(strings.Trim(value[i:i+1], "\n"))
				continue
			}
			code, _ := strconv.ParseInt(digits, 16, 32) // they are digits, and few
			text.WriteRune(rune(code))
			if i+1 < len(value) && value[i+1] <= ' ' { // it only ends the digits
				i++
			}
		}
	}
	return ""
}
