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
	encoded, err := encode(foldCharacters(writes).marks(effective(writes)))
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
	positions, visible := map[*char]int{}, []*char{} // each character's position; the visible characters
	t.each(func(c *char) {
		positions[c] = len(visible)
		if !c.deleted && !c.op.Void {
			visible = append(visible, c)
		}
	})
	position := func(b *bound, none int) int {
		if b == nil {
			return none
		}
		c := t.chars[b.at]
		if c == nil {
			return -1
		}
		if b.after && !c.deleted && !c.op.Void {
			return positions[c] + 1
		}
		return positions[c]
	}
	within := make([]map[string][]write, len(visible))
	for _, w := range writes {
		from, to := position(w.mutation.bounds[0], 0), position(w.mutation.bounds[1], len(visible))
		for i := from; from >= 0 && i < to; i++ {
			if within[i] == nil {
				within[i] = map[string][]write{}
			}
			within[i][w.mutation.key] = append(within[i][w.mutation.key], w)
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
			value := last(within[i][name]).mutation.value
			if m := latest[name]; m != nil && m.to == i && bytes.Equal(m.value, value) {
				m.to++
			} else if !bytes.Equal(value, []byte{null}) {
				latest[name] = &marked{i, i + 1, name, value}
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
