package graphtask

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// index is an inverted index from words to elements. A state has exactly one encoding of it.
type index struct {
	Elements [][]byte   `cbor:"elements"`         // the live elements that have a word, in creation order
	Words    []postings `cbor:"words"`            // ascending bytewise
	Folded   bool       `cbor:"folded,omitempty"` // the words are those of graph.Words, and else of graph.CaselessWords
}

// postings lists the elements that have one word.
type postings struct {
	_      struct{} `cbor:",toarray"`
	Word   string
	Gaps   []uint32 // for each element, its position in index.Elements minus that of the one before, or of -1
	Counts []uint32 // how often the word occurs in each
}

// minPostingsBytes is the size of the smallest encoded postings.
const minPostingsBytes = 7

// buildIndex indexes one property, or all, of the elements of one type, or of all.
func (w *Worker) buildIndex(g *graph.Graph, elementType, prop string) (map[string]any, error) {
	elements := g.ByType(elementType)
	if elementType == "" {
		everything, err := graph.ParseQuery("*")
		if err != nil {
			return nil, err
		}
		elements = g.Ask(everything).Elements
	}
	type builder struct {
		postings
		last int // the number of elements in the index when the word was last seen
	}
	x, byWord, work := index{Elements: [][]byte{}, Words: []postings{}, Folded: g.Folds()}, map[string]*builder{}, int64(len(elements))
	defer func() { w.cfg.Charge(costWork * time.Duration(work)) }()
	for i := range elements {
		listed := false
		for word := range g.WordsOf(elements[i], prop) {
			if work++; work > w.limits.work {
				return nil, w.tooMuchWork(Index)
			}
			if !listed {
				x.Elements, listed = append(x.Elements, elements[i][:]), true
			}
			b := byWord[word]
			if b == nil {
				b = &builder{postings: postings{Word: word}}
				byWord[word] = b
			}
			if n := len(x.Elements); b.last < n {
				b.Gaps, b.Counts, b.last = append(b.Gaps, uint32(n-b.last)), append(b.Counts, 0), n
			}
			b.Counts[len(b.Counts)-1]++
		}
	}
	for _, word := range slices.Sorted(maps.Keys(byWord)) {
		x.Words = append(x.Words, byWord[word].postings)
	}
	return map[string]any{"index": &x}, nil
}

// loadIndex decodes and validates the output of a graph.index job.
func loadIndex(output []byte) (*index, error) {
	if len(output) > maxOutput {
		return nil, fmt.Errorf("it has %d bytes; the limit is %d", len(output), maxOutput)
	}
	mode, err := cbor.DecOptions{
		MaxArrayElements: maxOutput / minPostingsBytes, MaxNestedLevels: 64,
		DupMapKey: cbor.DupMapKeyEnforcedAPF, IndefLength: cbor.IndefLengthForbidden,
	}.DecMode()
	if err != nil {
		panic(err)
	}
	var decoded struct {
		Index *index `cbor:"index"`
	}
	if err := mode.Unmarshal(output, &decoded); err != nil {
		return nil, err
	}
	x := decoded.Index
	if x == nil {
		return nil, errors.New("it has no field index")
	}
	if slices.ContainsFunc(x.Elements, func(id []byte) bool { return len(id) != len(op.Element{}) }) {
		return nil, errors.New("an element's id has the wrong size")
	}
	for i := range x.Words {
		if p := &x.Words[i]; i > 0 && x.Words[i-1].Word >= p.Word || !p.valid(len(x.Elements)) {
			return nil, fmt.Errorf("words[%d] is out of order, or has invalid postings", i)
		}
	}
	return x, nil
}

// valid reports whether the postings name distinct elements of an index that has so many, each with a count.
func (p *postings) valid(elements int) bool {
	var sum int64
	for _, gap := range p.Gaps {
		sum += int64(gap)
	}
	return sum <= int64(elements) && len(p.Gaps) == len(p.Counts) && !slices.Contains(p.Gaps, 0) && !slices.Contains(p.Counts, 0)
}

// search returns the elements that have all words of a text, in the order of a query with @: by descending frequency
// of the words, and then by creation.
func (x *index) search(text string) [][]byte {
	type hit struct {
		at, words int
		frequency int64
	}
	sought := graph.CaselessWords(text)
	if x.Folded {
		sought = graph.Words(text)
	}
	hits, words := make([]hit, len(x.Elements)), slices.Compact(slices.Sorted(sought))
	for _, word := range words {
		i, found := slices.BinarySearchFunc(x.Words, word, func(p postings, word string) int { return strings.Compare(p.Word, word) })
		if !found {
			return [][]byte{}
		}
		at := -1
		for k, gap := range x.Words[i].Gaps {
			at += int(gap)
			hits[at] = hit{at, hits[at].words + 1, hits[at].frequency + int64(x.Words[i].Counts[k])}
		}
	}
	hits = slices.DeleteFunc(hits, func(h hit) bool { return h.words == 0 || h.words < len(words) })
	slices.SortStableFunc(hits, func(a, b hit) int { return cmp.Compare(b.frequency, a.frequency) })
	ids := make([][]byte, len(hits))
	for i, h := range hits {
		ids[i] = x.Elements[h.at]
	}
	return ids
}
