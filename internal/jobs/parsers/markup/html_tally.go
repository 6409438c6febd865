package markup

import (
	"bytes"
	"strconv"

	"golang.org/x/net/html/atom"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// checkSize refuses a text with too many tags and attributes, before they take any memory. It counts each < before a
// letter, and each = between that and the next >. A text that may be past another limit of size is then counted closely.
func checkSize(text []byte) {
	count, inTag := 0, false
	for i, c := range text {
		switch {
		case c > '>' || c < '<':
		case c == '>':
			inTag = false
		case c == '=' && inTag, c == '<' && i+1 < len(text) && isLetter(text[i+1]):
			inTag = true
			count++
		}
	}
	if count > ingest.MaxTags {
		flow.Refuse(ingest.TooLarge, "it has over "+strconv.Itoa(ingest.MaxTags)+" tags and attributes")
	}
	const mostNodesPerTag = 3
	if len(text) > ingest.MaxText || mostNodesPerTag*count > ingest.MaxNodes {
		new(htmlTally).add(text)
	}
}

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

// htmlTally counts the text and the nodes of a page without building its tree. Hidden content counts too. Otherwise the
// document has at least as much, so anything doubtful counts as nothing.
type htmlTally struct {
	text, nodes int
	pending     int // the nodes that the next text brings with it
	inCode      int // open elements, whose content is a single text
}

// add refuses a page that has too much text, or too many blocks. It scans bytes, since the tokenizer takes most of
// the time that parsing does.
func (t *htmlTally) add(page []byte) {
	for len(page) > 0 {
		text, rest, _ := bytes.Cut(page, []byte("<"))
		size := leastText(text)
		t.text += size
		if size > 0 && t.inCode <= 0 {
			t.nodes += t.pending
			t.pending = 0
		}
		page = t.skipTag(rest)
		flow.CheckText(t.text)
		flow.CheckNodes(t.nodes)
	}
}

// skipTag counts what follows a <, and returns the rest of the page.
func (t *htmlTally) skipTag(page []byte) []byte {
	if bytes.HasPrefix(page, []byte("!--")) {
		_, rest, _ := bytes.Cut(page, []byte("-->"))
		return rest
	}
	page, isEnd := bytes.CutPrefix(page, []byte("/"))
	var lower [len("blockquote") + 1]byte
	name := lower[:0]
	for len(name) < min(len(page), len(lower)) && page[len(name)] > ' ' && page[len(name)] != '>' && page[len(name)] != '/' {
		name = append(name, page[len(name)]|0x20)
	}
	tag := atom.Lookup(name)
	page = afterTag(page)
	switch tag {
	case atom.Script, atom.Style, atom.Svg, atom.Math, atom.Template, atom.Select, atom.Datalist, atom.Textarea, atom.Title,
		atom.Iframe, atom.Object, atom.Video, atom.Audio, atom.Canvas, atom.Noframes, atom.Noembed, atom.Xmp, atom.Plaintext:
		if !isEnd {
			return atEndTag(page, tag.String())
		}
	case atom.Pre, atom.Listing:
		if isEnd {
			t.inCode = max(t.inCode-1, 0)
		} else {
			t.inCode++
		}
	}
	if t.inCode == 0 && !isEnd {
		t.count(tag)
	}
	return page
}

func (t *htmlTally) count(tag atom.Atom) {
	const blockAndRun = 2
	switch tag {
	case atom.Li, atom.Td, atom.Th, atom.Tr, atom.Hr:
		t.nodes++
		t.pending = blockAndRun
	case atom.P, atom.Div, atom.Br, atom.Dd, atom.Dt, atom.H1, atom.H2, atom.H3, atom.H4, atom.H5, atom.H6:
		t.pending = blockAndRun
	}
}

// afterTag returns what follows the next > that is not in the value of an attribute.
func afterTag(page []byte) []byte {
	afterEquals := false
	for i := 0; i < len(page); i++ {
		switch c := page[i]; {
		case c == '>':
			return page[i+1:]
		case afterEquals && (c == '"' || c == '\''):
			length := bytes.IndexByte(page[i+1:], c)
			if length < 0 {
				return nil
			}
			i += length + 1
			afterEquals = false
		case c > ' ':
			afterEquals = c == '='
		}
	}
	return nil
}

// atEndTag returns a page from the next end tag of a name on.
func atEndTag(page []byte, name string) []byte {
	for {
		at := bytes.Index(page, []byte("</"))
		if at < 0 || len(page) < at+2+len(name) {
			return nil
		}
		if bytes.EqualFold(page[at+2:at+2+len(name)], []byte(name)) {
			return page[at:]
		}
		page = page[at+2:]
	}
}
