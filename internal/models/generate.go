package models

import (
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// generator is distilgpt2 with greedy decoding.
type generator struct {
	tokenizer *byteBPE
	run       Session
}

func newGenerator(files map[string][]byte, newSession Runtime) (_ *generator, err error) {
	g := &generator{}
	if g.tokenizer, err = newByteBPE(files["vocab.json"], files["merges.txt"]); err != nil {
		return nil, err
	}
	graph, err := gpt2Graph(files["model.safetensors"])
	if err != nil {
		return nil, err
	}
	g.run, err = newSession(graph.file(), graph.inputs, graph.outputs)
	return g, err
}

func (g *generator) do(input []byte) ([]byte, error) {
	n, prompt, err := gpu.DecodePrompt(input)
	if err != nil {
		return nil, err
	}
	tokens, err := g.complete(g.tokenizer.encode(prompt), n)
	return []byte(g.tokenizer.decode(tokens)), err
}

// complete returns the likeliest next token up to n times, and stops before the token that ends a text. It drops the start
// of a prompt that leaves no room for n tokens in the model's context.
func (g *generator) complete(prompt []int64, n int) (generated []int64, _ error) {
	next, cache := prompt[max(len(prompt)+n-gpt2Context, 0):], emptyCache()
	for range n {
		logits, err := g.step(next, cache)
		if err != nil {
			return nil, err
		}
		best := int64(slices.Index(logits, slices.Max(logits)))
		if best == gpt2EndOfText || best < 0 { // no index if a logit is NaN
			break
		}
		generated, next = append(generated, best), []int64{best}
	}
	return generated, nil
}

// emptyCache returns each layer's keys and values before the first token.
func emptyCache() []Tensor {
	return slices.Repeat([]Tensor{{Shape: []int64{gpt2Heads, 0, gpt2HeadSize}}}, 2*gpt2Layers)
}

// step adds tokens to the key-value cache, and returns the logits of the token after them.
func (g *generator) step(tokens []int64, cache []Tensor) ([]float32, error) {
	past, n := cache[0].Shape[1], int64(len(tokens))
	positions, mask := make([]int64, n), make([]float32, n*(past+n))
	for i := range n {
		positions[i] = past + i
		for later := past + i + 1; later < past+n; later++ {
			mask[i*(past+n)+later] = -math.MaxFloat32
		}
	}
	out, err := g.run(append([]Tensor{
		{Shape: []int64{n}, Ints: tokens}, {Shape: []int64{n}, Ints: positions}, {Shape: []int64{n, past + n}, Floats: mask},
	}, cache...)...)
	if err != nil {
		return nil, err
	}
	copy(cache, out[1:])
	return out[0].Floats, nil
}
