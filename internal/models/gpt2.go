package models

import "fmt"

// The dimensions of distilgpt2.
const (
	gpt2Layers    = 6
	gpt2Heads     = 12
	gpt2Context   = 1024
	gpt2EndOfText = 50256
)

// newGPT2 builds GPT-2 as an ONNX graph from its safetensors, since the model is not published as ONNX.
func newGPT2(weights []byte, runtime Runtime) (*decoder, error) {
	g, err := newBuilder(weights, "transformer.")
	if err != nil {
		return nil, err
	}
	tokens, positions, mask := g.input(onnxInt64, 1), g.input(onnxInt64, 1), g.input(onnxFloat, 2)
	embeddings := g.weight("wte.weight")
	x := g.op("Add", g.op("Gather", embeddings, tokens), g.op("Gather", g.weight("wpe.weight"), positions))
	for i := range gpt2Layers {
		layer := fmt.Sprintf("h.%d.", i)
		x = g.op("Add", x, g.gpt2Attention(g.layerNorm(x, layer+"ln_1"), mask, layer+"attn."))
		hidden := g.gpt2Linear(g.layerNorm(x, layer+"ln_2"), layer+"mlp.c_fc")
		hidden = g.opWith("Gelu", textAttribute("approximate", "tanh"), hidden)
		x = g.op("Add", x, g.gpt2Linear(hidden, layer+"mlp.c_proj"))
	}
	last := g.layerNorm(g.op("Gather", x, g.ints(-1)), "ln_f")
	return g.decoder(last, embeddings, gpt2Heads, runtime)
}

func (g *builder) gpt2Attention(x, mask, name string) string {
	all := g.splitHeads(g.gpt2Linear(x, name+"c_attn"), 3*gpt2Heads, headSize)
	third := func(i int64) string {
		return g.op("Slice", all, g.ints(i*gpt2Heads), g.ints((i+1)*gpt2Heads), g.ints(0))
	}
	keys := g.cached(third(1))
	values := g.cached(third(2))
	mixed := g.attend(third(0), keys, values, mask, headSize)
	return g.gpt2Linear(g.joinHeads(mixed, gpt2Heads*headSize), name+"c_proj")
}

// gpt2Linear is a linear layer whose weights, unlike those of other models, are stored as [inputs, outputs].
func (g *builder) gpt2Linear(x, name string) string {
	return g.op("Gemm", x, g.weight(name+".weight"), g.weight(name+".bias"))
}
