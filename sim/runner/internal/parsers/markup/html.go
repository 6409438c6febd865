// Package markup parses HTML and DOCX. It runs in the sandbox, as the module that package guest builds; only tests call it
// directly.
package markup

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"net/url"
	"strconv"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/parsers/flow"
)

// Parse parses a ZIP archive as DOCX, and anything else as HTML.
func Parse(file []byte) *ingest.Result {
	if bytes.HasPrefix(file, []byte(ingest.ZipMagic)) {
		return flow.Build(ingest.DOCX, func(d *flow.Document, body *flow.Flow) { parseDOCX(d, body, file) })
	}
	return flow.Build(ingest.HTML, func(d *flow.Document, body *flow.Flow) { parseHTML(d, body, file) })
}

func refuseNesting() {
	flow.Refuse(ingest.TooDeep, "its elements are nested over "+strconv.Itoa(ingest.MaxNesting)+" deep")
}

func parseHTML(d *flow.Document, body *flow.Flow, file []byte) {
	text := decodeHTML(d, file)
	if !isHTML(text) {
		flow.Refuse(ingest.Unsupported, "it is not HTML, DOCX or PDF")
	}
	checkComplete(d, text)
	root, err := html.ParseWithOptions(bytes.NewReader(text), html.ParseOptionEnableScripting(false))
	if err != nil { // reading from memory fails only at the parser's own limit on nesting
		refuseNesting()
	}
	checkNesting(root, 0)
	for n := range root.Descendants() {
		if n.DataAtom == atom.Title && n.Namespace == "" {
			d.SetTitle(plainText(n))
			break
		}
	}
	addChildren(body, root, flow.Style{})
}

func checkNesting(n *html.Node, depth int) {
	if depth > ingest.MaxNesting && n.Type == html.ElementNode {
		refuseNesting()
	}
	for c := n.FirstChild; c != nil; c = c.NextSibling {
		checkNesting(c, depth+1)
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

func textOf(n *html.Node, key string) string {
	value, _ := attribute(n, key)
	return strings.TrimSpace(value)
}

// number parses a count, or returns 0. The size is fixed, because an int has 32 bits on some machines.
func number(text string) int {
	n, _ := strconv.ParseInt(text, 10, 32)
	return int(n)
}

// declared returns the value that an element's style attribute gives a property. Style sheets are not read.
func declared(n *html.Node, property string) (value string) {
	for declaration := range strings.SplitSeq(strings.ToLower(textOf(n, "style")), ";") {
		if name, v, _ := strings.Cut(declaration, ":"); strings.TrimSpace(name) == property {
			value = strings.TrimSpace(strings.TrimSuffix(strings.TrimSpace(v), "!important"))
		}
	}
	return value
}

// isHidden reports whether a browser shows nothing of an element's content as text.
func isHidden(n *html.Node) bool {
	switch n.DataAtom {
	case atom.Head, atom.Title, atom.Script, atom.Style, atom.Template, atom.Iframe, atom.Noframes, atom.Noembed, atom.Svg,
		atom.Video, atom.Audio, atom.Canvas, atom.Datalist, atom.Select, atom.Textarea, atom.Rp, atom.Annotation:
		return true
	}
	_, hidden := attribute(n, "hidden")
	return hidden || declared(n, "display") == "none"
}

// plainText returns an element's text with all its white space.
func plainText(n *html.Node) string {
	var text strings.Builder
	var add func(*html.Node)
	add = func(n *html.Node) {
		for c := n.FirstChild; c != nil; c = c.NextSibling {
			if c.Type == html.TextNode {
				text.WriteString(c.Data)
			} else if c.DataAtom == atom.Br {
				text.WriteByte('\n')
			} else if !isHidden(c) {
				add(c)
			}
		}
	}
	add(n)
	return text.String()
}

func addChildren(f *flow.Flow, parent *html.Node, style flow.Style) {
	for n := parent.FirstChild; n != nil; n = n.NextSibling {
		addNode(f, n, style)
	}
}

// addNode is small because it recurses, and the sandbox counts a large function as several levels.
func addNode(f *flow.Flow, n *html.Node, style flow.Style) {
	if n.Type == html.TextNode {
		f.Words(n.Data, style)
	} else if n.Type == html.ElementNode && !isHidden(n) {
		converterOf(n.DataAtom)(f, n, styleOf(f, n, style))
	}
}

func converterOf(tag atom.Atom) func(*flow.Flow, *html.Node, flow.Style) {
	switch tag {
	case atom.P, atom.Div, atom.Address, atom.Article, atom.Aside, atom.Caption, atom.Center, atom.Dd, atom.Details, atom.Dialog,
		atom.Dl, atom.Dt, atom.Fieldset, atom.Figcaption, atom.Figure, atom.Footer, atom.Form, atom.Header, atom.Hgroup,
		atom.Legend, atom.Li, atom.Main, atom.Nav, atom.Section, atom.Summary:
		return addBlock
	case atom.H1, atom.H2, atom.H3, atom.H4, atom.H5, atom.H6:
		return addHeading
	case atom.Ul, atom.Ol, atom.Menu, atom.Dir:
		return addList
	case atom.Table:
		return addTable
	case atom.Blockquote:
		return addQuote
	case atom.Pre, atom.Listing, atom.Xmp, atom.Plaintext:
		return addCode
	case atom.Img:
		return addImage
	case atom.Br:
		return func(f *flow.Flow, _ *html.Node, _ flow.Style) { f.Break() }
	case atom.Hr:
		return func(f *flow.Flow, _ *html.Node, _ flow.Style) { f.Add(f.Node("horizontalRule")) }
	}
	return addChildren
}

// styleOf returns the style of an element's content.
func styleOf(f *flow.Flow, n *html.Node, s flow.Style) flow.Style {
	switch n.DataAtom {
	case atom.B, atom.Strong:
		s.Bold = true
	case atom.I, atom.Em, atom.Cite, atom.Dfn, atom.Var:
		s.Italic = true
	case atom.U, atom.Ins:
		s.Underline = true
	case atom.S, atom.Strike, atom.Del:
		s.Strike = true
	case atom.Code, atom.Kbd, atom.Samp, atom.Tt:
		s.Code = true
	case atom.Sub, atom.Sup:
		f.Note(noteFlattened)
	case atom.A:
		s.Link = f.Address(textOf(n, "href"))
	}
	if weight := declared(n, "font-weight"); weight != "" { // word processors export their marks so
		s.Bold = strings.HasPrefix(weight, "bold") || number(weight) >= 600
	}
	if slant := declared(n, "font-style"); slant != "" {
		s.Italic = slant == "italic" || slant == "oblique"
	}
	lines := declared(n, "text-decoration")
	s.Underline, s.Strike = s.Underline || strings.Contains(lines, "underline"), s.Strike || strings.Contains(lines, "line-through")
	return s
}

func addBlock(f *flow.Flow, n *html.Node, style flow.Style) {
	f.End()
	addChildren(f, n, style)
	f.End()
}

func addHeading(f *flow.Flow, n *html.Node, style flow.Style) {
	f.End()
	outer := f.Heading
	f.Heading = int(n.Data[1] - '0')
	addBlock(f, n, style)
	f.Heading = outer
}

func addQuote(f *flow.Flow, n *html.Node, style flow.Style) {
	content := f.NewFlow()
	addChildren(content, n, style)
	f.Quote(content)
}

func addCode(f *flow.Flow, n *html.Node, _ flow.Style) {
	var language string
	if n.FirstChild != nil {
		_, language, _ = strings.Cut(textOf(n.FirstChild, "class"), "language-")
		language, _, _ = strings.Cut(language, " ")
	}
	f.Code(plainText(n), language)
}

// addList gives whatever is not an item, such as a list directly in a list, to the item before it.
func addList(f *flow.Flow, n *html.Node, style flow.Style) {
	var items []*flow.Flow
	current := f
	f.End()
	for c := n.FirstChild; c != nil; c = c.NextSibling {
		if c.DataAtom == atom.Li && !isHidden(c) {
			current = f.NewFlow()
			items = append(items, current)
		}
		addNode(current, c, style)
	}
	f.List(n.DataAtom == atom.Ol, number(textOf(n, "start")), items)
}

// addTable puts a caption before its table. The parser has moved everything else into groups of rows, or out.
func addTable(f *flow.Flow, n *html.Node, style flow.Style) {
	var rows [][]*flow.Cell
	for group := n.FirstChild; group != nil; group = group.NextSibling {
		if group.DataAtom == atom.Caption {
			addNode(f, group, style)
			continue
		}
		for row := group.FirstChild; row != nil && !isHidden(group); row = row.NextSibling {
			if row.DataAtom == atom.Tr && !isHidden(row) {
				rows = append(rows, cellsOf(f, row, style))
			}
		}
	}
	f.Table(rows)
}

func cellsOf(f *flow.Flow, row *html.Node, style flow.Style) (cells []*flow.Cell) {
	for n := row.FirstChild; n != nil; n = n.NextSibling {
		if (n.DataAtom == atom.Td || n.DataAtom == atom.Th) && !isHidden(n) {
			c := &flow.Cell{Flow: f.NewFlow(), Header: n.DataAtom == atom.Th}
			c.Columns, c.Rows = number(textOf(n, "colspan")), number(textOf(n, "rowspan"))
			addNode(c.Flow, n, style)
			cells = append(cells, c)
		}
	}
	return cells
}

// addImage replaces an image that the page contains by its hash. Any other keeps its address.
func addImage(f *flow.Flow, n *html.Node, _ flow.Style) {
	src, alt := textOf(n, "src"), textOf(n, "alt")
	if !strings.EqualFold(src[:min(len(src), len("data:"))], "data:") {
		f.Image(f.Address(src), alt)
		return
	}
	header, payload, _ := strings.Cut(src[len("data:"):], ",")
	payload, err := url.PathUnescape(payload)
	data := []byte(payload)
	if err == nil && strings.HasSuffix(header, ";base64") {
		data, err = base64.RawStdEncoding.DecodeString(strings.TrimRight(strings.Join(strings.Fields(payload), ""), "="))
	}
	if mediaType, _, _ := strings.Cut(header, ";"); err == nil {
		f.Image(f.Embed(data, cmp.Or(mediaType, ingest.UnknownType)), alt)
	} else {
		f.Note(noteLostImage)
	}
}

const (
	noteLostImage = "images whose data is missing or damaged were left out"
	noteFlattened = "subscripts and superscripts became plain text"
)
