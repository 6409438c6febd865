package document

import (
	"bytes"
	"slices"
	"sort"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// formatter cuts the text of leaves into spans with equal marks.
type formatter struct {
	source   Source
	document op.Element
	body     *crdt.Text
	ranges   [][]crdt.Marked            // by type of mark; those of one type are disjoint and ascending
	long     map[string]cbor.RawMessage // the long values by hash; nil until one is needed
}

// newFormatter returns a formatter that knows no marks.
func newFormatter(source Source, document op.Element, body *crdt.Text) *formatter {
	return &formatter{source: source, document: document, body: body}
}

// use sets the marks for the next leaves.
func (f *formatter) use(marks []crdt.Marked) {
	types := MarkTypes()
	f.ranges = make([][]crdt.Marked, len(types))
	for _, m := range marks {
		i := slices.Index(types, m.Name)
		if i >= 0 {
			f.ranges[i] = append(f.ranges[i], m)
		}
	}
}

// fill gives a leaf its text and its spans.
func (f *formatter) fill(leaf *Block) {
	leaf.Text = ""
	leaf.spans = nil
	for _, r := range leaf.Runs {
		text := Plain(f.body.Slice(r.From, r.To))
		leaf.Text += text
		for from := r.From; from < r.To; {
			marks, to := f.marksAt(from, r.To)
			size := len(text)
			if to < r.To {
				size = runeBytes(text, to-from)
			}
			leaf.spans = append(leaf.spans, span{text[:size], marks})
			text = text[size:]
			from = to
		}
	}
}

// runeBytes returns the size of the first n characters of a text.
func runeBytes(text string, n int) int {
	for size := range text {
		if n == 0 {
			return size
		}
		n--
	}
	return len(text)
}

// marksAt returns the marks at a position, and up to where they stay the same, which is at a limit or before.
func (f *formatter) marksAt(from, to int) ([]Mark, int) {
	var marks []Mark
	for _, ranges := range f.ranges {
		i := sort.Search(len(ranges), func(i int) bool { return ranges[i].To > from })
		switch {
		case i == len(ranges):
		case ranges[i].From > from:
			to = min(to, ranges[i].From)
		default:
			to = min(to, ranges[i].To)
			marks = append(marks, Mark{ranges[i].Name, decodeAttrs(ranges[i].Name, f.value(ranges[i].Value))})
		}
	}
	return marks, to
}

// value replaces the hash of a long value with that value.
func (f *formatter) value(stored cbor.RawMessage) cbor.RawMessage {
	if !bytes.HasPrefix(stored, []byte("\x58\x20")) { // a string of 32 bytes
		return stored
	}
	if f.long == nil {
		f.long = map[string]cbor.RawMessage{}
		f.source(f.document).Adders(f.document, LongMarks, func(_ *op.Operation, v cbor.RawMessage) bool {
			if !isChange(v) {
				f.long[string(hashValue(v))] = v
			}
			return true
		})
	}
	return f.long[string(stored)]
}
