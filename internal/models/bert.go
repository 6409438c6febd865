package models

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"github.com/nlpodyssey/safetensors"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// The dimensions of paraphrase-multilingual-MiniLM-L12-v2.
const (
	bertLayers  = 12
	bertHeads   = 12
	bertWidth   = gpu.EmbeddingSize
	bertTokens  = 128 // as it was trained
	bertEpsilon = 1e-12
)

// newMultilingualEmbedder builds BERT as an ONNX graph from its safetensors. The table of word embeddings, which is four
// fifths of the model, stays outside the graph: ONNX Runtime would copy it twice, and it exceeds WebGPU's usual limit for a buffer.
func newMultilingualEmbedder(files map[string][]byte, runtime Runtime) (*embedder, error) {
	tokenizer, err := parseTokenizer(files["tokenizer.json"])
	if err != nil {
		return nil, err
	}
	g, err := newBuilder(files["model.safetensors"], "")
	if err != nil {
		return nil, err
	}
	words, err := g.wordTable()
	if err != nil {
		return nil, err
	}
	g.bert()
	run, err := g.open(runtime)
	if err != nil {
		return nil, err
	}
	encode := func(tokens []int64) ([]Tensor, error) {
		n := int64(len(tokens))
		rows, positions := make([]float32, n*bertWidth), make([]int64, n)
		for i, token := range tokens {
			positions[i] = int64(i)
			words.copyRow(rows[i*bertWidth:], token)
		}
		return run(Tensor{Shape: []int64{n, bertWidth}, Floats: rows}, Tensor{Shape: []int64{n}, Ints: positions})
	}
	return &embedder{tokenizer: tokenizer, tokens: bertTokens, encode: encode}, nil
}

// wordWeights is the name of BERT's word embeddings.
const wordWeights = "embeddings.word_embeddings.weight"

// wordTable holds an embedding of bertWidth little-endian f32 for each token.
type wordTable []byte

func (g *builder) wordTable() (wordTable, error) {
	words, found := g.weights.Tensor(wordWeights)
	if !found || words.DType() != safetensors.F32 {
		return nil, errors.New("model.safetensors has no f32 word embeddings")
	}
	return words.Data(), nil
}

func (t wordTable) copyRow(to []float32, token int64) {
	row := t[4*bertWidth*token:]
	for j := range to[:bertWidth] {
		to[j] = math.Float32frombits(binary.LittleEndian.Uint32(row[4*j:]))
	}
}

// bert takes the word embeddings [n, width] and the positions [n], and gives the last states [n, width].
func (g *builder) bert() {
	const size = bertWidth / bertHeads
	words, positions := g.input(onnxFloat, 2), g.input(onnxInt64, 1)
	x := g.op("Add", words, g.op("Gather", g.weight("embeddings.token_type_embeddings.weight"), g.ints(0)))
	x = g.op("Add", x, g.op("Gather", g.weight("embeddings.position_embeddings.weight"), positions))
	x = g.layerNormWith(x, "embeddings.LayerNorm", bertEpsilon)
	for i := range bertLayers {
		layer := fmt.Sprintf("encoder.layer.%d.", i)
		heads := func(name string) string {
			return g.splitHeads(g.linear(x, layer+"attention.self."+name), bertHeads, size)
		}
		addAndNorm := func(y, name string) string {
			return g.layerNormWith(g.op("Add", g.linear(y, layer+name+".dense"), x), layer+name+".LayerNorm", bertEpsilon)
		}
		mixed := g.attend(heads("query"), heads("key"), heads("value"), "", size)
		x = addAndNorm(g.joinHeads(mixed, bertWidth), "attention.output")
		x = addAndNorm(g.op("Gelu", g.linear(x, layer+"intermediate.dense")), "output")
	}
	g.output(x, 2)
}
