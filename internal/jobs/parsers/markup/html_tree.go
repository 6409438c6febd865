package markup

import (
	"bytes"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// parseTree returns a tree of at most ingest.MaxNesting levels.
func parseTree(d *flow.Document, text []byte) (root *html.Node, flattened bool) {
	parse := func(text []byte) *html.Node {
		root, err := html.ParseWithOptions(bytes.NewReader(text), html.ParseOptionEnableScripting(false))
		if err != nil || exceeds(root, ingest.MaxNesting) { // reading from memory fails only at the parser's limit on nesting
			return nil
		}
		return root
	}
	root = parse(text)
	flattened = root == nil
	if flattened {
		d.Note(flow.NoteFlattened)
		root = parse(flatten(d, text))
	}
	if root == nil {
		refuseNesting()
	}
	return root, flattened
}

// exceeds reports whether a node has elements over some levels below it.
func exceeds(n *html.Node, levels int) bool {
	for c := n.FirstChild; c != nil; c = c.NextSibling {
		if c.Type == html.ElementNode && (levels == 0 || exceeds(c, levels-1)) {
			return true
		}
	}
	return false
}

// flattener rewrites HTML without the tags that are too deep. It works on tags, since the parser gives up on a tree of
// over 512 levels, which a page of unclosed <font> tags soon has.
type flattener struct {
	sheet  *styleSheet // of the style elements so far
	out    []byte
	open   []openElement
	counts map[string]int // of open, by name
	levels int            // an estimate of those that the kept elements of open take
}

type openElement struct {
	name    string
	levels  int    // 0 if it is dropped
	closing string // what replaces its end tag
}

// flatLevels is the depth from which tags are dropped. It leaves room for those that must stay.
const flatLevels = ingest.MaxNesting - 32

func flatten(d *flow.Document, text []byte) []byte {
	x := flattener{sheet: newStyleSheet(d), counts: map[string]int{}}
	z := html.NewTokenizer(bytes.NewReader(text))
	for kind := z.Next(); kind != html.ErrorToken; kind = z.Next() {
		start := len(x.out)
		x.out = append(x.out, z.Raw()...)
		switch kind {
		case html.TextToken:
			if x.counts["style"] > 0 {
				x.sheet.add(string(z.Raw()), false)
			}
		case html.StartTagToken:
			x.begin(nodeOf(z.Token()), start)
		case html.EndTagToken:
			x.end(nodeOf(z.Token()), start)
		}
	}
	return x.out
}

func nodeOf(t html.Token) *html.Node {
	return &html.Node{Type: html.ElementNode, DataAtom: t.DataAtom, Data: t.Data, Attr: t.Attr}
}

// begin decides on the start tag that out has from an offset on.
func (x *flattener) begin(n *html.Node, offset int) {
	e := openElement{name: n.Data, levels: 1, closing: "</" + n.Data + ">"}
	isDeep := x.levels >= flatLevels
	isHidden := isDeep && x.isHidden(n)
	switch n.DataAtom {
	case atom.Area, atom.Base, atom.Br, atom.Col, atom.Embed, atom.Hr, atom.Img, atom.Input, atom.Link, atom.Meta, atom.Param,
		atom.Source, atom.Track, atom.Wbr, atom.P, atom.Option, atom.Optgroup, atom.Rt, atom.Rp, atom.Html, atom.Head, atom.Body:
		return // they do not nest
	case atom.Li, atom.Dd, atom.Dt, atom.Td, atom.Th, atom.Tr, atom.Tbody, atom.Thead, atom.Tfoot, atom.Caption, atom.Colgroup:
		if !isDeep {
			return // their containers count for them
		}
		if !isHidden {
			x.out = append(x.out[:offset], "<br>"...)
			return
		}
		x.out = append(x.out[:offset], "<div hidden>"...)
		e.closing = "</div>"
	case atom.Table:
		e.levels = 4
	case atom.Ul, atom.Ol, atom.Dl:
		e.levels = 2
	}
	if isDeep && !isHidden && !mustStay(n) && x.counts["math"] == 0 {
		e.levels = 0
		e.closing = replacementOf(n)
		x.out = append(x.out[:offset], e.closing...)
	}
	x.open = append(x.open, e)
	x.counts[e.name]++
	x.levels += e.levels
}

// isHidden reports whether an element is hidden. If only its colour, size or position may conceal it, it notes that.
func (x *flattener) isHidden(n *html.Node) bool {
	a := x.sheet.appearanceOf(n)
	if !a.hidden && x.sheet.mayConceal(n, &a) {
		x.sheet.Admit(flow.Doubtful)
	}
	return a.hidden
}

// mustStay reports whether the text in an element means something else without it.
func mustStay(n *html.Node) bool {
	switch n.DataAtom {
	case atom.Sub, atom.Sup, atom.Math, atom.Del, atom.S, atom.Strike, atom.Select, atom.Textarea, atom.Xmp, atom.Plaintext:
		return true
	}
	return isUnseen(n) || mediaNote(n) != ""
}

// replacementOf returns what keeps the text of a dropped element apart.
func replacementOf(n *html.Node) string {
	if isInline(n.DataAtom) {
		return ""
	}
	return "<br>"
}

// end closes the elements up to the one that an end tag names, which out has from an offset on.
func (x *flattener) end(n *html.Node, offset int) {
	if x.counts[n.Data] == 0 {
		if x.levels >= flatLevels && n.DataAtom != atom.P { // it must not close a cell or an item further out
			x.out = append(x.out[:offset], replacementOf(n)...)
		}
		return
	}
	x.out = x.out[:offset]
	for {
		e := x.open[len(x.open)-1]
		x.open = x.open[:len(x.open)-1]
		x.counts[e.name]--
		x.levels -= e.levels
		x.out = append(x.out, e.closing...)
		if e.name == n.Data {
			return
		}
	}
}

func attribute(n *html.Node, key string) (value string, present bool) {
	for _, a := range n.Attr {
		if a.Key == key {
			return a.Val, true
		}
	}
	return "", false
}

func has(n *html.Node, key string) bool {
	_, present := attribute(n, key)
	return present
}

func textOf(n *html.Node, key string) string {
	value, _ := attribute(n, key)
	return strings.TrimSpace(value)
}

// walk calls visit for each node below a root, in order and without recursion, and enters those for which it returns true.
func walk(root *html.Node, visit func(*html.Node) bool) {
	for n := root.FirstChild; n != nil; {
		if visit(n) && n.FirstChild != nil {
			n = n.FirstChild
			continue
		}
		for n.NextSibling == nil && n.Parent != root {
			n = n.Parent
		}
		n = n.NextSibling
	}
}

// allText returns the text below a node, shown or not.
func allText(root *html.Node) string {
	var text strings.Builder
	walk(root, func(n *html.Node) bool {
		if n.Type == html.TextNode {
			text.WriteString(n.Data)
		}
		return true
	})
	return text.String()
}

// attachShadow gives an element the children that it shows if it has a declarative shadow root: the root's, with its own in
// their slots. It reports whether any of its own has no slot.
func attachShadow(host *html.Node) (unslotted bool) {
	var shadow *html.Node
	for c := host.FirstChild; c != nil && shadow == nil; c = c.NextSibling {
		if c.DataAtom == atom.Template && has(c, "shadowrootmode") {
			shadow = c
		}
	}
	if shadow == nil {
		return false
	}
	host.RemoveChild(shadow)
	bySlot := map[string][]*html.Node{}
	for host.FirstChild != nil {
		c := host.FirstChild
		host.RemoveChild(c)
		bySlot[textOf(c, "slot")] = append(bySlot[textOf(c, "slot")], c)
	}
	walk(shadow, func(n *html.Node) bool {
		assigned := bySlot[textOf(n, "name")]
		if n.DataAtom != atom.Slot || assigned == nil {
			return true
		}
		delete(bySlot, textOf(n, "name"))
		for n.FirstChild != nil {
			n.RemoveChild(n.FirstChild)
		}
		for _, c := range assigned {
			n.AppendChild(c)
		}
		return false
	})
	shadow.DataAtom, shadow.Data = atom.Span, "span"
	host.AppendChild(shadow)
	for _, nodes := range bySlot {
		for _, n := range nodes {
			unslotted = unslotted || n.Type == html.ElementNode || n.Type == html.TextNode && strings.TrimSpace(n.Data) != ""
		}
	}
	return unslotted
}
