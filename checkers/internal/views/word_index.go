package views

import (
	"cmp"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// WordIndex is the result of a graph.index task.
type WordIndex struct {
	Elements [][]byte   `cbor:"elements"` // those with a word, in order of creation
	Words    []Postings `cbor:"words"`    // ascending
	Folded   bool       `cbor:"folded,omitempty"`
}

// Postings says where one word occurs.
type Postings struct {
	_      struct{} `cbor:",toarray"`
	Word   string
	Gaps   []uint32 // between successive positions in Elements, which count from 1
	Counts []uint32
}

// WordIndex indexes a property of the elements of a type. An empty name stands for all.
func (g *Graph) WordIndex(kind, prop string) *WordIndex {
	x := &WordIndex{Elements: [][]byte{}, Words: []Postings{}, Folded: g.folds}
	counts := map[string]map[uint32]uint32{} // by word, then by position
	for _, el := range g.Elements() {
		if kind != "" && kind != el.Kind {
			continue
		}
		words := el.words(prop, g.folds)
		if len(words) > 0 {
			x.Elements = append(x.Elements, el.id[:])
		}
		for _, w := range words {
			if counts[w] == nil {
				counts[w] = map[uint32]uint32{}
			}
			counts[w][uint32(len(x.Elements))]++
		}
	}
	for _, w := range slices.Sorted(maps.Keys(counts)) {
		p, before := Postings{Word: w}, uint32(0)
		for _, at := range slices.Sorted(maps.Keys(counts[w])) {
			p.Gaps, p.Counts, before = append(p.Gaps, at-before), append(p.Counts, counts[w][at]), at
		}
		x.Words = append(x.Words, p)
	}
	return x
}

// DecodeWordIndex returns the index in a task's output, or nil if there is no well-formed one.
func DecodeWordIndex(mode cbor.DecMode, output []byte) *WordIndex {
	var decoded struct {
		Index *WordIndex `cbor:"index"`
	}
	if mode.Unmarshal(output, &decoded) != nil || decoded.Index == nil {
		return nil
	}
	x := decoded.Index
	for _, id := range x.Elements {
		if len(id) != len(decode.ElementID{}) {
			return nil
		}
	}
	for i, p := range x.Words {
		if i > 0 && p.Word <= x.Words[i-1].Word || len(p.Gaps) != len(p.Counts) {
			return nil
		}
		left := int64(len(x.Elements))
		for k, gap := range p.Gaps {
			if left -= int64(gap); left < 0 || gap == 0 || p.Counts[k] == 0 {
				return nil
			}
		}
	}
	return x
}

// Search returns the elements that have all words of a text, those with the most occurrences first.
func (x *WordIndex) Search(text string) [][]byte {
	asked := slices.Compact(slices.Sorted(slices.Values(Words(text, x.Folded))))
	matched, occurrences := make([]int, len(x.Elements)), make([]int64, len(x.Elements))
	for _, p := range x.Words {
		if !slices.Contains(asked, p.Word) {
			continue
		}
		at := uint32(0)
		for k, gap := range p.Gaps {
			at += gap
			matched[at-1]++
			occurrences[at-1] += int64(p.Counts[k])
		}
	}
	var found []int
	for i, n := range matched {
		if n == len(asked) {
			found = append(found, i)
		}
	}
	slices.SortStableFunc(found, func(a, b int) int { return cmp.Compare(occurrences[b], occurrences[a]) })
	ids := [][]byte{}
	for _, i := range found {
		ids = append(ids, x.Elements[i])
	}
	return ids
}
