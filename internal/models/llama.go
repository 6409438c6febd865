package models

import (
	"fmt"
	"math"
)

// The dimensions of SmolLM2-135M. The model allows 8,192 tokens, but a prompt's attention takes memory by their square.
const (
	llamaLayers   = 30
	llamaHeads    = 9
	llamaKeyHeads = 3
	llamaContext  = 2048
	llamaTheta    = 100_000 // the base of the rotary embedding's frequencies
	llamaEpsilon  = 1e-5
)

// newLlama builds SmolLM2 as an ONNX graph from its safetensors.
func newLlama(weights []byte, runtime Runtime) (*decoder, error) {
	g, err := newBuilder(weights, "model.")
	if err != nil {
		return nil, err
	}
	tokens, positions, mask := g.input(onnxInt64, 1), g.input(onnxInt64, 1), g.input(onnxFloat, 2)
	rotate := g.rotary(positions)
	mask = g.op("Tile", mask, g.ints(llamaHeads/llamaKeyHeads, 1))
	embeddings := g.weight("embed_tokens.weight")
	x := g.op("Gather", embeddings, tokens)
	for i := range llamaLayers {
		layer := fmt.Sprintf("layers.%d.", i)
		x = g.op("Add", x, g.groupedAttention(g.rmsNorm(x, layer+"input_layernorm"), mask, layer+"self_attn.", rotate))
		normed := g.rmsNorm(x, layer+"post_attention_layernorm")
		gate := g.linear(normed, layer+"mlp.gate_proj")
		hidden := g.op("Mul", g.op("Mul", gate, g.op("Sigmoid", gate)), g.linear(normed, layer+"mlp.up_proj"))
		x = g.op("Add", x, g.linear(hidden, layer+"mlp.down_proj"))
	}
	return g.decoder(g.rmsNorm(g.op("Gather", x, g.ints(-1)), "norm"), embeddings, llamaKeyHeads, runtime)
}

// groupedAttention lets several heads share keys and values. The queries of a group are stacked like further tokens, so
// the mask must be repeated for each of its heads.
func (g *builder) groupedAttention(x, mask, name string, rotate func(string) string) string {
	queries := rotate(g.splitHeads(g.linear(x, name+"q_proj"), llamaHeads, headSize))
	keys := g.cached(rotate(g.splitHeads(g.linear(x, name+"k_proj"), llamaKeyHeads, headSize)))
	values := g.cached(g.splitHeads(g.linear(x, name+"v_proj"), llamaKeyHeads, headSize))
	mixed := g.attend(g.op("Reshape", queries, g.ints(llamaKeyHeads, -1, headSize)), keys, values, mask, headSize)
	return g.linear(g.joinHeads(g.op("Reshape", mixed, g.ints(llamaHeads, -1, headSize)), llamaHeads*headSize), name+"o_proj")
}

func (g *builder) rmsNorm(x, name string) string {
	meanSquare := g.op("ReduceMean", g.op("Mul", x, x), g.ints(-1))
	scaled := g.op("Div", x, g.op("Sqrt", g.op("Add", meanSquare, g.scalar(llamaEpsilon))))
	return g.op("Mul", scaled, g.weight(name+".weight"))
}

// rotary returns the function that rotates [heads, tokens, head size] by the tokens' positions. Component i pairs with
// component i + head size/2.
func (g *builder) rotary(positions string) func(x string) string {
	const half = headSize / 2
	var cosines, sines []float32
	for position := range llamaContext {
		for i := range headSize {
			frequency := float32(math.Pow(llamaTheta, -float64(i%half)/half))
			sine, cosine := math.Sincos(float64(float32(position) * frequency))
			if i < half {
				sine = -sine
			}
			cosines = append(cosines, float32(cosine))
			sines = append(sines, float32(sine))
		}
	}
	cosine := g.op("Gather", g.floats(cosines, llamaContext, headSize), positions)
	sine := g.op("Gather", g.floats(sines, llamaContext, headSize), positions)
	return func(x string) string {
		part := func(from int64) string { return g.op("Slice", x, g.ints(from), g.ints(from+half), g.ints(2)) }
		swapped := g.opWith("Concat", intAttribute("axis", 2), part(half), part(0))
		return g.op("Add", g.op("Mul", x, cosine), g.op("Mul", swapped, sine))
	}
}
