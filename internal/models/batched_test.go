package models

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

// The GPU's graph, with its padding and its order of texts, runs on the CPU here.
func TestBatchedEmbeddingsMatchPython(t *testing.T) {
	check := func(t *testing.T, job string, texts []string, want []byte) {
		needModel(t, job)
		store, err := Options{}.Store()
		if err != nil {
			t.Fatal(err)
		}
		source, _ := modelstore.ForJob(job)
		files, err := store.Load(t.Context(), source)
		if err != nil {
			t.Fatal(err)
		}
		var cpu Provider
		defer cpu.Close()
		run, err := OpenBatched(job, files, cpu.Open)
		if err != nil {
			t.Fatal(err)
		}
		got, err := run(gpu.EncodeMessages(texts...))
		if err != nil || len(got) != len(want) {
			t.Fatalf("%d bytes, want %d (error: %v)", len(got), len(want), err)
		}
		const size = 4 * gpu.EmbeddingSize
		for i, text := range texts {
			if off := greatestDifference(t, got[i*size:][:size], want[i*size:][:size]); !(off <= gpu.EmbeddingTolerance/10) {
				t.Errorf("%.40q is %.2g off PyTorch's embedding", text, off)
			}
		}
	}
	t.Run(gpu.TextEmbed, func(t *testing.T) {
		var texts []string
		var want []byte
		for _, c := range readGolden(t).Cases {
			texts, want = append(texts, c.Text), append(want, c.Embedding...)
		}
		check(t, gpu.TextEmbed, texts, want)
	})
	t.Run(gpu.TextEmbedMultilingual, func(t *testing.T) {
		var texts []string
		var want []byte
		for _, c := range readLarge(t).Texts {
			texts, want = append(texts, c.Text), append(want, c.Embedding...)
		}
		check(t, gpu.TextEmbedMultilingual, texts, want)
	})
}

func TestBatchesHoldEachTextOnceAndFitTheProvider(t *testing.T) {
	const mostWorkgroups = 65535
	for name, length := range map[string]func(i int) int{
		"all lengths": func(i int) int { return 2 + i*77%255 },
		"all long":    func(int) int { return gpu.EmbeddingTokens },
		"one long":    func(i int) int { return max(2, gpu.EmbeddingTokens-1000*i) },
	} {
		texts := make([]tokenizedText, 256)
		for i := range texts {
			texts[i] = tokenizedText{i, make([]int64, length(i))}
		}
		seen, tokens, padded := make([]int, len(texts)), 0, 0
		for _, b := range batches(texts) {
			if len(b.texts)*b.length*bertHeads > mostWorkgroups {
				t.Errorf("%s: a batch has %d texts of %d tokens", name, len(b.texts), b.length)
			}
			for _, text := range b.texts {
				if len(text.tokens) > b.length {
					t.Errorf("%s: a text of %d tokens is cut to %d", name, len(text.tokens), b.length)
				}
				seen[text.index]++
				tokens += max(len(text.tokens), padTo)
				padded += b.length
			}
		}
		if slices.Min(seen) != 1 || slices.Max(seen) != 1 || padded > tokens*5/4 {
			t.Errorf("%s: %d tokens are padded to %d, and the texts occur %v times", name, tokens, padded, seen)
		}
	}
}
