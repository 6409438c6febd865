// Package flow assembles documents for the parsers of all formats. Whatever the order of its calls, it builds only trees
// that are valid in the editor's schema, and it enforces the limits on a document's size.
package flow

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// Document collects a result. Past a limit its methods panic with an *ingest.Refusal, which Build turns into the result.
type Document struct {
	result      ingest.Result
	nodes, text int
	imageData   int
	images      map[string]bool
}

// Build returns the result of a parser, which fills in the body or panics through Refuse.
func Build(format string, parse func(d *Document, body *Flow)) (result *ingest.Result) {
	defer func() {
		if r := recover(); r != nil {
			refusal, ok := r.(*ingest.Refusal)
			if !ok {
				panic(r)
			}
			result = &ingest.Result{Format: format, Refusal: refusal}
		}
	}()
	d := &Document{result: ingest.Result{Format: format}, images: map[string]bool{}}
	body := d.NewFlow()
	parse(d, body)
	d.result.Content = &ingest.Node{Type: "doc", Content: body.Blocks()}
	if depth(d.result.Content)-1 > ingest.MaxDepth {
		Refuse(ingest.TooDeep, "its lists, quotes and tables are nested over "+strconv.Itoa(ingest.MaxDepth)+" levels deep; a list takes 2 and a table 3")
	}
	if d.text == 0 {
		d.Note("it has no text")
	}
	return &d.result
}

// Refuse ends a call of Build.
func Refuse(reason ingest.Reason, why string) {
	panic(&ingest.Refusal{Reason: reason, Why: Clip(why, ingest.MaxLabel)})
}

// depth counts the containers on the longest path from a block to a leaf.
func depth(n *ingest.Node) (d int) {
	for _, child := range n.Content {
		if child.Type != "text" && child.Type != "hardBreak" {
			d = max(d, 1+depth(child))
		}
	}
	return d
}

// Clip makes a text valid and puts it on one line of at most n bytes.
func Clip(s string, n int) string {
	s = strings.Join(strings.Fields(clean(s)), " ")
	return strings.TrimSpace(strings.ToValidUTF8(s[:min(len(s), n)], ""))
}

// clean replaces invalid bytes, and drops byte-order marks and control characters other than tabs and line feeds.
func clean(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' && r != '\t' && r != '\n' || r >= 0x7f && r < 0xa0 || r == 0xfeff {
			return -1
		}
		return r
	}, s)
}

// SetTitle records the title that the file's metadata has.
func (d *Document) SetTitle(title string) { d.result.Title = Clip(title, ingest.MaxLabel) }

// Note tells the user of something that was guessed or left out. Each note is given once.
func (d *Document) Note(text string) {
	if !slices.Contains(d.result.Notes, text) {
		d.result.Notes = append(d.result.Notes, text)
	}
}

// Embed records an image that the file contains, and returns its address.
func (d *Document) Embed(data []byte, mediaType string) (src string) {
	sum := sha256.Sum256(data)
	src = ingest.HashPrefix + hex.EncodeToString(sum[:])
	if !d.images[src] {
		d.images[src] = true
		d.result.Images = append(d.result.Images, ingest.Image{Src: src, Type: Clip(mediaType, ingest.MaxLabel), Size: len(data)})
		d.keepImage(data)
	}
	return src
}

func (d *Document) keepImage(data []byte) {
	size := len(data) + ingest.ImageOverhead
	if d.imageData+size > ingest.MaxImageData {
		d.Note("images beyond " + strconv.Itoa(ingest.MaxImageData>>20) + " MiB in all were not kept; the document has only their hashes")
		data = nil
		size = 0
	}
	d.imageData += size
	d.result.ImageData = append(d.result.ImageData, append([]byte{}, data...))
}

// Address returns the target of a link or an image, or "" if it is unsafe or too long. Nothing is ever fetched.
func (d *Document) Address(url string) string {
	url = strings.NewReplacer("\t", "", "\n", "").Replace(strings.TrimSpace(clean(url))) // as browsers do
	scheme, _, absolute := strings.Cut(strings.ToLower(url), ":")
	switch {
	case absolute && !strings.ContainsAny(scheme, "/?#") && !slices.Contains([]string{"http", "https", "mailto", "tel", "ftp"}, scheme):
		d.Note("addresses other than http, https, ftp, mailto and tel were left out")
	case len(url) > ingest.MaxAddress:
		d.Note("addresses of over " + strconv.Itoa(ingest.MaxAddress) + " bytes were left out")
	default:
		return url
	}
	return ""
}

// Node returns a new node.
func (d *Document) Node(nodeType string, content ...*ingest.Node) *ingest.Node {
	if d.nodes++; d.nodes > ingest.MaxNodes {
		Refuse(ingest.TooLarge, "it has over "+strconv.Itoa(ingest.MaxNodes)+" blocks and runs of text")
	}
	return &ingest.Node{Type: nodeType, Content: content}
}

func (d *Document) countText(bytes int) {
	if d.text += bytes; d.text > ingest.MaxText {
		Refuse(ingest.TooLarge, "it has over "+strconv.Itoa(ingest.MaxText>>20)+" MiB of text")
	}
}

// Style holds the marks of a run of text.
type Style struct {
	Bold, Italic, Underline, Strike, Code bool

	Link string // from Document.Address
}

// normal returns the style that the editor can show, in which the mark code excludes all others.
func (s Style) normal() Style {
	if s.Code = s.Code && s.Link == ""; s.Code {
		return Style{Code: true}
	}
	return s
}

func (s Style) marks() (marks []ingest.Mark) {
	if s.Link != "" {
		marks = append(marks, ingest.Mark{Type: "link", Attrs: ingest.Attrs{Href: s.Link}})
	}
	names := [...]string{"bold", "code", "italic", "strike", "underline"}
	for i, on := range [...]bool{s.Bold, s.Code, s.Italic, s.Strike, s.Underline} {
		if on {
			marks = append(marks, ingest.Mark{Type: names[i]})
		}
	}
	return marks
}

// Flow is a series of blocks: the body, or the content of a cell, a quote or a list item.
type Flow struct {
	// Heading is the level, from 1 to 6, that the open paragraph has as a heading, or 0.
	Heading int

	*Document
	blocks []*ingest.Node
	inline []*ingest.Node // of the open paragraph, before the run
	run    []byte
	style  Style // of the run
	inLine bool  // the current line has text

	// White space is held back until text follows it, so that no line begins or ends with any.
	breaks     int
	space      string
	spaceStyle Style
}

// NewFlow returns an empty flow.
func (d *Document) NewFlow() *Flow { return &Flow{Document: d} }

// Text adds text with its white space. A line feed breaks the line.
func (f *Flow) Text(text string, style Style) {
	for i, line := range strings.Split(clean(text), "\n") {
		if i > 0 {
			f.Break()
		}
		words := strings.Trim(line, " \t")
		before, after, _ := strings.Cut(line, words)
		if f.addSpace(before, style); words != "" {
			f.write(words, style)
		}
		f.addSpace(after, style)
	}
}

// Words adds text in which each series of white space counts as one space, as in HTML.
func (f *Flow) Words(text string, style Style) {
	for text != "" {
		n := strings.IndexAny(text, " \t\n\r\f")
		if n < 0 {
			n = len(text)
		}
		if word := clean(text[:n]); word != "" {
			f.write(word, style)
		}
		if n < len(text) && f.space == "" {
			f.addSpace(" ", style)
		}
		text = strings.TrimLeft(text[n:], " \t\n\r\f")
	}
}

// maxSpace limits a series of white space.
const maxSpace = 64

func (f *Flow) addSpace(space string, style Style) {
	if space != "" && f.inLine {
		f.space, f.spaceStyle = f.space+space[:min(len(space), maxSpace-len(f.space))], style
	}
}

// Break breaks the line.
func (f *Flow) Break() {
	if f.space, f.inLine = "", false; len(f.inline)+len(f.run) > 0 {
		f.breaks++
	}
}

func (f *Flow) write(text string, style Style) {
	for ; f.breaks > 0; f.breaks-- {
		f.endRun()
		f.inline = append(f.inline, f.Node("hardBreak"))
	}
	if space := f.space; space != "" {
		f.space = ""
		f.write(space, f.spaceStyle)
	}
	if style = style.normal(); style != f.style {
		f.endRun()
	}
	f.countText(len(text))
	f.run, f.style, f.inLine = append(f.run, text...), style, true
}

func (f *Flow) endRun() {
	if len(f.run) > 0 {
		n := f.Node("text")
		n.Text, n.Marks = string(f.run), f.style.marks()
		f.inline, f.run = append(f.inline, n), f.run[:0]
	}
}

// End ends the open paragraph. One without text is dropped.
func (f *Flow) End() {
	if f.endRun(); len(f.inline) > 0 {
		n := f.Node("paragraph", f.inline...)
		if f.Heading > 0 {
			n.Type, n.Attrs.Level = "heading", min(f.Heading, 6)
		}
		f.blocks = append(f.blocks, n)
	}
	f.inline, f.breaks, f.space, f.inLine = nil, 0, "", false
}

// Add ends the open paragraph, and adds blocks.
func (f *Flow) Add(blocks ...*ingest.Node) {
	f.End()
	f.blocks = append(f.blocks, blocks...)
}

// Blocks ends the open paragraph, and returns all blocks.
func (f *Flow) Blocks() []*ingest.Node {
	f.End()
	return f.blocks
}
