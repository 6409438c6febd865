package spec

import (
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// Range is a marked range of a text, in characters: [from, to, name, value].
type Range struct {
	_        struct{} `cbor:",toarray"`
	From, To int
	Name     string
	Value    cbor.RawMessage
}

// Block is [position, depth, kind, text, marks within it].
type Block struct {
	_     struct{} `cbor:",toarray"`
	At    int
	Depth uint64
	Kind  string
	Text  string
	Marks []Range
}

// Blocks splits a text at its separators (U+2029). The mark "block" on a separator gives the [depth, kind] of the block
// that it begins. Without one, the block is a paragraph at the depth of the previous block. A block is at most one
// level deeper than the previous one. A text that begins with a separator has no block before it.
func Blocks(text string, marks []Range) []Block {
	var all []Block
	current := Block{Marks: []Range{}}
	end := func(to int) {
		for _, m := range marks {
			if m.From, m.To = max(m.From, current.At)-current.At, min(m.To, to)-current.At; m.Name != "block" && m.From < m.To {
				current.Marks = append(current.Marks, m)
			}
		}
		slices.SortFunc(current.Marks, func(a, b Range) int {
			return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To), cmp.Compare(a.Name, b.Name))
		})
		if current.At > 0 || to > 0 || text == "" {
			all = append(all, current)
		}
	}
	chars := []rune(text)
	for i, c := range chars {
		if c != '\u2029' {
			current.Text += string(c)
			continue
		}
		end(i)
		current = Block{At: i + 1, Marks: []Range{}}
		deepest := uint64(0)
		if len(all) > 0 {
			current.Depth = all[len(all)-1].Depth
			deepest = current.Depth + 1
		}
		for _, m := range marks {
			var is struct {
				_     struct{} `cbor:",toarray"`
				Depth uint64
				Kind  string
			}
			if m.Name == "block" && m.From <= i && i < m.To && cbor.Unmarshal(m.Value, &is) == nil {
				current.Depth, current.Kind = min(is.Depth, deepest), is.Kind
			}
		}
	}
	end(len(chars))
	return all
}
