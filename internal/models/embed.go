package models

import (
	"encoding/binary"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// embedder is all-MiniLM-L6-v2: a BERT encoder, the mean over the tokens, and scaling to unit length.
type embedder struct {
	tokenizer *wordPiece
	run       Session
}

func newEmbedder(files map[string][]byte, newSession Runtime) (_ *embedder, err error) {
	e := &embedder{}
	if e.tokenizer, err = newWordPiece(files["vocab.txt"]); err != nil {
		return nil, err
	}
	e.run, err = newSession(files["onnx/model.onnx"], []string{"input_ids", "attention_mask", "token_type_ids"}, []string{"last_hidden_state"})
	return e, err
}

// do runs each text alone, without padding, so that its embedding does not depend on the other texts of the job.
func (e *embedder) do(input []byte) (out []byte, _ error) {
	texts, err := gpu.DecodeTexts(input)
	if err != nil {
		return nil, err
	}
	for _, text := range texts {
		tokens := e.tokenizer.encode(string(text), gpu.EmbeddingTokens)
		n := len(tokens)
		row := func(values []int64) Tensor { return Tensor{Shape: []int64{1, int64(n)}, Ints: values} }
		states, err := e.run(row(tokens), row(slices.Repeat([]int64{1}, n)), row(make([]int64, n)))
		if err != nil {
			return nil, err
		}
		out = appendPooled(out, states[0].Floats)
	}
	return out, nil
}

// appendPooled appends the unit vector in the direction of the mean of the tokens' states.
func appendPooled(out []byte, states []float32) []byte {
	var sum [gpu.EmbeddingSize]float64
	for i, v := range states {
		sum[i%len(sum)] += float64(v)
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
