package models

import (
	"fmt"

	"github.com/nlpodyssey/safetensors"
)

// The dimensions of distilgpt2.
const (
	gpt2Layers    = 6
	gpt2Heads     = 12
	gpt2HeadSize  = 64
	gpt2Context   = 1024
	gpt2EndOfText = 50256
)

// gpt2Graph builds GPT-2 as an ONNX graph from its safetensors, since the model is not published as ONNX. One run takes n
// new tokens after p earlier ones:
//   - inputs: tokens [n], positions [n], a mask [n, p+n] that is added to the attention scores, and each layer's keys and
//     values [heads, p, head size];
//   - outputs: the logits after the last token [1, vocabulary], and each layer's keys and values [heads, p+n, head size].
func gpt2Graph(weights []byte) (*graph, error) {
	file, err := safetensors.Deserialize(weights)
	if err != nil {
		return nil, fmt.Errorf("model.safetensors: %w", err)
	}
	g := &gpt2Builder{weights: file}
	tokens, positions, mask := g.input(onnxInt64, 1), g.input(onnxInt64, 1), g.input(onnxFloat, 2)
	embeddings := g.weight("wte.weight")
	x := g.op("Add", g.op("Gather", embeddings, tokens), g.op("Gather", g.weight("wpe.weight"), positions))
	var cache []string
	for i := range gpt2Layers {
		layer := fmt.Sprintf("h.%d.", i)
		attended, keys, values := g.attention(g.layerNorm(x, layer+"ln_1"), mask, layer+"attn.")
		x, cache = g.op("Add", x, attended), append(cache, keys, values)
		hidden := g.linear(g.layerNorm(x, layer+"ln_2"), layer+"mlp.c_fc")
		hidden = g.opWith("Gelu", textAttribute("approximate", "tanh"), hidden)
		x = g.op("Add", x, g.linear(hidden, layer+"mlp.c_proj"))
	}
	last := g.layerNorm(g.op("Gather", x, g.ints(-1)), "ln_f")
	g.output(g.opWith("Gemm", intAttribute("transB", 1), last, embeddings), 2) // the output layer shares the embeddings
	for _, name := range cache {
		g.output(name, 3)
	}
	return &g.graph, g.err
}

type gpt2Builder struct {
	graph
	weights safetensors.SafeTensors
	err     error
}

// attention adds causal self-attention and the two inputs of its cache, and returns its result and the extended cache.
func (g *gpt2Builder) attention(x, mask, name string) (out, keys, values string) {
	swap := intsAttribute("perm", 1, 0, 2) // between tokens and heads
	all := g.opWith("Transpose", swap, g.op("Reshape", g.linear(x, name+"c_attn"), g.ints(-1, 3*gpt2Heads, gpt2HeadSize)))
	third := func(i int64) string {
		return g.op("Slice", all, g.ints(i*gpt2Heads), g.ints((i+1)*gpt2Heads), g.ints(0))
	}
	keys = g.opWith("Concat", intAttribute("axis", 1), g.input(onnxFloat, 3), third(1))
	values = g.opWith("Concat", intAttribute("axis", 1), g.input(onnxFloat, 3), third(2))
	scores := g.op("MatMul", third(0), g.opWith("Transpose", intsAttribute("perm", 0, 2, 1), keys))
	scores = g.op("Add", g.op("Mul", scores, g.scalar(0.125)), mask) // 1/√gpt2HeadSize
	mixed := g.opWith("Transpose", swap, g.op("MatMul", g.op("Softmax", scores), values))
	return g.linear(g.op("Reshape", mixed, g.ints(-1, gpt2Heads*gpt2HeadSize)), name+"c_proj"), keys, values
}

func (g *gpt2Builder) linear(x, name string) string {
	return g.op("Gemm", x, g.weight(name+".weight"), g.weight(name+".bias"))
}

// layerNorm relies on ONNX's default epsilon, 1e-5, which is also GPT-2's.
func (g *gpt2Builder) layerNorm(x, name string) string {
	return g.op("LayerNormalization", x, g.weight(name+".weight"), g.weight(name+".bias"))
}

func (g *gpt2Builder) weight(name string) string {
	t, ok := g.weights.Tensor("transformer." + name)
	if g.err == nil && (!ok || t.DType() != safetensors.F32) {
		g.err = fmt.Errorf("model.safetensors has no f32 tensor transformer.%s", name)
	}
	return g.constant(onnxFloat, t.Data(), t.Shape()...)
}
