package spec

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// bound is the position before or after a character.
type bound struct {
	at    charID
	after bool
}

// Marks returns the marked ranges of an element's text after a set of operations of known kinds.
func Marks(ops []Op, element [33]byte, prop string) (ranges []Range, err error) {
	writes, err := writesTo(ops, element, prop, editText)
	if err != nil {
		return nil, err
	}
	return foldCharacters(writes).ranges(writes)
}

// ranges is marks, decoded.
func (t *tree) ranges(writes []write) (ranges []Range, err error) {
	encoded, err := encode(t.marks(effective(writes)))
	if err == nil {
		err = cbor.Unmarshal(encoded, &ranges)
	}
	return ranges, err
}

// marks returns the marked ranges of visible characters, as in Peritext (Litt et al., "Peritext: A CRDT for
// Collaborative Rich Text Editing", 2022). For each name, a character has the last effective mark that covers it,
// unless that mark is null. The result lists the maximal ranges as [from, to, name, value], ascending by (from, to,
// name). A mark with a missing anchor is ignored.
func (t *tree) marks(writes []write) []any {
	writes = slices.DeleteFunc(slices.Clone(writes), func(w write) bool { return w.mutation.code != markText })
	if len(writes) == 0 {
		return nil
	}
	spans := t.spansOf(writes)
	var cuts []int // the same marks cover all characters between two of these
	for _, s := range spans {
		cuts = append(cuts, s.from, s.to)
	}
	slices.Sort(cuts)
	cuts = slices.Compact(cuts)
	within := make([]map[string][]write, len(cuts))
	for _, s := range spans {
		first, _ := slices.BinarySearch(cuts, s.from)
		for i := first; cuts[i] < s.to; i++ {
			if within[i] == nil {
				within[i] = map[string][]write{}
			}
			within[i][s.mutation.key] = append(within[i][s.mutation.key], s.write)
		}
	}
	type marked struct {
		from, to int
		name     string
		value    cbor.RawMessage
	}
	var all []*marked
	latest := map[string]*marked{}
	for i := range within {
		for _, name := range slices.Sorted(maps.Keys(within[i])) {
			value := slices.MaxFunc(within[i][name], compareClocks).mutation.value
			if m := latest[name]; m != nil && m.to == cuts[i] && bytes.Equal(m.value, value) {
				m.to = cuts[i+1]
			} else if !bytes.Equal(value, []byte{null}) {
				latest[name] = &marked{cuts[i], cuts[i+1], name, value}
				all = append(all, latest[name])
			}
		}
	}
	slices.SortFunc(all, func(a, b *marked) int {
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to), cmp.Compare(a.name, b.name))
	})
	var list []any
	for _, m := range all {
		list = append(list, []any{m.from, m.to, m.name, m.value})
	}
	return list
}

// span is a mark with the visible characters that it covers, from < to.
type span struct {
	write
	from, to int
}

// spansOf places marks. It leaves out those that lack an anchor, or cover no visible character.
func (t *tree) spansOf(marks []write) (spans []span) {
	positions := map[*char]int{} // the number of visible characters before each anchor
	for _, w := range marks {
		for _, b := range w.mutation.bounds {
			if b != nil {
				positions[t.find(b.at)] = 0
			}
		}
	}
	visible := 0
	t.each(func(c *char) {
		if _, isAnchor := positions[c]; isAnchor {
			positions[c] = visible
		}
		if !c.deleted && !c.op.Void {
			visible++
		}
	})
	position := func(b *bound, none int) int {
		if b == nil {
			return none
		}
		c := t.find(b.at)
		if c == nil {
			return -1
		}
		if b.after && !c.deleted && !c.op.Void {
			return positions[c] + 1
		}
		return positions[c]
	}
	for _, w := range marks {
		s := span{w, position(w.mutation.bounds[0], 0), position(w.mutation.bounds[1], visible)}
		if 0 <= s.from && s.from < s.to {
			spans = append(spans, s)
		}
	}
	return spans
}
