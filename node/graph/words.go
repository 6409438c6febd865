package graph

import (
	"iter"
	"strings"
	"unicode"

	"github.com/clipperhouse/uax29/v2/words"
	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"

	"github.com/lifegraph-os/lgos-sim/internal/fold"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
)

// Folds reports whether the graph's views and queries compare texts by package fold. Those of earlier releases only ignore
// letter case, and workers of any release must give a requester the result that its own node would.
func (g *Graph) Folds() bool { return g.schema == 0 || feature.Folding.InSchema(g.schema) }

// Words iterates over the words of a text as queries compare them, without letter case and accents.
func Words(text string) iter.Seq[string] { return fold.Words(text) }

// CaselessWords is Words as node releases 1 to 5 have it. A word is a UAX #29 segment with a letter or a digit. Case and
// composition are normalized (Unicode D146, compatibility caseless match).
func CaselessWords(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for part := words.FromString(foldCase(text)); part.Next(); {
			w := part.Value()
			if strings.ContainsFunc(w, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }) && !yield(w) {
				return
			}
		}
	}
}

func foldCase(text string) string {
	if !strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII }) {
		return strings.ToLower(text)
	}
	return norm.NFKC.String(strings.ToLower(cases.Fold().String(norm.NFKC.String(text)))) // Fold swaps the cases of Cherokee
}

// wordsIn iterates over the words of a text, as the graph's schema has them.
func (g *Graph) wordsIn(text string) iter.Seq[string] {
	if g.Folds() {
		return Words(text)
	}
	return CaselessWords(text)
}

// soughtWords returns the distinct words of a condition with @, ascending.
func (g *Graph) soughtWords(c *condition) []string {
	if g.Folds() {
		return c.words
	}
	return c.caselessWords
}

// hasSubstring decides a condition with ~.
func (g *Graph) hasSubstring(text string, c *condition) bool {
	if g.Folds() {
		return strings.Contains(fold.Text(text), c.folded)
	}
	return strings.Contains(strings.ToLower(text), strings.ToLower(c.value.(string)))
}
