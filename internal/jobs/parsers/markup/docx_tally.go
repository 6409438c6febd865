package markup

import (
	"bytes"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// xmlTally counts what a part of a DOCX holds while it is unpacked, and refuses a file as soon as that is too much.
// Hidden content counts too. Otherwise, and apart from paragraphs that are joined, the document has at least as much.
type xmlTally struct {
	elements, text, nodes int

	inNewParagraph bool // it has no text yet
}

// add counts the elements in a piece of XML, and returns the length of that. The rest lacks the tag that ends it.
func (t *xmlTally) add(xml []byte) (counted int) {
	for {
		length := bytes.IndexByte(xml[min(counted+1, len(xml)):], '<') + 1
		if length == 0 {
			break
		}
		t.addTag(xml[counted : counted+length])
		counted += length
	}
	if t.elements > ingest.MaxElements {
		flow.Refuse(ingest.TooLarge, "it has over "+strconv.Itoa(ingest.MaxElements)+" elements of XML")
	}
	flow.CheckText(t.text)
	flow.CheckNodes(t.nodes)
	return counted
}

// addTag counts a tag and the text after it. It knows the names only with their usual prefix; the limits are checked again.
func (t *xmlTally) addTag(tag []byte) {
	if len(tag) < 3 || tag[0] != '<' || !isLetter(tag[1]) { // so it counts nothing in UTF-16
		return
	}
	t.elements++
	is := func(name string) bool {
		return len(tag) > len(name) && (tag[len(name)] == '>' || tag[len(name)] == ' ') && string(tag[:len(name)]) == name
	}
	switch {
	case is("<w:p"):
		t.inNewParagraph = true
	case is("<w:tr"):
		t.nodes++
	case is("<w:t"):
		size := leastText(tag[bytes.IndexByte(tag, '>')+1:])
		t.text += size
		if size > 0 && t.inNewParagraph {
			t.nodes += 2 // the paragraph and a run
			t.inNewParagraph = false
		}
	}
}

// leastText returns the fewest bytes that a text of HTML or XML can have in a document. A reference to a character counts
// as none, and so does white space other than the first between two words.
func leastText(text []byte) (size int) {
	inReference, afterSpace := false, false
	for _, c := range text {
		switch {
		case c <= ' ':
			inReference = false
			afterSpace = size > 0
		case c == '&':
			inReference = true
		case inReference:
			inReference = c != ';'
		case afterSpace:
			afterSpace = false
			size += 2
		default:
			size++
		}
	}
	return size
}
