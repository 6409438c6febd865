package models

import (
	"fmt"
	"math"
	"slices"

	"github.com/nlpodyssey/safetensors"
)

// builder adds the layers of a transformer to a graph. Its values have no batch dimension: states are [tokens, width].
type builder struct {
	graph
	weights tensorFile
	prefix  string   // of every tensor's name
	cache   []string // the extended keys and values, in the order of their inputs
	err     error
}

// tensorFile has a model's weights by their names in PyTorch.
type tensorFile interface {
	Tensor(name string) (safetensors.TensorView, bool)
}

func newBuilder(weights []byte, prefix string) (*builder, error) {
	file, err := safetensors.Deserialize(weights)
	if err != nil {
		return nil, fmt.Errorf("model.safetensors: %w", err)
	}
	return &builder{weights: file, prefix: prefix}, nil
}

func (g *builder) has(name string) bool {
	_, ok := g.weights.Tensor(g.prefix + name)
	return ok
}

func (g *builder) weight(name string) string {
	t, ok := g.weights.Tensor(g.prefix + name)
	if g.err == nil && (!ok || t.DType() != safetensors.F32 && t.DType() != safetensors.BF16) {
		g.err = fmt.Errorf("model.safetensors has no f32 or bf16 tensor %s%s", g.prefix, name)
	}
	return g.addConstant(onnxFloat, constant{data: t.Data(), narrow: t.DType() == safetensors.BF16}, t.Shape())
}

// linear is a torch.nn.Linear, with its bias if it has one.
func (g *builder) linear(x, name string) string {
	inputs := []string{x, g.weight(name + ".weight")}
	if g.has(name + ".bias") {
		inputs = append(inputs, g.weight(name+".bias"))
	}
	return g.opWith("Gemm", intAttribute("transB", 1), inputs...)
}

// layerNorm has the epsilon of GPT-2 and Whisper.
func (g *builder) layerNorm(x, name string) string { return g.layerNormWith(x, name, 1e-5) }

func (g *builder) layerNormWith(x, name string, epsilon float32) string {
	return g.opWith("LayerNormalization", floatAttribute("epsilon", epsilon), x, g.weight(name+".weight"), g.weight(name+".bias"))
}

// splitHeads turns [tokens, heads × size] into [heads, tokens, size].
func (g *builder) splitHeads(x string, heads, size int64) string {
	return g.opWith("Transpose", intsAttribute("perm", 1, 0, 2), g.op("Reshape", x, g.ints(-1, heads, size)))
}

// joinHeads is the inverse of splitHeads.
func (g *builder) joinHeads(x string, width int64) string {
	return g.op("Reshape", g.opWith("Transpose", intsAttribute("perm", 1, 0, 2), x), g.ints(-1, width))
}

// transposed swaps the last two of three dimensions.
func (g *builder) transposed(x string) string {
	return g.opWith("Transpose", intsAttribute("perm", 0, 2, 1), x)
}

// attend is scaled dot-product attention over heads of a size. The mask, if it is not "", is added to the scores.
func (g *builder) attend(queries, keys, values, mask string, size int64) string {
	return g.attendTransposed(queries, g.transposed(keys), values, mask, size)
}

func (g *builder) attendTransposed(queries, keys, values, mask string, size int64) string {
	scores := g.op("Mul", g.op("MatMul", queries, keys), g.scalar(float32(1/math.Sqrt(float64(size)))))
	if mask != "" {
		scores = g.op("Add", scores, mask)
	}
	return g.op("MatMul", g.op("Softmax", scores), values)
}

// cached adds an input for the keys or values of earlier tokens, and returns them followed by those of the new tokens.
func (g *builder) cached(added string) string {
	all := g.opWith("Concat", intAttribute("axis", 1), g.input(onnxFloat, 3), added)
	g.cache = append(g.cache, all)
	return all
}

// open loads the finished graph.
func (g *builder) open(runtime Runtime) (Session, error) {
	if g.err != nil {
		return nil, g.err
	}
	return runtime(g.file(), slices.Clone(g.inputs), slices.Clone(g.outputs))
}

// decoder finishes a decoder's graph, given the state of its last token. The output layer shares the embeddings.
func (g *builder) decoder(last, embeddings string, cachedHeads int64, runtime Runtime) (*decoder, error) {
	g.output(g.opWith("Gemm", intAttribute("transB", 1), last, embeddings), 2)
	for _, name := range g.cache {
		g.output(name, 3)
	}
	run, err := g.open(runtime)
	return &decoder{run: run, cached: len(g.cache), heads: cachedHeads}, err
}
