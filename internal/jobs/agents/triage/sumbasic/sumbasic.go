// Package sumbasic picks the texts that best cover the frequent words of a conversation, by the SumBasic algorithm.
package sumbasic

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Summarize returns the indexes of at most n texts, ascending, and the most frequent words that occur in several texts.
//
// A word's weight is its share of all words. Each round takes, among the texts with the heaviest word, the one with the
// highest mean weight, and then squares the weights of its words, so that the next round prefers another subject.
func Summarize(texts []string, n, maxTopics int) (picked []int, topics []string) {
	words, count, total := make([][]string, len(texts)), map[string]int{}, 0
	var vocabulary []string
	for i, text := range texts {
		words[i] = contentWords(text)
		for _, w := range words[i] {
			if count[w]++; count[w] == 1 {
				vocabulary = append(vocabulary, w)
			}
			total++
		}
	}
	slices.SortFunc(vocabulary, func(a, b string) int { return cmp.Or(count[b]-count[a], strings.Compare(a, b)) })
	weight := map[string]float64{}
	for _, w := range vocabulary {
		if weight[w] = float64(count[w]) / float64(total); count[w] > 1 && len(topics) < maxTopics {
			topics = append(topics, w)
		}
	}
	for len(picked) < n {
		best := pick(words, weight)
		if best < 0 {
			break
		}
		chosen := words[best]
		for _, w := range chosen {
			weight[w] *= weight[w]
		}
		for i := range words {
			if slices.Equal(words[i], chosen) { // the text itself, and its repetitions
				words[i] = nil
			}
		}
		picked = append(picked, best)
	}
	slices.Sort(picked)
	return picked, topics
}

// pick returns the best text of one round, the latest among equals, or -1 if no text has words.
func pick(words [][]string, weight map[string]float64) int {
	best, bestTop, bestMean := -1, 0.0, 0.0
	for i, text := range words {
		if len(text) == 0 {
			continue
		}
		top, sum := 0.0, 0.0
		for _, w := range text {
			top, sum = max(top, weight[w]), sum+weight[w]
		}
		if mean := sum / float64(len(text)); top > bestTop || top == bestTop && mean >= bestMean {
			best, bestTop, bestMean = i, top, mean
		}
	}
	return best
}

const stopWords = " about all and any are but can could did does for from had has have how its just not our please should thank thanks " +
	"that the their them then there they this today tomorrow was were what when where which who why will with would yesterday you your "

// maxWord is the length in bytes from which a word is taken for a key or an address.
const maxWord = 40

// contentWords returns the distinct words of a text in lower case, sorted, without short, overlong and common English ones.
func contentWords(text string) []string {
	words := strings.FieldsFunc(strings.ToLower(text), func(c rune) bool {
		return c < utf8.RuneSelf && (c < 'a' || c > 'z') && (c < '0' || c > '9')
	})
	slices.Sort(words)
	return slices.DeleteFunc(slices.Compact(words), func(w string) bool {
		return len(w) < 3 || len(w) >= maxWord || strings.Contains(stopWords, " "+w+" ")
	})
}
