// Package keyinfo picks keywords and key sentences from texts by the frequency of their words.
package keyinfo

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

// Limits, of which the first bounds the fuel that a document takes.
const (
	maxSentences = 2000
	maxQuote     = 200 // bytes
	maxWord      = 32
)

const stopWords = " about all also and any are but can could did does for from had has have her his how its not our out " +
	"should that the their them then there they this was were what when where which who why will with would you your "

// words returns the distinct words of a text that carry meaning, in lower case and sorted.
func words(text string) []string {
	all := strings.FieldsFunc(strings.ToLower(text), func(c rune) bool { return c < utf8.RuneSelf && (c < 'a' || c > 'z') })
	all = slices.DeleteFunc(all, func(w string) bool { return len(w) < 3 || len(w) > maxWord || strings.Contains(stopWords, " "+w+" ") })
	slices.Sort(all)
	return slices.Compact(all)
}

// Keywords returns the n words that occur in the most texts, and in at least two.
func Keywords(texts []string, n int) (top []string) {
	count := map[string]int{}
	for _, text := range texts {
		for _, w := range words(text) {
			if count[w]++; count[w] == 2 {
				top = append(top, w)
			}
		}
	}
	slices.SortStableFunc(top, func(a, b string) int { return count[b] - count[a] })
	return top[:min(n, len(top))]
}

// Sentences returns up to n sentences, in reading order, whose words recur most in the others. The words of a chosen sentence
// stop counting, so that the next says something else.
func Sentences(paragraphs []string, n int) (key []string) {
	var all []string
	for _, p := range paragraphs {
		all = append(all, strings.Split(strings.NewReplacer(". ", ".\n", "! ", "!\n", "? ", "?\n").Replace(p), "\n")...)
		if len(all) >= maxSentences {
			all = all[:maxSentences]
			break
		}
	}
	count, wordsOf := map[string]int{}, make([][]string, len(all))
	for i := range all {
		wordsOf[i] = words(all[i])
		for _, w := range wordsOf[i] {
			count[w]++
		}
	}
	var chosen []int
	for range n {
		best, highest := -1, 0
		for i := range all {
			sum := 0
			for _, w := range wordsOf[i] {
				sum += count[w]
			}
			if score := 100 * sum / (len(wordsOf[i]) + 4); score > highest { // the constant holds back very short sentences
				best, highest = i, score
			}
		}
		if best < 0 {
			break
		}
		chosen = append(chosen, best)
		for _, w := range wordsOf[best] {
			count[w] = 0
		}
	}
	slices.Sort(chosen)
	for _, i := range chosen {
		key = append(key, Shorten(strings.TrimSpace(all[i]), maxQuote))
	}
	return key
}

// Paragraphs returns the texts of the paragraphs in a ProseMirror node.
func Paragraphs(node guest.Map) (all []string) {
	var text strings.Builder
	for _, child := range node.Maps("content") {
		if node.Text("type") != "paragraph" {
			all = append(all, Paragraphs(child)...)
		} else if text.WriteString(child.Text("text")); child.Text("type") == "hardBreak" {
			text.WriteByte('\n')
		}
	}
	if text.Len() > 0 {
		all = append(all, text.String())
	}
	return all
}

// Shorten cuts a text to about limit bytes, between two characters.
func Shorten(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit], "") + "…"
}
