package models

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// tokenizer splits a text into at most limit tokens, which include those that mark its start and its end.
type tokenizer interface {
	encode(text string, limit int) []int64
}

// embedder is an encoder such as BERT, pooling over the tokens, and scaling to unit length.
type embedder struct {
	tokenizer tokenizer
	tokens    int                                    // the most that it reads of a text
	encode    func(tokens []int64) ([]Tensor, error) // the first output has the state of each token
	firstOnly bool                                   // it takes the first token's state instead of the mean

	goroutines int // on which it runs a job's texts; 0 means the caller's alone
}

// newEmbedder opens all-MiniLM-L6-v2.
func newEmbedder(files map[string][]byte, runtime Runtime) (*embedder, error) {
	tokenizer, err := newWordPiece(files["vocab.txt"])
	if err != nil {
		return nil, err
	}
	encode, err := openEncoder(files[onnxFile], runtime)
	return &embedder{tokenizer: tokenizer, tokens: gpu.EmbeddingTokens, encode: encode}, err
}

// do runs each text alone, without padding, so that its embedding does not depend on the other texts of the job.
func (e *embedder) do(input []byte) ([]byte, error) {
	texts, err := gpu.DecodeTexts(input)
	if err != nil {
		return nil, err
	}
	vectors, errs := make([][]byte, len(texts)), make([]error, len(texts))
	forEach(len(texts), e.goroutines, func(i int) { vectors[i], errs[i] = e.embed(string(texts[i])) })
	if err := cmp.Or(errs...); err != nil {
		return nil, err
	}
	return slices.Concat(vectors...), nil
}

func (e *embedder) embed(text string) ([]byte, error) {
	tokens := e.tokenizer.encode(text, e.tokens)
	outputs, err := e.encode(tokens)
	if err != nil {
		return nil, err
	}
	states, shape := outputs[0].Floats, outputs[0].Shape
	if len(shape) < 2 || len(states) == 0 || len(states) != len(tokens)*int(shape[len(shape)-1]) {
		return nil, fmt.Errorf("the output for %d tokens has the shape %v, and so is not a state for each token", len(tokens), shape)
	}
	width := len(states) / len(tokens)
	if e.firstOnly {
		states = states[:width]
	}
	return appendPooled(nil, states, width), nil
}

// forEach calls do for each index below n, on up to that many goroutines, of which one is the caller's.
func forEach(n, goroutines int, do func(i int)) {
	var taken atomic.Int64
	work := func() {
		for i := int(taken.Add(1)); i <= n; i = int(taken.Add(1)) {
			do(i - 1)
		}
	}
	var others sync.WaitGroup
	for range min(goroutines, n) - 1 {
		others.Go(work)
	}
	work()
	others.Wait()
}

// appendPooled appends the unit vector in the direction of the mean of the tokens' states.
func appendPooled(out []byte, states []float32, width int) []byte {
	sum := make([]float64, width)
	for state := range slices.Chunk(states, width) {
		for i, v := range state {
			sum[i] += float64(v)
		}
	}
	squares := 0.0
	for _, v := range sum {
		squares += v * v
	}
	length := max(math.Sqrt(squares), 1e-12)
	for _, v := range sum {
		out = binary.LittleEndian.AppendUint32(out, math.Float32bits(float32(v/length)))
	}
	return out
}
