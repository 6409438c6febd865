package markup

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// xmlPart is a parsed part of a DOCX. It keeps the source and 16 bytes for each element, and decodes an attribute or a text
// when that is asked for. Package encoding/xml takes 1,700 units of fuel for a byte, which is too much for a book.
// FuzzXML compares the two.
type xmlPart struct {
	name   string
	source string
	tags   []tag // in document order
}

// tag locates an element in the source.
type tag struct {
	name, nameEnd int32 // without the prefix
	content       int32 // just after the start tag
	next          int32 // the index of the first element after this one's descendants
}

// parseXML returns the root of a part, or an absent element if it has none. It refuses a part with more than limit elements.
func parseXML(name, source string, limit int) element {
	p := &xmlPart{name: name, source: source}
	count := countStartTags(source)
	if count > limit {
		flow.Refuse(ingest.TooLarge, "it has over "+strconv.Itoa(ingest.MaxElements)+" elements of XML")
	}
	p.tags = make([]tag, 0, count)
	type openTag struct {
		index int
		name  string // with the prefix
	}
	var open []openTag
	for at := p.find(0, '<'); at < len(source); at = p.find(at, '<') {
		switch p.byteAt(at + 1) {
		case '?', '!':
			_, at = p.markupAt(at)
		case '/':
			if len(open) == 0 {
				p.damaged("has a stray end tag")
			}
			last := open[len(open)-1]
			at = p.endTag(at, last.name)
			p.tags[last.index].next = int32(len(p.tags))
			open = open[:len(open)-1]
		default:
			if len(open) == ingest.MaxNesting {
				refuseNesting()
			}
			t := p.startTag(at)
			t.next = int32(len(p.tags) + 1)
			if source[t.content-2] != '/' {
				open = append(open, openTag{len(p.tags), source[at+1 : t.nameEnd]})
			}
			p.tags = append(p.tags, t)
			at = int(t.content)
		}
	}
	if len(open) > 0 {
		p.truncated()
	}
	if len(p.tags) == 0 {
		return element{}
	}
	return element{part: p, end: p.tags[0].next}
}

func countStartTags(source string) (count int) {
	for i := 0; i+1 < len(source); i++ {
		if source[i] == '<' && source[i+1] != '/' && source[i+1] != '?' && source[i+1] != '!' {
			count++
		}
	}
	return count
}

func (p *xmlPart) damaged(what string) { flow.Refuse(ingest.Damaged, p.name+" "+what) }
func (p *xmlPart) truncated() {
	flow.Refuse(ingest.Truncated, p.name+" ends in the middle of an element")
}

// find returns the offset of the next byte c, or the length of the source.
func (p *xmlPart) find(at int, c byte) int {
	s := p.source
	for at < len(s) && s[at] != c {
		at++
	}
	return at
}

// byteAt returns a byte that the source must have.
func (p *xmlPart) byteAt(at int) byte {
	if at >= len(p.source) {
		p.truncated()
	}
	return p.source[at]
}

func (p *xmlPart) startTag(at int) tag {
	s, name := p.source, at+1
	for at++; at < len(s) && s[at] > ' ' && s[at] != '>' && s[at] != '/'; at++ {
		if s[at] == ':' {
			name = at + 1
		}
	}
	t := tag{name: int32(name), nameEnd: int32(at)}
	for ; at < len(s) && s[at] != '>' && s[at] != '<'; at++ {
		if s[at] == '"' || s[at] == '\'' {
			at = p.find(at+1, s[at])
		}
	}
	if p.byteAt(at) == '<' || t.name == t.nameEnd {
		p.damaged("has a malformed tag")
	}
	t.content = int32(at + 1)
	return t
}

// endTag returns the offset after an end tag, which must have a name.
func (p *xmlPart) endTag(at int, name string) int {
	end := p.find(at, '>')
	if end == len(p.source) {
		p.truncated()
	}
	found := p.source[at+2 : end]
	if found != name && strings.TrimSpace(found) != name {
		p.damaged("has a stray end tag")
	}
	return end + 1
}

// markupAt reads a comment, a processing instruction or a CDATA section, and returns the text of the last. The format
// forbids a document type, and with it declared entities.
func (p *xmlPart) markupAt(at int) (text string, end int) {
	for _, kind := range [...]struct{ open, close string }{{"<?", "?>"}, {"<!--", "-->"}, {"<![CDATA[", "]]>"}} {
		rest, isKind := strings.CutPrefix(p.source[at:], kind.open)
		if !isKind {
			continue
		}
		text, rest, closed := strings.Cut(rest, kind.close)
		if !closed {
			p.truncated()
		}
		if kind.close != "]]>" {
			text = ""
		}
		return text, len(p.source) - len(rest)
	}
	p.damaged("has a document type, or malformed markup")
	return "", 0
}

// unescape replaces the references to characters.
func (p *xmlPart) unescape(s string) string {
	if strings.IndexByte(s, '&') < 0 {
		return s
	}
	var text strings.Builder
	for {
		before, rest, found := strings.Cut(s, "&")
		text.WriteString(before)
		if !found {
			return text.String()
		}
		name, after, closed := strings.Cut(rest, ";")
		char, known := entity(name)
		if !closed || !known {
			p.damaged("has an unknown entity")
		}
		text.WriteRune(char)
		s = after
	}
}

func entity(name string) (char rune, known bool) {
	for i, predefined := range [...]string{"amp", "lt", "gt", "quot", "apos"} {
		if name == predefined {
			return rune(`&<>"'`[i]), true
		}
	}
	digits, isNumeric := strings.CutPrefix(name, "#")
	base := 10
	if strings.HasPrefix(digits, "x") {
		digits = digits[1:]
		base = 16
	}
	n, err := strconv.ParseUint(digits, base, 32)
	return rune(n), isNumeric && err == nil && n <= utf8.MaxRune
}
