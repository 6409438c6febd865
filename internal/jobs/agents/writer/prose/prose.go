// Package prose has the text statistics of the agent writer.
package prose

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
)

// maxContext is the most words that a prediction depends on.
const maxContext = 3

// Complete continues a text by at most some words, with an n-gram model of other texts. Each word is the one that most
// often follows the longest context that occurs, the earliest among equals. It stops at the end of a sentence, at a word
// that nothing follows, and before it would repeat itself.
func Complete(corpus []string, text string, most int) string {
	type candidate struct {
		word  string
		count int
	}
	followers := map[string][]candidate{}
	for _, known := range corpus {
		words := strings.Fields(known)
		for i, word := range words {
			for n := 1; n <= min(i, maxContext); n++ {
				key := context(words[:i], n)
				k := slices.IndexFunc(followers[key], func(c candidate) bool { return c.word == word })
				if k < 0 {
					k, followers[key] = len(followers[key]), append(followers[key], candidate{word: word})
				}
				followers[key][k].count++
			}
		}
	}
	words := strings.Fields(text)
	given, used := len(words), map[string]bool{}
	for len(words) < given+most {
		n := min(len(words), maxContext)
		for n > 0 && followers[context(words, n)] == nil {
			n--
		}
		key := context(words, n)
		if n == 0 || used[key] {
			break
		}
		next := slices.MaxFunc(followers[key], func(a, b candidate) int { return cmp.Compare(a.count, b.count) }).word
		if used[key], words = true, append(words, next); strings.ContainsAny(next[len(next)-1:], ".!?") {
			break
		}
	}
	return strings.Join(words[given:], " ")
}

func context(words []string, n int) string {
	return strings.ToLower(strings.Join(words[len(words)-n:], " "))
}

// Keywords returns for each section the words of at least four letters that distinguish it best: by their count in it,
// divided by the square of the number of sections that have them.
func Keywords(sections []string, most int) [][]string {
	counts, spread, all := make([]map[string]int, len(sections)), map[string]int{}, make([][]string, len(sections))
	for i, text := range sections {
		counts[i] = map[string]int{}
		for _, word := range strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) }) {
			if letters := len([]rune(word)); letters < 4 || letters > 24 {
				continue
			}
			if counts[i][word]++; counts[i][word] == 1 {
				spread[word]++
				all[i] = append(all[i], word)
			}
		}
	}
	for i, words := range all {
		slices.SortStableFunc(words, func(a, b string) int {
			return cmp.Compare(counts[i][b]*spread[a]*spread[a], counts[i][a]*spread[b]*spread[b])
		})
		all[i] = words[:min(len(words), most)]
	}
	return all
}
