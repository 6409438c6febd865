package spec

import (
	"math"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// Character is a character of a text, identified by the operation that inserted it and its offset there.
type Character struct {
	Op     [32]byte
	Offset uint64
	Hidden bool // deleted or invalidated
}

// Mark is an effective mark. It covers the characters From to To-1, hidden ones included, and the gaps between them.
type Mark struct {
	Op                  [32]byte
	Name                string
	Value               cbor.RawMessage // null removes the marks of that name
	From, To            int
	GapBefore, GapAfter bool // it also covers text inserted directly before From, or directly before To
}

// CoversGap reports whether the mark would cover text inserted directly before character i.
func (m *Mark) CoversGap(i int) bool {
	return (m.From < i || m.From == i && m.GapBefore) && (i < m.To || i == m.To && m.GapAfter)
}

// Layout returns all characters of a text in order, and its marks ascending by precedence: the last one that covers a
// character wins. Marks with a missing anchor are left out.
func Layout(ops []Op, element [33]byte, prop string) (chars []Character, marks []Mark, err error) {
	writes, err := writesTo(ops, element, prop, editText)
	if err != nil {
		return nil, nil, err
	}
	index := map[charID]int{}
	foldCharacters(writes).each(func(c *char) {
		index[c.id()] = len(chars)
		chars = append(chars, c.character())
	})
	position := func(b *bound, none int) int {
		if b == nil {
			return none
		}
		i, ok := index[b.at]
		if !ok {
			return math.MinInt
		}
		if b.after {
			i++
		}
		return i
	}
	for _, w := range effective(writes) { // writesTo lists them by (clock, id, index)
		if m := w.mutation; m.code == markText {
			begin, end := m.bounds[0], m.bounds[1]
			marks = append(marks, Mark{w.op.ID, m.key, m.value, position(begin, 0), position(end, len(chars)),
				begin == nil || begin.after, end == nil || !end.after})
		}
	}
	return chars, slices.DeleteFunc(marks, func(m Mark) bool { return m.From < 0 || m.To < 0 }), nil
}

func (c *char) character() Character {
	return Character{c.op.ID, uint64(c.offset), c.deleted || c.op.Void}
}

// RichText is what Text and Marks return, and the characters that Layout returns.
type RichText struct {
	Text       string
	Marks      []Range
	Characters []Character
}

// Rich returns all three from one fold of an element's text.
func Rich(ops []Op, element [33]byte, prop string) (rich RichText, err error) {
	writes, err := writesTo(ops, element, prop, editText)
	if err != nil {
		return rich, err
	}
	t := foldCharacters(writes)
	rich.Text = t.text()
	count := 0
	t.each(func(*char) { count++ })
	rich.Characters = slices.Grow(rich.Characters, count)
	t.each(func(c *char) { rich.Characters = append(rich.Characters, c.character()) })
	rich.Marks, err = t.ranges(writes)
	return rich, err
}
