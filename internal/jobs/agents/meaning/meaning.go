// Package meaning compares, classifies and clusters the embeddings of texts.
package meaning

import (
	_ "embed"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

// Vector is an embedding of unit length.
type Vector []float32

// Decode parses the output of an embedding model for a number of texts. It returns nil if the size does not fit.
func Decode(output []byte, texts int) (vectors []Vector) {
	if texts == 0 || len(output) == 0 || len(output)%(4*texts) != 0 {
		return nil
	}
	for encoded := range slices.Chunk(output, len(output)/texts) {
		v := make(Vector, len(encoded)/4)
		for i := range v {
			v[i] = math.Float32frombits(guest.Uint32(encoded[4*i:]))
		}
		vectors = append(vectors, v)
	}
	return vectors
}

// Dot returns the cosine of two embeddings.
func Dot(a, b Vector) (sum float64) {
	for i := range min(len(a), len(b)) {
		sum += float64(a[i]) * float64(b[i])
	}
	return sum
}

// Classes lists the classes of chat messages, in the order of chat.classify.
func Classes() []string { return []string{"question", "task", "problem", "thanks", "greeting", "news"} }

// weights has a row of f32 for each class: a linear model over the features of a message. `go test -update` computes it.
//
//go:embed classes.bin
var weights []byte

// wordBuckets is the number of features among which words are hashed.
const wordBuckets = 1024

// features adds a constant, whether the text has a question mark, and its words, with the same weight as the embedding. An
// embedding mostly holds the topic, and loses words such as "please".
func features(v Vector, text string) Vector {
	const scale = 0.5 // comparable with an embedding's length
	mark := float32(0)
	if strings.ContainsAny(text, "?？؟") {
		mark = scale
	}
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) })
	counts := make(Vector, wordBuckets)
	for _, word := range words {
		hash := uint32(2166136261) // FNV-1a
		for _, b := range []byte(word) {
			hash = (hash ^ uint32(b)) * 16777619
		}
		counts[hash%wordBuckets] += float32(1 / math.Sqrt(float64(len(words))))
	}
	return slices.Concat(v, Vector{scale, mark}, counts)
}

// Classify returns the index of each text's class, given its embedding by text.embed.multilingual.
func Classify(vectors []Vector, texts []string) (classes []int) {
	rows := Decode(weights, len(Classes()))
	for i, v := range vectors {
		x, best, bestScore := features(v, texts[i]), 0, math.Inf(-1)
		for class, row := range rows {
			score := Dot(row, x)
			if score > bestScore {
				best, bestScore = class, score
			}
		}
		classes = append(classes, best)
	}
	return classes
}
