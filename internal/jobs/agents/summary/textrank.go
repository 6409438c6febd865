//go:build wasip1

package main

import (
	"math"
	"slices"
	"strings"
	"unicode/utf8"
)

// Parameters of TextRank (Mihalcea and Tarau, 2004), which is PageRank on a graph of sentences.
const (
	damping    = 0.85
	iterations = 20
)

// central returns the indices of the n sentences with the highest TextRank, in the order of the thread. It passes over
// a sentence that mostly repeats a better one.
func central(all []sentence, n int) (chosen []int) {
	rank, taken := textRank(all), make([]bool, len(all))
	for range all {
		best := -1
		for i := range all {
			if !taken[i] && (best < 0 || rank[i] > rank[best]) {
				best = i
			}
		}
		taken[best] = true
		repeats := func(i int) bool { return 3*shared(all[i].words, all[best].words) >= 2*len(all[best].words) }
		if !slices.ContainsFunc(chosen, repeats) {
			if chosen = append(chosen, best); len(chosen) == n {
				break
			}
		}
	}
	slices.Sort(chosen)
	return chosen
}

// textRank returns the score of each sentence. An edge weighs the words that two sentences share, divided by the
// logarithms of their lengths, so that long sentences have no advantage.
func textRank(all []sentence) []float64 {
	type edge struct {
		a, b   int
		weight float64
	}
	var edges []edge
	size, total, rank := make([]float64, len(all)), make([]float64, len(all)), make([]float64, len(all))
	for a := range all {
		size[a], rank[a] = math.Log(float64(1+len(all[a].words))), 1
		for b := range a {
			if n := shared(all[a].words, all[b].words); n > 0 {
				w := float64(n) / (size[a] + size[b])
				edges, total[a], total[b] = append(edges, edge{a, b, w}), total[a]+w, total[b]+w
			}
		}
	}
	next := make([]float64, len(all))
	for range iterations {
		for i := range next {
			next[i] = 1 - damping
		}
		for _, e := range edges {
			next[e.a] += damping * rank[e.b] * e.weight / total[e.b]
			next[e.b] += damping * rank[e.a] * e.weight / total[e.a]
		}
		rank, next = next, rank
	}
	return rank
}

// shared counts the words that two sorted lists have in common.
func shared(a, b []string) (n int) {
	for len(a) > 0 && len(b) > 0 {
		switch c := strings.Compare(a[0], b[0]); {
		case c < 0:
			a = a[1:]
		case c > 0:
			b = b[1:]
		default:
			a, b, n = a[1:], b[1:], n+1
		}
	}
	return n
}

// splitSentences splits a text at line ends, and after punctuation that ends a sentence.
func splitSentences(text string) (sentences []string) {
	start := 0
	for i, c := range text {
		end := i + utf8.RuneLen(c)
		if end >= len(text) || strings.ContainsRune("\n。！？", c) || strings.ContainsRune(".!?", c) && text[end] == ' ' {
			if s := strings.TrimSpace(text[start:min(end, len(text))]); s != "" {
				sentences = append(sentences, s)
			}
			start = min(end, len(text))
		}
	}
	return sentences
}

const stopWords = " about all also and any are but can could did does for from had has have her him his how its just not our out " +
	"please she should that the their them then there they this was were what when where which who why will with would you your "

// contentWords returns the distinct words of a sentence, in lower case and without a plural s. It leaves out short
// words and common English ones.
func contentWords(text string) (words []string) {
	separates := func(c rune) bool { return c < utf8.RuneSelf && (c < 'a' || c > 'z') && (c < '0' || c > '9') }
	for _, w := range strings.FieldsFunc(strings.ToLower(text), separates) {
		if len(w) > 2 && !strings.Contains(stopWords, " "+w+" ") {
			words = append(words, strings.TrimSuffix(w, "s"))
		}
	}
	slices.Sort(words)
	return slices.Compact(words)
}
