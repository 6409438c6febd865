package models

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

// Limits that follow from those of text.embed and cosine.topk.
const (
	MaxTextBytes = 4096
	MaxTexts     = 5000 // their vectors fit in gpu.MaxInput
	MaxHits      = 1024
	textsPerJob  = 256
)

// Embed runs text.embed on an input.
type Embed func(input []byte) ([]byte, error)

// Hit is a text that Search found.
type Hit struct {
	Index int
	Score float32 // the cosine of its embedding and the query's: at most 1, and near 0 for unrelated texts
}

// Vectors returns the embedding of each text.
func Vectors(embed Embed, texts []string) (vectors [][]float32, _ error) {
	for _, text := range texts {
		if len(text) > MaxTextBytes {
			return nil, fmt.Errorf("the text that starts with %.30q has %d bytes; at most %d are allowed", text, len(text), MaxTextBytes)
		}
	}
	for batch := range slices.Chunk(texts, textsPerJob) {
		out, err := embed(gpu.EncodeMessages(batch...))
		if err != nil {
			return nil, err
		}
		vectors = append(vectors, gpu.DecodeEmbeddings(out)...)
	}
	return vectors, nil
}

// Search returns up to k texts that are closest in meaning to a query, best first. Among equals, the earlier text wins.
func Search(embed Embed, query string, texts []string, k int) (hits []Hit, _ error) {
	if len(texts) == 0 || len(texts) > MaxTexts {
		return nil, fmt.Errorf("there are %d texts to search; give 1 to %d", len(texts), MaxTexts)
	}
	if k < 1 || k > MaxHits {
		return nil, fmt.Errorf("the number of hits, %d, is not in 1..%d", k, MaxHits)
	}
	vectors, err := Vectors(embed, append([]string{query}, texts...))
	if err != nil {
		return nil, err
	}
	input, err := gpu.EncodeCosineTopK(min(k, len(texts)), vectors[0], vectors[1:])
	if err != nil {
		return nil, err
	}
	out, err := device.NewCPU().Do(gpu.CosineTopK, input)
	for hit := range slices.Chunk(out, 8) {
		hits = append(hits, Hit{int(binary.LittleEndian.Uint32(hit)), math.Float32frombits(binary.LittleEndian.Uint32(hit[4:]))})
	}
	return hits, err
}

// Destination is a place to which Route can send a text. Several may have the same label.
type Destination struct{ Label, Description string }

// Route returns the label of the description that is closest in meaning to a text, and its score.
func Route(embed Embed, text string, destinations []Destination) (label string, score float32, _ error) {
	if len(destinations) == 0 {
		return "", 0, errors.New("there is no destination to route to")
	}
	descriptions := make([]string, len(destinations))
	for i, d := range destinations {
		descriptions[i] = d.Description
	}
	hits, err := Search(embed, text, descriptions, 1)
	if err != nil {
		return "", 0, err
	}
	return destinations[hits[0].Index].Label, hits[0].Score, nil
}
