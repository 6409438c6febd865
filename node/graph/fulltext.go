package graph

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// textIndex is an inverted index from words to the live elements that have them in a string value. Changed elements are
// reindexed at the next query, so that typing does not wait for it.
type textIndex struct {
	words     map[string]*word
	byElement map[uint32][]termCount // each element's words, ascending, once per property
	dirtyList
}

type word struct {
	text     string
	elements []uint32 // ascending
}

// termCount is the number of occurrences of a word in one property of an element.
type termCount struct {
	*word
	prop symbol
	n    uint32
}

// IndexWords enables the full-text index. Query results are the same without it, but every word query then reads every
// text.
func (g *Graph) IndexWords() {
	g.fullText = &textIndex{words: map[string]*word{}, byElement: map[uint32][]termCount{}}
	for e := range g.elements() {
		g.fullText.changed(e)
	}
}

// refresh reindexes the changed elements. Only the words that an element gained or lost are updated.
func (l *textIndex) refresh(g *Graph) {
	for _, e := range l.dirty {
		l.dirtySet.remove(e)
		before, after := l.byElement[e], l.read(g, e)
		if len(before)+len(after) > 0 {
			l.byElement[e] = after
		}
		for _, m := range after {
			if at, has := slices.BinarySearch(m.elements, e); !has {
				m.elements = slices.Insert(m.elements, at, e)
			}
		}
		for _, m := range before {
			if len(countsOf(after, m.text)) > 0 {
				continue
			}
			if at, has := slices.BinarySearch(m.elements, e); has {
				m.elements = slices.Delete(m.elements, at, at+1)
			}
			if len(m.elements) == 0 {
				delete(l.words, m.text)
			}
		}
	}
	l.dirty = l.dirty[:0]
}

// read returns the word counts of an element.
func (l *textIndex) read(g *Graph, e uint32) (all []termCount) {
	if !g.live(e) {
		return nil
	}
	for _, p := range g.props(e) {
		for w := range p.words(g) {
			x := l.words[w]
			if x == nil {
				x = &word{text: strings.Clone(w)} // do not retain the whole text
				l.words[x.text] = x
			}
			all = append(all, termCount{x, p.name, 1})
		}
	}
	slices.SortFunc(all, func(a, b termCount) int { return cmp.Or(cmp.Compare(a.text, b.text), cmp.Compare(a.prop, b.prop)) })
	n := 0
	for _, m := range all {
		if n > 0 && all[n-1].word == m.word && all[n-1].prop == m.prop {
			all[n-1].n++
			continue
		}
		all[n] = m
		n++
	}
	return slices.Clone(all[:n])
}

// countsOf returns the entries for one word from a sorted list.
func countsOf(all []termCount, w string) []termCount {
	from, _ := slices.BinarySearchFunc(all, w, func(m termCount, w string) int { return cmp.Compare(m.text, w) })
	to := from
	for to < len(all) && all[to].text == w {
		to++
	}
	return all[from:to]
}

// rarestPostings returns the elements that contain the rarest of the words.
func (l *textIndex) rarestPostings(words []string) (rarest []uint32) {
	for i, w := range words {
		x := l.words[w]
		if x == nil {
			return nil
		}
		if i == 0 || len(x.elements) < len(rarest) {
			rarest = x.elements
		}
	}
	return rarest
}

// termFrequency returns how often the words of a condition occur in an element, or 0 unless all of them occur.
func (g *Graph) termFrequency(e uint32, c *condition) (sum int) {
	sought := g.soughtWords(c)
	times := make([]int, len(sought))
	if g.fullText != nil {
		for i, w := range sought {
			for _, m := range countsOf(g.fullText.byElement[e], w) {
				if c.prop == "" || g.names[m.prop] == c.prop {
					times[i] += int(m.n)
				}
			}
		}
	} else {
		for _, p := range g.props(e) {
			if c.prop != "" && g.names[p.name] != c.prop {
				continue
			}
			for w := range p.words(g) {
				g.spend(1)
				if i, asked := slices.BinarySearch(sought, w); asked {
					times[i]++
				}
			}
		}
	}
	for _, n := range times {
		if n == 0 {
			return 0
		}
		sum += n
	}
	return sum
}

// WordsOf iterates over the words in the string values of a live element's property, or of all its properties if prop
// is empty. These are the words that a condition with @ finds.
func (g *Graph) WordsOf(id op.Element, prop string) iter.Seq[string] {
	return func(yield func(string) bool) {
		e, ok := g.find(&id)
		if !ok || !g.live(e) {
			return
		}
		for _, p := range g.props(e) {
			if prop != "" && g.names[p.name] != prop {
				continue
			}
			for w := range p.words(g) {
				if !yield(w) {
					return
				}
			}
		}
	}
}

// words iterates over the words of a property's string values.
func (p *property) words(g *Graph) iter.Seq[string] {
	return func(yield func(string) bool) {
		for _, raw := range p.values() {
			var text string
			if raw[0]>>5 != crdt.MajorText || cbor.Unmarshal(raw, &text) != nil {
				continue
			}
			for w := range g.wordsIn(text) {
				if !yield(w) {
					return
				}
			}
		}
	}
}
