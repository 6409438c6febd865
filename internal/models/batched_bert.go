package models

import (
	"fmt"
	"math"
)

// batchedBERT builds BERT for b texts that are padded to t tokens each, with the sum over each text's tokens at the end, so
// that a GPU returns one vector for a text and not t. ONNX Runtime fuses no operators for WebGPU, so this graph has
// whole layer norms and activations, and less than half the operators of MiniLM's own.
//
// words has the word embeddings [b × t, width], and linear adds a linear layer. The further inputs are those of batch.tensors.
// The output is [b, 1, width].
func (g *builder) batchedBERT(words string, linear func(x, name string) string) {
	positions, padding, counted := g.input(onnxInt64, 1), g.input(onnxFloat, 4), g.input(onnxFloat, 3)
	byHead, byText := g.input(onnxInt64, 1), g.input(onnxInt64, 1)

	firstType := g.op("Gather", g.weight("embeddings.token_type_embeddings.weight"), g.ints(0))
	places := g.op("Add", g.weight("embeddings.position_embeddings.weight"), firstType) // a constant
	x := g.layerNormWith(g.op("Add", words, g.op("Gather", places, positions)), "embeddings.LayerNorm", bertEpsilon)

	permuted := func(x string, order ...uint64) string {
		return g.opWith("Transpose", intsAttribute("perm", order...), x)
	}
	for i := 0; g.has(fmt.Sprintf("encoder.layer.%d.output.dense.bias", i)); i++ {
		layer := fmt.Sprintf("encoder.layer.%d.", i)
		project := func(name string) string { return g.op("Reshape", linear(x, layer+"attention.self."+name), byHead) }
		addAndNorm := func(y, name string) string {
			return g.layerNormWith(g.op("Add", linear(y, layer+name+".dense"), x), layer+name+".LayerNorm", bertEpsilon)
		}
		queries := g.op("Mul", project("query"), g.scalar(float32(1/math.Sqrt(bertWidth/bertHeads)))) // they are fewer than the scores
		scores := g.op("MatMul", permuted(queries, 0, 2, 1, 3), permuted(project("key"), 0, 2, 3, 1))
		shares := g.op("Softmax", g.op("Add", scores, padding))
		mixed := g.op("MatMul", shares, permuted(project("value"), 0, 2, 1, 3))
		x = addAndNorm(g.op("Reshape", permuted(mixed, 0, 2, 1, 3), g.ints(-1, bertWidth)), "attention.output")
		x = addAndNorm(g.op("Gelu", linear(x, layer+"intermediate.dense")), "output")
	}
	g.output(g.op("MatMul", counted, g.op("Reshape", x, byText)), 3)
}
