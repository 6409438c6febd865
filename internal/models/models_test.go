package models

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

// golden is the output of testdata/golden.py.
type golden struct {
	NewTokens uint32 `json:"new_tokens"`
	Cases     []struct {
		Text, WordPiece, BPE, Generated, Completion string
		Embedding                                   []byte
		Logit                                       float64
	}
}

func readGolden(t testing.TB) (g golden) {
	b, err := os.ReadFile("testdata/golden.json")
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(b, &g); err != nil || len(g.Cases) != 20 {
		t.Fatalf("%d cases, %v", len(g.Cases), err)
	}
	return g
}

// needModel loads a job's model. The test fails if it cannot be had, unless the build or GPU=off rules it out.
func needModel(t testing.TB, job string) model {
	if why := RuledOut(); why != "" {
		t.Skip(why)
	}
	if job != gpu.TextEmbed && testing.Short() {
		t.Skip("the model is large; make test-all runs it")
	}
	m, err := load(t.Context(), Options{}, job)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func do(t testing.TB, job string, input []byte) []byte {
	out, err := Do(t.Context(), Options{}, job, input)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func numbers(tokens []int64) string { return strings.Trim(fmt.Sprint(tokens), "[]") }

func TestEmbeddingsMatchPython(t *testing.T) {
	e := needModel(t, gpu.TextEmbed).(*embedder)
	worst := 0.0
	for i, c := range readGolden(t).Cases {
		if got := numbers(e.tokenizer.encode(c.Text, gpu.EmbeddingTokens)); got != c.WordPiece {
			t.Errorf("%q has the tokens\n%s, want\n%s", c.Text, got, c.WordPiece)
		}
		out := do(t, gpu.TextEmbed, gpu.EncodeMessages(c.Text))
		if len(out) != len(c.Embedding) {
			t.Fatalf("text %d: %d bytes, want %d", i, len(out), len(c.Embedding))
		}
		want := gpu.DecodeEmbeddings(c.Embedding)[0]
		for j, v := range gpu.DecodeEmbeddings(out)[0] {
			worst = max(worst, math.Abs(float64(v-want[j])))
		}
	}
	t.Logf("the greatest difference from PyTorch is %.2g", worst)
	if !(worst <= gpu.EmbeddingTolerance/10) {
		t.Errorf("the greatest difference from PyTorch is %.2g: the tolerance %g must be ten times that", worst, gpu.EmbeddingTolerance)
	}
}

func TestEmbeddingIgnoresOtherTexts(t *testing.T) {
	needModel(t, gpu.TextEmbed)
	texts := []string{"short", "", "a much longer text, which would make the others need padding", "bad \xff byte"}
	var alone []byte
	for _, text := range texts {
		alone = append(alone, do(t, gpu.TextEmbed, gpu.EncodeMessages(text))...)
	}
	if together := do(t, gpu.TextEmbed, gpu.EncodeMessages(texts...)); len(alone) != 4*4*gpu.EmbeddingSize || !bytes.Equal(alone, together) {
		t.Errorf("the texts have other embeddings in one job (%d bytes) than in four (%d bytes)", len(together), len(alone))
	}
}

func TestCompletionsMatchPython(t *testing.T) {
	g := needModel(t, gpu.TextGenerate).(*generator)
	want, worst := readGolden(t), 0.0
	for _, c := range want.Cases {
		tokens := g.tokenizer.encode(c.Text)
		if got := numbers(tokens); got != c.BPE {
			t.Errorf("%q has the tokens\n%s, want\n%s", c.Text, got, c.BPE)
		}
		if got := do(t, gpu.TextGenerate, gpu.EncodePrompt(want.NewTokens, c.Text)); string(got) != c.Completion {
			t.Errorf("%q continues with %q, want %q", c.Text, got, c.Completion)
		}
		if len(tokens) > gpt2Context {
			continue // once is enough for the slowest case
		}
		if got, err := g.complete(tokens, int(want.NewTokens)); err != nil || numbers(got) != c.Generated {
			t.Errorf("%q continues with the tokens %v (%v), want %s", c.Text, got, err, c.Generated)
		}
		logits, err := g.start().step(tokens)
		if err != nil {
			t.Fatal(err)
		}
		best := math.Inf(-1)
		for _, v := range logits {
			best = max(best, float64(v))
		}
		worst = max(worst, math.Abs(best-c.Logit))
	}
	if t.Logf("the best logit differs from PyTorch's by at most %.2g", worst); !(worst < 1e-3) {
		t.Fail()
	}
}

// TestInvalidInput uses an empty folder and no hub: the errors must not depend on having the model.
func TestInvalidInput(t *testing.T) {
	t.Setenv("HF_HUB_OFFLINE", "1")
	for _, c := range []struct {
		job   string
		input []byte
		want  string
	}{
		{gpu.TextEmbed, nil, "text.embed: the input has 0 bytes"},
		{gpu.TextEmbed, gpu.EncodeMessages(), "text.embed: count is 0; it must be 1 to 256"},
		{gpu.TextEmbed, gpu.EncodeMessages(strings.Repeat("a", 4097)), "at most 4096"},
		{gpu.TextGenerate, gpu.EncodePrompt(0, "a"), "new tokens is 0"},
		{gpu.TextGenerate, gpu.EncodePrompt(257, "a"), "new tokens is 257"},
		{gpu.TextGenerate, gpu.EncodePrompt(1, ""), "length in bytes is 0"},
		{gpu.TextGenerate, gpu.EncodePrompt(1, strings.Repeat("a", gpu.MaxPrompt+1)), "length in bytes is 16385"},
		{gpu.TextGenerate, gpu.EncodePrompt(1, "\xff"), "not UTF-8"},
		{"text.other", nil, "no such kernel"},
	} {
		_, err := Do(t.Context(), Options{Folder: t.TempDir()}, c.job, c.input)
		if _, ok := errors.AsType[*gpu.InputError](err); !ok || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want an input error with %q", err, c.want)
		}
	}
}

func TestPoisonedFileIsNotLoaded(t *testing.T) {
	needModel(t, gpu.TextEmbed)
	t.Setenv("HF_HUB_OFFLINE", "1")
	store, m := modelstore.Store{Folder: t.TempDir()}, modelstore.Embedding()
	path := store.Path(m, m.Files[0])
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, make([]byte, m.Files[0].Size), 0o644)); err != nil {
		t.Fatal(err)
	}
	_, err := Do(t.Context(), Options{Folder: store.Folder}, gpu.TextEmbed, gpu.EncodeMessages("a"))
	if !errors.Is(err, modelstore.ErrDamaged) || !strings.Contains(err.Error(), path) {
		t.Errorf("got %v", err)
	}
}

func BenchmarkEmbed(b *testing.B) {
	needModel(b, gpu.TextEmbed)
	for b.Loop() {
		do(b, gpu.TextEmbed, gpu.EncodeMessages("The build is broken again after last night's merge."))
	}
}

func BenchmarkGenerate32(b *testing.B) {
	needModel(b, gpu.TextGenerate)
	for b.Loop() {
		do(b, gpu.TextGenerate, gpu.EncodePrompt(32, "The build is broken again after last night's merge, so we"))
	}
}
