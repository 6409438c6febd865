package editor

import (
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// span is the range of the body that a character takes, which is empty if the character is hidden.
type span struct {
	character cursor
	from, to  int32
}

// placeOf returns the range of the body that a character takes.
func (x state) placeOf(character cursor) (place [2]int, known bool) {
	i := slices.IndexFunc(x.spans, func(s span) bool { return s.character == character })
	if i < 0 {
		return place, false
	}
	return [2]int{int(x.spans[i].from), int(x.spans[i].to)}, true
}

// concealed returns the characters in deleted blocks.
func (x state) concealed() (all []char) {
	for _, segment := range x.segments {
		for _, c := range segment.chars {
			if !slices.ContainsFunc(x.leaves, func(l leaf) bool { return l.has(c) }) {
				all = append(all, c)
			}
		}
	}
	return all
}

// read cuts a document's body at its markers, and in schema 5 applies the recorded changes to the result.
func (h *history) read() state {
	x, hidden := h.cutAtMarkers()
	if hasChanges(h.scene) {
		x.segments = x.leaves
		x.leaves = newLayout(h, x, hidden).leaves()
	}
	x.leaves = withoutEmptyLead(x.leaves, h.document)
	return x
}

// cutAtMarkers returns a state with a leaf for each marker, and which of those are hidden. The specs have folded the same
// operations before, so they give no error.
func (h *history) cutAtMarkers() (x state, hidden map[cursor]bool) {
	s, document := h.scene, h.document
	body, _ := spec.Rich(h.specOps(), document, "body")
	values, named, marks := []rune(body.Text), h.namedMarkers(), newMarkReader(s, document, body)
	x = state{leaves: []leaf{{block: newBlock(document, "paragraph", nil), runs: [][2]int{{0, 0}}}}, history: h}
	x.spans, x.visible = make([]span, 1, 1+len(body.Characters)), make([]cursor, 0, len(values))
	hidden = map[cursor]bool{}
	taken := map[apps.ID]bool{document: true}
	chars := make([]char, 0, len(values)) // of all leaves
	var inserter *model.Operation
	secondCopies := h.secondCopies()
	position, i := 0, -1 // i counts the characters of the spec's text
	for _, c := range body.Characters {
		at := cursorOf(c.Op, c.Offset)
		if !c.Hidden {
			i++
		}
		var value rune
		if c.Hidden || secondCopies[at] {
			marker, isNamed := named[at]
			if !isNamed {
				x.spans = append(x.spans, span{at, int32(position), int32(position)})
				continue
			}
			value, hidden[at] = marker, true
		} else {
			value = values[i]
			x.visible = append(x.visible, at)
		}
		position++
		x.spans = append(x.spans, span{at, int32(position - 1), int32(position)})
		if value>>8 == markerPlane {
			l, ok := x.leafAt(s, document, markedBy(at, value), taken)
			if ok {
				taken[l.id] = true
				for _, container := range l.path {
					taken[container.id] = true
				}
				l.marker = at
				l.runs = [][2]int{{position, position}}
				x.leaves = append(x.leaves, l)
				continue
			}
			value = '\uFFFD'
		}
		if inserter == nil || inserter.ID != c.Op {
			inserter = s.History.Ops[c.Op]
		}
		chars = append(chars, char{value, position - 1, inserter, marks.at(i)})
		last := &x.leaves[len(x.leaves)-1]
		last.chars = slices.Clip(chars[len(chars)-len(last.chars)-1:])
		last.runs[0][1] = position
	}
	return x, hidden
}

// markReader gives the marks of a body's visible characters, in order. Neighbours with the same marks share one map.
type markReader struct {
	body    spec.RichText
	attrs   []apps.Object // of each mark; nil for one that the editor does not know
	current map[string]apps.Object
	until   int // the index at which a mark next begins or ends
}

func newMarkReader(s *apps.Scene, document apps.ID, body spec.RichText) *markReader {
	r := &markReader{body: body, attrs: make([]apps.Object, len(body.Marks))}
	for k, m := range body.Marks {
		if slices.Contains(markNames(), m.Name) {
			r.attrs[k], _ = typed(m.Name, markAttrs(s, document, m.Value))
		}
	}
	return r
}

func (r *markReader) at(index int) map[string]apps.Object {
	if index < r.until {
		return r.current
	}
	r.current, r.until = map[string]apps.Object{}, math.MaxInt
	for k, m := range r.body.Marks {
		switch {
		case r.attrs[k] == nil, m.To <= index:
		case index < m.From:
			r.until = min(r.until, m.From)
		default:
			r.current[m.Name] = r.attrs[k]
			r.until = min(r.until, m.To)
		}
	}
	return r.current
}
