package flow

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// Style holds the marks of a run of text.
type Style struct {
	Bold, Italic, Underline, Strike, Code bool

	Script Script // no mark: it changes the characters
	Link   string // from Document.Address
}

// normal returns the marks that the editor can show, in which the mark code excludes all others.
func (s Style) normal() Style {
	s.Script = Baseline
	s.Code = s.Code && s.Link == ""
	if s.Code {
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
	last   rune  // of the current line; 0 if that has no text

	// run[scriptStart:] is in this script, and is rewritten when the script or the run ends.
	script       Script
	scriptStart  int
	beforeScript rune

	// White space is held back until text follows it, so that no line begins or ends with any.
	breaks     int
	space      string
	spaceStyle Style
	apart      bool // see Separate
}

// NewFlow returns an empty flow.
func (d *Document) NewFlow() *Flow { return &Flow{Document: d} }

// Text adds text with its white space. A line feed breaks the line.
func (f *Flow) Text(text string, style Style) {
	text = f.clean(text)
	for {
		line, rest, more := strings.Cut(text, "\n")
		start, end := 0, len(line)
		for start < end && isSpace(line[start]) {
			start++
		}
		for start < end && isSpace(line[end-1]) {
			end--
		}
		f.addSpace(line[:start], style)
		f.write(line[start:end], style)
		f.addSpace(line[end:], style)
		if !more {
			return
		}
		f.Break()
		text = rest
	}
}

func isSpace(c byte) bool {
	return c <= ' ' && (c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f')
}

// Words adds text in which each series of white space counts as one space, as in HTML.
func (f *Flow) Words(text string, style Style) {
	for text != "" {
		n := 0 // words with single spaces between them are written at once
		for n < len(text) && (text[n] > ' ' || !isSpace(text[n]) || text[n] == ' ' && n > 0 && n+1 < len(text) && text[n+1] > ' ') {
			n++
		}
		f.write(f.clean(text[:n]), style)
		if n < len(text) && f.space == "" {
			f.addSpace(" ", style)
		}
		for n < len(text) && isSpace(text[n]) {
			n++
		}
		text = text[n:]
	}
}

// maxSpace limits a series of white space.
const maxSpace = 64

func (f *Flow) addSpace(space string, style Style) {
	if space != "" && f.last != 0 {
		f.space += space[:min(len(space), maxSpace-len(f.space))]
		f.spaceStyle = style
	}
}

// Separate keeps the next text apart from the last, so that the two cannot read as one word or one number. It adds a space
// unless white space or punctuation does that already.
func (f *Flow) Separate() { f.apart = true }

// Apart adds words that are apart from their neighbours.
func (f *Flow) Apart(words string, style Style) {
	f.Separate()
	f.Words(words, style)
	f.Separate()
}

// touches reports whether a text would run together with the character before it.
func touches(last rune, text string) bool {
	next, size := utf8.DecodeRuneInString(text)
	second, _ := utf8.DecodeRuneInString(text[size:])
	if last == 0 || unicode.IsSpace(last) || unicode.IsSpace(next) || strings.ContainsRune("([{“‘", last) {
		return false
	}
	return !strings.ContainsRune(".,;:!?)]}”’", next) || unicode.IsDigit(second)
}

// Break breaks the line.
func (f *Flow) Break() {
	f.space = ""
	f.last = 0
	if len(f.inline)+len(f.run) > 0 {
		f.breaks++
	}
}

// write adds clean text, after the white space that was held back.
func (f *Flow) write(text string, style Style) {
	if text == "" {
		return
	}
	for ; f.breaks > 0; f.breaks-- {
		f.endRun()
		f.inline = append(f.inline, f.Node("hardBreak"))
	}
	if f.space != "" {
		f.extend(f.space, f.spaceStyle)
	} else if f.apart && touches(f.last, text) {
		f.endScript()
		f.extend(" ", f.style)
	}
	f.space = ""
	f.apart = false
	f.extend(text, style)
}

func (f *Flow) extend(text string, style Style) {
	marks := style.normal()
	if marks != f.style {
		f.endRun()
		f.style = marks
	}
	if style.Script != f.script {
		f.endScript()
		f.script = style.Script
		f.scriptStart = len(f.run)
		f.beforeScript = f.last
	}
	f.countText(len(text))
	f.run = append(f.run, text...)
	f.last, _ = utf8.DecodeLastRuneInString(text)
}

func (f *Flow) endScript() {
	if f.script == Baseline {
		return
	}
	text := string(f.run[f.scriptStart:])
	written := f.Scripted(f.beforeScript, text, f.script)
	f.countText(len(written) - len(text))
	f.run = append(f.run[:f.scriptStart], written...)
	f.script = Baseline
}

func (f *Flow) endRun() {
	f.endScript()
	if len(f.run) > 0 {
		n := f.Node("text")
		n.Text = string(f.run)
		n.Marks = f.style.marks()
		f.countAttribute(f.style.Link)
		f.inline = append(f.inline, n)
		f.run = f.run[:0]
	}
}

// End ends the open paragraph. One without text is dropped.
func (f *Flow) End() {
	f.endRun()
	if len(f.inline) > 0 {
		n := f.Node("paragraph", f.inline...)
		if f.Heading > 0 {
			n.Type = "heading"
			n.Attrs.Level = min(f.Heading, 6)
		}
		f.blocks = append(f.blocks, n)
	}
	f.inline = nil
	f.Break()
	f.breaks = 0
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
