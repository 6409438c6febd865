package models

import (
	"cmp"
	"errors"
	"math"
	"runtime"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

const (
	// batchTokens is the size of a batch: its texts times their padded length. It must not exceed 65,535 / bertHeads. The
	// WebGPU provider's Softmax takes a workgroup for each token and head. Past 65,535 it rounds their number up to a square,
	// and the surplus ones write past the end of their buffer, since ONNX Runtime 1.24 turns off the bounds checks.
	batchTokens = 5456

	// maxPadding is how many tokens a text may be shorter than the longest of its batch.
	maxPadding = 64

	// padTo divides every padded length. The provider then always uses the same shaders, which read four numbers at once.
	padTo = 8

	// ignoredScore is added to the attention scores of padding. Its exponential is 0.
	ignoredScore = -1e9
)

// OpenBatched is like Open, but embeds texts in large padded batches, as a GPU needs. The last bits of an embedding then
// depend on the other texts of the job.
func OpenBatched(job string, files map[string][]byte, runtime Runtime) (func(input []byte) ([]byte, error), error) {
	var e *batchedEmbedder
	var err error
	switch job {
	case gpu.TextEmbed:
		e, err = newBatchedEmbedder(files, runtime)
	case gpu.TextEmbedMultilingual:
		e, err = newBatchedMultilingualEmbedder(files, runtime)
	default:
		return Open(job, files, runtime)
	}
	if err != nil {
		return nil, err
	}
	return e.do, nil
}

// batchedEmbedder computes what embedder does, with the graph of batchedBERT.
type batchedEmbedder struct {
	tokenizer tokenizer
	tokens    int // the most that it reads of a text
	run       Session
	words     wordTable // nil if the graph holds the table, and takes tokens
}

func newBatchedEmbedder(files map[string][]byte, runtime Runtime) (*batchedEmbedder, error) {
	tokenizer, err := newWordPiece(files["vocab.txt"])
	if err != nil {
		return nil, err
	}
	weights, err := readONNXWeights(files[onnxFile])
	if err != nil {
		return nil, err
	}
	g := &builder{weights: weights}
	g.batchedBERT(g.op("Gather", g.weight(wordWeights), g.input(onnxInt64, 1)), g.gpt2Linear)
	run, err := g.open(runtime)
	return &batchedEmbedder{tokenizer: tokenizer, tokens: gpu.EmbeddingTokens, run: run}, err
}

// newBatchedMultilingualEmbedder keeps the word embeddings outside the graph, as newMultilingualEmbedder does.
func newBatchedMultilingualEmbedder(files map[string][]byte, runtime Runtime) (*batchedEmbedder, error) {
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
	g.batchedBERT(g.input(onnxFloat, 2), g.linear)
	run, err := g.open(runtime)
	return &batchedEmbedder{tokenizer: tokenizer, tokens: bertTokens, run: run, words: words}, err
}

func (e *batchedEmbedder) do(input []byte) ([]byte, error) {
	texts, err := gpu.DecodeTexts(input)
	if err != nil {
		return nil, err
	}
	tokenized := make([]tokenizedText, len(texts))
	forEach(len(texts), runtime.GOMAXPROCS(0), func(i int) {
		tokenized[i] = tokenizedText{i, e.tokenizer.encode(string(texts[i]), e.tokens)}
	})
	vectors := make([][]byte, len(texts))
	for _, b := range batches(tokenized) {
		outputs, err := e.run(append([]Tensor{e.firstInput(b)}, b.tensors()...)...)
		if err != nil {
			return nil, err
		}
		for i, text := range b.texts {
			sum := outputs[0].Floats[i*bertWidth:][:bertWidth]
			if !hasDirection(sum) {
				return nil, errors.New("an embedding is zero or not finite")
			}
			vectors[text.index] = appendPooled(nil, sum, bertWidth)
		}
	}
	return slices.Concat(vectors...), nil
}

// hasDirection reports whether a vector can be scaled to unit length. A GPU that was lost may return zeros without an error.
func hasDirection(vector []float32) bool {
	greatest := max(slices.Max(vector), -slices.Min(vector))
	return greatest > 0 && greatest <= math.MaxFloat32
}

// firstInput returns the tokens of a batch, or their word embeddings. Padding is zero.
func (e *batchedEmbedder) firstInput(b batch) Tensor {
	n := int64(len(b.texts) * b.length)
	if e.words == nil {
		tokens := make([]int64, n)
		for i, text := range b.texts {
			copy(tokens[i*b.length:], text.tokens)
		}
		return Tensor{Shape: []int64{n}, Ints: tokens}
	}
	rows := make([]float32, n*bertWidth)
	forEach(len(b.texts), runtime.GOMAXPROCS(0), func(i int) {
		for j, token := range b.texts[i].tokens {
			e.words.copyRow(rows[(i*b.length+j)*bertWidth:], token)
		}
	})
	return Tensor{Shape: []int64{n, bertWidth}, Floats: rows}
}

type tokenizedText struct {
	index  int // in the job
	tokens []int64
}

// batch is what one run of the graph takes.
type batch struct {
	texts  []tokenizedText
	length int // to which each is padded
}

// batches sorts the texts by length, so that little of a batch is padding, and divides them.
func batches(texts []tokenizedText) (all []batch) {
	slices.SortStableFunc(texts, func(a, b tokenizedText) int { return cmp.Compare(len(b.tokens), len(a.tokens)) })
	for len(texts) > 0 {
		longest := len(texts[0].tokens)
		length := (longest + padTo - 1) / padTo * padTo
		n := min(batchTokens/length, len(texts))
		for len(texts[n-1].tokens) < longest-maxPadding {
			n--
		}
		all = append(all, batch{texts[:n], length})
		texts = texts[n:]
	}
	return all
}

// tensors returns the inputs of batchedBERT after the first: each token's position, what is added to its attention
// scores, whether it counts in the sum, and the shapes of the states by head and by text.
func (b batch) tensors() []Tensor {
	n := len(b.texts) * b.length
	positions, padding, counted := make([]int64, n), make([]float32, n), make([]float32, n)
	for i := range n {
		position := i % b.length
		positions[i] = int64(position)
		if position < len(b.texts[i/b.length].tokens) {
			counted[i] = 1
		} else {
			padding[i] = ignoredScore
		}
	}
	texts, length := int64(len(b.texts)), int64(b.length)
	return []Tensor{
		{Shape: []int64{int64(n)}, Ints: positions},
		{Shape: []int64{texts, 1, 1, length}, Floats: padding},
		{Shape: []int64{texts, 1, length}, Floats: counted},
		{Shape: []int64{4}, Ints: []int64{texts, length, bertHeads, bertWidth / bertHeads}},
		{Shape: []int64{3}, Ints: []int64{texts, length, bertWidth}},
	}
}
