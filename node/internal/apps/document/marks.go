package document

import (
	"bytes"
	"slices"
	"sort"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// formatter cuts the text of leaves into spans with equal marks.
type formatter struct {
	source     Source
	document   op.Element
	characters []rune
	ranges     [][]crdt.Marked            // by type of mark; those of one type are disjoint and ascending
	long       map[string]cbor.RawMessage // the long values by hash; nil until one is needed
}

// format gives each leaf of a tree its text and its spans.
func format(source Source, t *Tree, body *crdt.Text) {
	types := MarkTypes()
	f := formatter{source: source, document: t.Root.ID, characters: []rune(Plain(body.String())), ranges: make([][]crdt.Marked, len(types))}
	for _, m := range body.Marks() {
		i := slices.Index(types, m.Name)
		if i >= 0 {
			f.ranges[i] = append(f.ranges[i], m)
		}
	}
	for _, leaf := range t.Leaves {
		var text strings.Builder
		for _, r := range leaf.Runs {
			for from := r.From; from < r.To; {
				s, to := f.spanAt(from, r.To)
				leaf.spans = append(leaf.spans, s)
				text.WriteString(s.text)
				from = to
			}
		}
		leaf.Text = text.String()
	}
}

// spanAt returns the longest span from a position that ends at a limit or before, and its end.
func (f *formatter) spanAt(from, to int) (span, int) {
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
	return span{string(f.characters[from:to]), marks}, to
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
