package markup

import (
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// page converts the tree of an HTML file.
type page struct {
	*flow.Document
	sheet *styleSheet
	base  string // the address that links are relative to

	painted    []painted // the element that was visited last, after those around it
	hasScripts bool

	current appearance // of the element whose converter is called; valid until that converts a child
}

// converter adds an element, whose content has a style.
type converter func(p *page, f *flow.Flow, n *html.Node, style flow.Style)

func parseHTML(d *flow.Document, body *flow.Flow, file []byte) {
	text, doubt := decodeHTML(file)
	if !isHTML(text) {
		flow.Refuse(ingest.Unsupported, "it is not HTML, DOCX or PDF"+hintOfUTF16(text))
	}
	if doubt != "" {
		flow.Refuse(ingest.Unsupported, "its encoding is uncertain: "+doubt+"; save it as UTF-8, with <meta charset=utf-8>")
	}
	checkSize(text)
	checkComplete(d, text)
	root, flattened := parseTree(d, text)
	p := &page{Document: d, sheet: newStyleSheet(d)}
	p.sheet.isIncomplete = flattened // backgrounds may be lost
	p.readMetadata(root)
	p.addChildren(body, root, flow.Style{})
}

// readMetadata reads the first title, the first base and all style sheets, wherever they are.
func (p *page) readMetadata(root *html.Node) {
	hasTitle := false
	walk(root, func(n *html.Node) bool {
		style := textOf(n, "style")
		if !p.sheet.hasLayers && mayLayer(style) {
			p.sheet.noteLayers(declarationsOf(style))
		}
		switch n.DataAtom {
		case atom.Script:
			p.hasScripts = p.hasScripts || !strings.Contains(textOf(n, "type"), "json")
		case atom.Meta:
			p.sheet.hasLayers = p.sheet.hasLayers || textOf(n, "name") == "color-scheme" // the page itself may be dark
		case atom.Title:
			if !hasTitle && n.Namespace == "" {
				p.SetTitle(allText(n))
				hasTitle = true
			}
		case atom.Base:
			if p.base == "" {
				p.base = textOf(n, "href")
			}
		case atom.Style, atom.Link:
			p.sheet.read(n)
		case atom.Template:
			return has(n, "shadowrootmode")
		}
		return true
	})
}

// mayLayer spares most attributes style from being parsed twice.
func mayLayer(style string) bool {
	style = strings.ToLower(style)
	return strings.Contains(style, "position") || strings.Contains(style, ":-") || strings.Contains(style, " -")
}

// isUnseen reports whether an element's content is no part of what any reader is shown.
func isUnseen(n *html.Node) bool {
	switch n.DataAtom {
	case atom.Head, atom.Title, atom.Script, atom.Style, atom.Template, atom.Noframes, atom.Noembed, atom.Datalist, atom.Rp,
		atom.Meta, atom.Link, atom.Base, atom.Param, atom.Source, atom.Track, atom.Area, atom.Col, atom.Colgroup:
		return true
	}
	return false
}

// mediaNote returns the note for an element that shows something other than text, or "".
func mediaNote(n *html.Node) string {
	switch n.DataAtom {
	case atom.Svg, atom.Canvas:
		return flow.NoteDrawings
	case atom.Video, atom.Audio, atom.Iframe, atom.Frame, atom.Frameset, atom.Embed, atom.Object, atom.Applet:
		return "frames, videos, sounds and embedded objects were left out"
	}
	return ""
}

// isInline reports whether a type of element only marks some of the text around it.
func isInline(tag atom.Atom) bool {
	switch tag {
	case atom.A, atom.Abbr, atom.Acronym, atom.B, atom.Bdi, atom.Bdo, atom.Big, atom.Blink, atom.Cite, atom.Code, atom.Data,
		atom.Del, atom.Dfn, atom.Em, atom.Font, atom.I, atom.Ins, atom.Kbd, atom.Label, atom.Map, atom.Mark, atom.Nobr,
		atom.Noscript, atom.Picture, atom.Rb, atom.Rtc, atom.Ruby, atom.S, atom.Samp, atom.Slot, atom.Small, atom.Span,
		atom.Strike, atom.Strong, atom.Sub, atom.Sup, atom.Time, atom.Tt, atom.U, atom.Var, atom.Wbr:
		return true
	}
	return false
}

// shows reports whether a node is an element with content for the document, and sets p.current.
func (p *page) shows(n *html.Node) bool {
	if n.Type != html.ElementNode || isUnseen(n) {
		p.current = appearance{}
		return false
	}
	p.current = p.sheet.appearanceOf(n)
	isConcealed := !p.current.hidden && p.conceals(n, &p.current)
	switch {
	case p.current.hidden, isConcealed:
		if n.FirstChild != nil {
			p.Note(flow.NoteHidden)
		}
		return false
	case mediaNote(n) != "":
		p.Note(mediaNote(n))
		return false
	}
	if attachShadow(n) {
		p.Note(flow.NoteHidden)
	}
	p.generate(n)
	return true
}

func (p *page) addChildren(f *flow.Flow, parent *html.Node, style flow.Style) {
	for n := parent.FirstChild; n != nil; n = n.NextSibling {
		p.addNode(f, n, style)
	}
}

// addNode is small because it recurses, and the sandbox counts a large function as several levels.
func (p *page) addNode(f *flow.Flow, n *html.Node, style flow.Style) {
	if n.Type == html.TextNode {
		p.addText(f, n, style)
		return
	}
	convert := p.enter(f, n, &style)
	if convert != nil {
		convert(p, f, n, style)
	}
}

func (p *page) addText(f *flow.Flow, n *html.Node, style flow.Style) {
	if p.admits(n.Parent, n.Data) {
		f.Words(n.Data, style)
	} else {
		f.Separate() // it takes room
	}
}

// enter returns the converter of an element, or nil if it shows nothing, and changes the style to that of its content.
func (p *page) enter(f *flow.Flow, n *html.Node, style *flow.Style) converter {
	if !p.shows(n) {
		if mediaNote(n) != "" || p.current.takesRoom() {
			f.Separate()
		}
		return nil
	}
	*style = p.current.style(p.styleOf(n, *style))
	if isInline(n.DataAtom) || n.DataAtom == atom.Q && isGenerated(n.FirstChild) { // that replaces its quotation marks
		return p.inlineConverter(n, style)
	}
	return converterOf(n.DataAtom)
}

func (p *page) inlineConverter(n *html.Node, style *flow.Style) converter {
	script := p.scriptOf(n)
	switch kind := p.current.values[display]; {
	case script == flow.Superscript && style.Script != flow.Baseline:
		return enclosed("^(", ")")
	case script == flow.Subscript && style.Script != flow.Baseline:
		return enclosed("_(", ")")
	case script != flow.Baseline:
		style.Script = script
	case kind == "block", kind == "list-item", kind == "flow-root", kind == "table", kind == "table-row":
		return (*page).addBlock
	case hasItems(kind):
		return (*page).addItems
	case kind == "inline-block", kind == "table-cell":
		return (*page).addApart
	}
	return (*page).addChildren
}

// scriptOf returns the script that an inline element gives its content. p.current must be its appearance.
func (p *page) scriptOf(n *html.Node) flow.Script {
	switch align := p.current.values[verticalAlign]; {
	case n.DataAtom == atom.Sup, align == "super" && n.DataAtom != atom.Sub:
		return flow.Superscript
	case n.DataAtom == atom.Sub, align == "sub":
		return flow.Subscript
	}
	return flow.Baseline
}

func isBlockElement(tag atom.Atom) bool {
	switch tag {
	case atom.P, atom.Div, atom.Address, atom.Article, atom.Aside, atom.Body, atom.Caption, atom.Center, atom.Dd, atom.Details,
		atom.Dialog, atom.Dl, atom.Dt, atom.Fieldset, atom.Figcaption, atom.Figure, atom.Footer, atom.Form, atom.Header,
		atom.Hgroup, atom.Html, atom.Legend, atom.Li, atom.Main, atom.Marquee, atom.Nav, atom.Search, atom.Section, atom.Summary,
		atom.Td, atom.Th:
		return true
	}
	return false
}

func converterOf(tag atom.Atom) converter {
	if isBlockElement(tag) {
		return (*page).addBlock
	}
	switch tag {
	case atom.H1, atom.H2, atom.H3, atom.H4, atom.H5, atom.H6:
		return (*page).addHeading
	case atom.Ul, atom.Ol, atom.Menu, atom.Dir:
		return (*page).addList
	case atom.Table:
		return (*page).addTable
	case atom.Blockquote:
		return (*page).addQuote
	case atom.Pre, atom.Listing, atom.Xmp, atom.Plaintext:
		return (*page).addCode
	case atom.Img:
		return (*page).addImage
	case atom.Math:
		return (*page).addMath
	case atom.Input, atom.Select, atom.Textarea, atom.Progress, atom.Meter:
		return (*page).addControl
	case atom.Button, atom.Output, atom.Option, atom.Optgroup:
		return (*page).addApart
	case atom.Q:
		return enclosed("“", "”")
	case atom.Rt:
		return enclosed("(", ")")
	case atom.Br:
		return func(_ *page, f *flow.Flow, _ *html.Node, _ flow.Style) { f.Break() }
	case atom.Hr:
		return func(_ *page, f *flow.Flow, _ *html.Node, _ flow.Style) { f.Add(f.Node("horizontalRule")) }
	}
	return (*page).addUnknown
}

// styleOf returns the style that an element's type gives its content.
func (p *page) styleOf(n *html.Node, s flow.Style) flow.Style {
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
		s.Code = !s.Strike // the mark code would hide the line
	case atom.A:
		s.Link = p.resolve(textOf(n, "href"))
	}
	return s
}

func enclosed(before, after string) converter {
	return func(p *page, f *flow.Flow, n *html.Node, style flow.Style) {
		f.Words(before, style)
		p.addChildren(f, n, style)
		f.Words(after, style)
	}
}

func (p *page) addApart(f *flow.Flow, n *html.Node, style flow.Style) {
	f.Separate()
	p.addChildren(f, n, style)
	f.Separate()
}

func (p *page) addUnknown(f *flow.Flow, n *html.Node, style flow.Style) {
	if n.Data != "o:p" { // Word ends each paragraph with an empty one
		p.Unknown(n.Data)
	}
	p.addApart(f, n, style)
}

// hasItems reports whether a value of the property display puts each child in a box of its own.
func hasItems(display string) bool {
	return strings.HasSuffix(display, "flex") || strings.HasSuffix(display, "grid")
}

func (p *page) addItems(f *flow.Flow, parent *html.Node, style flow.Style) {
	for n := parent.FirstChild; n != nil; n = n.NextSibling {
		f.Separate()
		p.addNode(f, n, style)
	}
	f.Separate()
}

func (p *page) addBlock(f *flow.Flow, n *html.Node, style flow.Style) {
	f.End()
	if hasItems(p.current.values[display]) {
		p.addItems(f, n, style)
	} else {
		p.addChildren(f, n, style)
	}
	f.End()
}

func (p *page) addHeading(f *flow.Flow, n *html.Node, style flow.Style) {
	f.End()
	outer := f.Heading
	f.Heading = int(n.Data[1] - '0')
	style.Bold = false // a style sheet often repeats what a heading is anyway
	p.addBlock(f, n, style)
	f.Heading = outer
}

func (p *page) addQuote(f *flow.Flow, n *html.Node, style flow.Style) {
	content := f.NewFlow()
	p.addBlock(content, n, style)
	f.Quote(content)
}
