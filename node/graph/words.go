package graph

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"unicode"

	"github.com/clipperhouse/uax29/v2/words"
	"github.com/fxamacker/cbor/v2"
	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
)

// lexicon is a full-text index: which live elements have a word in a value that is a text. What changed is read again when the next
// query is asked, so that whoever types does not wait for it.
type lexicon struct {
	words map[string]*word
	of    map[uint32][]mention // by element: its words, ascending, once for each property
	backlog
}

type word struct {
	text     string
	elements []uint32 // ascending
}

// mention is how often a word stands in one property of an element.
type mention struct {
	*word
	prop symbol
	n    uint32
}

// IndexWords has the graph keep a full-text index from now on. Answers are the same without, but then every text is read for every
// query that asks for words.
func (g *Graph) IndexWords() {
	g.words = &lexicon{words: map[string]*word{}, of: map[uint32][]mention{}}
	for e := range g.elements() {
		g.words.changed(e)
	}
}

// refresh reads again what changed. Only words that an element gained or lost are touched.
func (l *lexicon) refresh(g *Graph) {
	for _, e := range l.unread {
		l.due.remove(e)
		was, is := l.of[e], l.read(g, e)
		if len(was)+len(is) > 0 {
			l.of[e] = is
		}
		for _, m := range is {
			if at, has := slices.BinarySearch(m.elements, e); !has {
				m.elements = slices.Insert(m.elements, at, e)
			}
		}
		for _, m := range was {
			if len(mentioned(is, m.text)) > 0 {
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
	l.unread = l.unread[:0]
}

// read lists the words of an element.
func (l *lexicon) read(g *Graph, e uint32) (all []mention) {
	if !g.live(e) {
		return nil
	}
	for _, p := range g.props(e) {
		for w := range p.words() {
			x := l.words[w]
			if x == nil {
				x = &word{text: strings.Clone(w)} // not the whole text that it stands in
				l.words[x.text] = x
			}
			all = append(all, mention{x, p.name, 1})
		}
	}
	slices.SortFunc(all, func(a, b mention) int { return cmp.Or(cmp.Compare(a.text, b.text), cmp.Compare(a.prop, b.prop)) })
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

// mentioned are the mentions of a word.
func mentioned(all []mention, w string) []mention {
	from, _ := slices.BinarySearchFunc(all, w, func(m mention, w string) int { return cmp.Compare(m.text, w) })
	to := from
	for to < len(all) && all[to].text == w {
		to++
	}
	return all[from:to]
}

// having gives the elements that have the rarest of some words.
func (l *lexicon) having(words []string) (rarest []uint32) {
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

// mentions counts how often an element has the words that a condition asks for; 0 unless it has all of them.
func (g *Graph) mentions(e uint32, c *condition) (sum int) {
	times := make([]int, len(c.words))
	if g.words != nil {
		for i, w := range c.words {
			for _, m := range mentioned(g.words.of[e], w) {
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
			for w := range p.words() {
				if i, asked := slices.BinarySearch(c.words, w); asked {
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

// words are those of a property's values that are texts.
func (p *property) words() iter.Seq[string] {
	return func(yield func(string) bool) {
		for _, raw := range p.values() {
			var text string
			if raw[0]>>5 != crdt.MajorText || cbor.Unmarshal(raw, &text) != nil {
				continue
			}
			for w := range wordsOf(text) {
				if !yield(w) {
					return
				}
			}
		}
	}
}

// wordsOf are the words of a text as queries compare them: of what Unicode sets apart (UAX #29) whatever has a letter or a digit, and
// alike whether written large or small, composed or not (Unicode, D146: caseless by compatibility).
func wordsOf(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for part := words.FromString(folded(text)); part.Next(); {
			w := part.Value()
			if strings.ContainsFunc(w, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }) && !yield(w) {
				return
			}
		}
	}
}

func folded(text string) string {
	if !strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII }) {
		return strings.ToLower(text)
	}
	return norm.NFKC.String(strings.ToLower(cases.Fold().String(norm.NFKC.String(text)))) // Fold swaps the cases of Cherokee
}
