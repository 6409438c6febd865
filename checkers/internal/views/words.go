package views

import (
	"slices"
	"strings"
	"unicode"

	uax29 "github.com/clipperhouse/uax29/v2/words"
	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"

	"github.com/lifegraph-os/lgos-sim/internal/fold"
)

// Folds reports whether the graph is that of a release which compares texts by package fold. That package defines when two texts
// are the same, as Unicode does for earlier schemas, so the checkers share it with the node. Its own tests state what users expect.
func (g *Graph) Folds() bool { return g.folds }

// Words returns the words of a text. Unless it folds, they are its case-folded UAX #29 segments that contain a letter or a number.
func Words(text string, folds bool) (all []string) {
	if folds {
		return slices.Collect(fold.Words(text))
	}
	caseless := norm.NFKC.String(strings.ToLower(cases.Fold().String(norm.NFKC.String(text))))
	for parts := uax29.FromString(caseless); parts.Next(); {
		if w := parts.Value(); strings.IndexFunc(w, unicode.IsLetter) >= 0 || strings.IndexFunc(w, unicode.IsNumber) >= 0 {
			all = append(all, w)
		}
	}
	return all
}

// hasSubstring decides a condition with ~.
func hasSubstring(text, part string, folds bool) bool {
	if folds {
		return strings.Contains(fold.Text(text), fold.Text(part))
	}
	return strings.Contains(strings.ToLower(text), strings.ToLower(part))
}

// EmojiKey returns what the spellings of an emoji that count as one reaction have in common.
func EmojiKey(emoji string, folds bool) string {
	if folds {
		return fold.Emoji(emoji)
	}
	return emoji
}
