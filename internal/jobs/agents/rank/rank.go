// Package rank orders texts by how well they match a phrase.
package rank

import (
	"cmp"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/fold"
)

// The usual parameters of BM25: how soon repetitions of a word stop counting, and how much a text's length matters.
const saturation, lengthWeight = 1.2, 0.75

// BM25 scores each text for a phrase. A text that has none of its words scores 0.
func BM25(phrase string, texts []string) []float64 {
	documents, total := make([][]string, len(texts)), 0
	for i, text := range texts {
		documents[i] = slices.Collect(fold.Words(text))
		total += len(documents[i])
	}
	scores, n := make([]float64, len(texts)), float64(len(texts))
	for _, term := range slices.Compact(slices.Sorted(fold.Terms(phrase))) {
		counts, containing := make([]float64, len(texts)), 0.0
		for i, document := range documents {
			for _, word := range document {
				if word == term {
					counts[i]++
				}
			}
			containing += min(counts[i], 1)
		}
		rarity := math.Log(1 + (n-containing+0.5)/(containing+0.5))
		for i, count := range counts {
			if count > 0 {
				length := 1 - lengthWeight + lengthWeight*float64(len(documents[i]))*n/float64(total)
				scores[i] += rarity * count * (saturation + 1) / (count + saturation*length)
			}
		}
	}
	return scores
}

// Best returns the indexes of the highest positive scores. Of equal ones, the later comes first.
func Best(scores []float64, limit int) (order []int) {
	for i, score := range slices.Backward(scores) {
		if score > 0 {
			order = append(order, i)
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(scores[b], scores[a]) })
	return order[:min(len(order), limit)]
}
