package models

import (
	"math"
	"slices"
)

// headSize is that of the attention heads of every decoder here.
const headSize = 64

// decoder is a causal transformer with a key-value cache. One run takes n new tokens after p earlier ones:
//   - inputs: tokens [n], positions [n], a mask [n, p+n] that is added to the attention scores, the context if the model
//     has one, and each layer's keys and values [heads, p, head size];
//   - outputs: the logits after the last token [1, vocabulary], and each layer's keys and values [heads, p+n, head size].
type decoder struct {
	run    Session
	cached int // tensors of keys and values
	heads  int64
}

// sequence is a text that a decoder has read so far.
type sequence struct {
	run            Session
	context, cache []Tensor
}

func (d *decoder) start(context ...Tensor) *sequence {
	empty := Tensor{Shape: []int64{d.heads, 0, headSize}}
	return &sequence{run: d.run, context: context, cache: slices.Repeat([]Tensor{empty}, d.cached)}
}

// step adds tokens, and returns the logits of the token after them.
func (s *sequence) step(tokens []int64) ([]float32, error) {
	past, n := s.cache[0].Shape[1], int64(len(tokens))
	positions, mask := make([]int64, n), make([]float32, n*(past+n))
	for i := range n {
		positions[i] = past + i
		for later := past + i + 1; later < past+n; later++ {
			mask[i*(past+n)+later] = -math.MaxFloat32
		}
	}
	inputs := []Tensor{
		{Shape: []int64{n}, Ints: tokens}, {Shape: []int64{n}, Ints: positions}, {Shape: []int64{n, past + n}, Floats: mask},
	}
	out, err := s.run(slices.Concat(inputs, s.context, s.cache)...)
	if err != nil {
		return nil, err
	}
	copy(s.cache, out[1:])
	return out[0].Floats, nil
}

// generate adds a prompt, and then up to n times the token that choose picks from the logits. It stops before the token end.
func (s *sequence) generate(prompt []int64, n int, end int64, choose func(logits []float32) int64) (generated []int64, _ error) {
	next := prompt
	for range n {
		logits, err := s.step(next)
		if err != nil {
			return nil, err
		}
		best := choose(logits)
		if best == end || best < 0 {
			break
		}
		generated = append(generated, best)
		next = []int64{best}
	}
	return generated, nil
}

// likeliest returns the index of the greatest logit, or -1 if one is NaN.
func likeliest(logits []float32) int64 { return int64(slices.Index(logits, slices.Max(logits))) }
