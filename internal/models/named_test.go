package models

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

func readJSON(t *testing.T, path string, into any) {
	b, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(b, into)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestTransformersJSIsAccepted compares named models with what Transformers.js computed from the same files, under the
// tolerance by which a requester accepts a result.
func TestTransformersJSIsAccepted(t *testing.T) {
	needModel(t, gpu.TextEmbed)
	slow.Skip(t)
	var golden struct {
		Texts []string
		Runs  []struct {
			Model, Pooling string
			Embeddings     [][]byte
		}
	}
	readJSON(t, "testdata/transformers.json", &golden)
	if len(golden.Runs) != 2 {
		t.Fatalf("%d runs", len(golden.Runs))
	}
	for _, run := range golden.Runs {
		opts, worst := Options{Embedding: &Embedding{Name: run.Model, FirstOnly: run.Pooling == "cls"}}, 0.0
		for i, want := range run.Embeddings {
			got, err := Do(t.Context(), opts, gpu.TextEmbed, gpu.EncodeMessages(golden.Texts[i]))
			if err != nil {
				t.Fatal(err)
			}
			off := greatestDifference(t, got, want)
			worst = max(worst, off)
			if !(off <= gpu.EmbeddingTolerance) {
				t.Errorf("%s: %q is off by %.2g", run.Model, golden.Texts[i], off)
			}
		}
		t.Logf("%s, %s: the greatest difference is %.2g", run.Model, run.Pooling, worst)
	}
}

func TestTokenizerFamiliesMatchPython(t *testing.T) {
	needModel(t, gpu.TextEmbed)
	slow.Skip(t)
	var families []struct {
		Model  string
		Tokens []string
	}
	readJSON(t, "testdata/families.json", &families)
	store, err := modelstore.FromEnvironment("")
	if err != nil || len(families) != 3 {
		t.Fatalf("%d families, %v", len(families), err)
	}
	for _, family := range families {
		files, err := store.LoadNamed(t.Context(), family.Model, []string{"tokenizer.json"})
		if err != nil {
			t.Fatal(err)
		}
		p, err := parseTokenizer(files["tokenizer.json"])
		if err != nil {
			t.Fatal(err)
		}
		for i, c := range readGolden(t).Cases {
			got := numbers(p.encode(c.Text, 64))
			if got != family.Tokens[i] {
				t.Errorf("%s: %q has the tokens\n%s, want\n%s", family.Model, c.Text, got, family.Tokens[i])
			}
		}
	}
}

const smallTokenizer = `{
  "added_tokens": [{"content": "<s>", "special": true}],
  "normalizer": {"type": "Sequence", "normalizers": [{"type": "Lowercase"}, {"type": "Strip", "strip_right": true},
    {"type": "Precompiled", "precompiled_charsmap": "BAAAAAAAAAAA"}, {"type": "Replace", "pattern": {"Regex": " {2,}"}, "content": " "}]},
  "pre_tokenizer": {"type": "Metaspace", "replacement": "▁"},
  "post_processor": {"type": "RobertaProcessing", "cls": ["<s>", 0], "sep": ["<s>", 0]},
  "model": {"type": "Unigram", "unk_id": 1, "vocab": [["<s>", 0], ["<unk>", 0], ["▁", -1], ["a", -2], ["b", -2], ["▁ab", -4]]}
}`

// folderWith returns the folder of a model with these files.
func folderWith(t *testing.T, tokenizer, graph string) *Embedding {
	folder := t.TempDir()
	for path, content := range map[string]string{"tokenizer.json": tokenizer, "tokenizer_config.json": "\uFEFF{}", onnxFile: graph} {
		path = filepath.Join(folder, path)
		err := os.MkdirAll(filepath.Dir(path), 0o755)
		if err == nil {
			err = os.WriteFile(path, []byte(content), 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return &Embedding{Folder: folder}
}

// tableEncoder returns an encoder that looks each token of smallTokenizer up in a table of two columns.
func tableEncoder(input string) string {
	g := &graph{}
	g.declare(11, input, onnxInt64, 2)
	g.output(g.op("Gather", g.floats([]float32{0, 0, 0, 0, 0, 0, 3, 0, 0, 0, 0, 4}, 6, 2), input), 3)
	return string(g.file())
}

func TestModelInAFolder(t *testing.T) {
	needModel(t, gpu.TextEmbed)
	embed := func(e *Embedding) ([]byte, error) {
		return Do(t.Context(), Options{Embedding: e}, gpu.TextEmbed, gpu.EncodeMessages("AB  a"))
	}
	got, err := embed(folderWith(t, smallTokenizer, tableEncoder("input_ids")))
	want := appendPooled(nil, []float32{0.6, 0.8}, 2)
	if err != nil || string(got) != string(want) {
		t.Errorf("got %x, %v; want %x", got, err, want)
	}
	for says, e := range map[string]*Embedding{
		"tokenizer.json: no such file":        {Folder: t.TempDir()},
		"tokenizer.json: unexpected end":      folderWith(t, "{", ""),
		`normalizer: the type "Nmt"`:          folderWith(t, strings.Replace(smallTokenizer, "Lowercase", "Nmt", 1), ""),
		"only a pointer of Git LFS":           folderWith(t, smallTokenizer, "version https://git-lfs.github.com/spec/v1\n"),
		"not the ONNX file of a text encoder": folderWith(t, smallTokenizer, tableEncoder("pixel_values")),
		"is not OWNER/REPOSITORY":             {Name: "../up"},
	} {
		_, err := embed(e)
		if err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("got %v, want %q", err, says)
		}
	}
}

func TestSelfTestRefusesCoarseDevices(t *testing.T) {
	m := needModel(t, gpu.TextEmbed)
	coarse := func(input []byte) ([]byte, error) {
		out, err := m.do(input)
		for i := 0; i < len(out); i += 4 {
			out[i], out[i+1] = 0, out[i+1]&0xE0 // the precision of f16
		}
		return out, err
	}
	precise, refusal := SelfTest(gpu.TextEmbed, m.do), SelfTest(gpu.TextEmbed, coarse)
	if precise != nil || refusal == nil {
		t.Errorf("the CPU: %v; a coarse device: %v", precise, refusal)
	}
}

func FuzzTokenizerFile(f *testing.F) {
	f.Add([]byte(smallTokenizer), "ab <s> \xff é")
	f.Add([]byte(`{"normalizer": {"type": "BertNormalizer"}, "model": {"unk_token": "u", "continuing_subword_prefix": "##", "vocab": {}}}`), "a")
	f.Fuzz(func(t *testing.T, file []byte, text string) {
		graphInterface(file)
		p, err := parseTokenizer(file)
		if err == nil && len(p.encode(text, 8)) > max(8, len(p.start)+len(p.end)) {
			t.Errorf("%q has over 8 tokens", text)
		}
	})
}
