package device

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// standIn is an adapter that computes on the CPU, and misbehaves in some variants.
type standIn struct {
	software              bool
	driver                string
	fuses, fails, botches []string
	// took is the compute phase of a timed job, given its header; nil means that all variants are equally fast.
	took func(variant string, m, n uint32) time.Duration
	// spoils reports whether a variant gets a product of these sides wrong.
	spoils func(variant string, m, k, n uint32) bool
}

func (s standIn) Info() Info {
	return Info{Kind: WebGPU, Adapter: "stand-in", DriverID: s.driver, Software: s.software}
}

func (standIn) Close() error { return nil }

func (s standIn) Run(job Job) ([]byte, Phases, error) {
	h := asWords(job.Input[:min(len(job.Input), 12)&^3])
	if job.Timed && s.took != nil {
		return nil, Phases{Compute: s.took(job.Variant, h[0], h[2])}, nil
	}
	if job.Timed {
		return nil, Phases{Compute: time.Millisecond}, nil
	}
	d := NewCPU()
	switch {
	case slices.Contains(s.fails, job.Variant):
		return nil, Phases{}, errors.New("the shader does not compile")
	case slices.Contains(s.botches, job.Variant), job.Kernel == gpu.MatMul && s.spoils != nil && s.spoils(job.Variant, h[0], h[1], h[2]):
		d = damaged{d, job.Kernel, func(out []byte) { out[len(out)-1] ^= 0x40 }}
	case slices.Contains(s.fuses, job.Variant):
		d = fusing{d, 1}
	}
	out, err := d.Do(job.Kernel, job.Input)
	return out, Phases{}, err
}

// notes is a Memory.
type notes map[string][]byte

func (n notes) Recall(key string) []byte { return n[key] }

func (n notes) Remember(key string, text []byte) { n[key] = text }

var unguarded = []string{gpu.Direct, gpu.Tiled, gpu.Wide, gpu.Thin}

func open(t *testing.T, a Adapter, opts Options) *GPU {
	t.Helper()
	g, err := NewGPU(a, opts)
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func TestGPUTakesTheCheapestGuardThatPasses(t *testing.T) {
	const direct, tiled = gpu.Direct, gpu.Tiled
	regrouped := slices.DeleteFunc(gpu.VariantNames(), func(name string) bool { return strings.HasSuffix(name, gpu.Guarded) })
	for name, c := range map[string]struct {
		adapter          standIn
		opts             Options
		floats, integers string // the variants of the float kernels and of matmul.i8
		inexact          bool
	}{
		"software":                {standIn{software: true}, Options{}, direct, direct, false},
		"hardware":                {standIn{}, Options{}, tiled, tiled, false},
		"software that fuses":     {standIn{software: true, fuses: unguarded}, Options{}, "direct-fma", direct, false},
		"hardware that regroups":  {standIn{fuses: regrouped}, Options{}, "tiled-guarded", tiled, false},
		"exact before tolerated":  {standIn{fuses: unguarded}, Options{Tolerant: true}, "tiled-fma", tiled, false},
		"guards do not help":      {standIn{software: true, fuses: gpu.VariantNames()}, Options{}, "", direct, false},
		"the first that is close": {standIn{software: true, botches: []string{direct + gpu.FMA}, fuses: gpu.VariantNames()}, Options{Tolerant: true}, direct, direct, true},
		"direct does not compile": {standIn{software: true, fails: []string{"direct-fma", "direct-guarded"}, fuses: unguarded}, Options{}, "tiled-fma", direct, false},
		"forced":                  {standIn{software: true}, Options{Variant: "tiled-guarded"}, "tiled-guarded", tiled, false},
		"forced, and fails":       {standIn{fuses: unguarded}, Options{Variant: direct}, "", direct, false},
	} {
		g := open(t, c.adapter, c.opts)
		info := g.Info()
		got := []string{g.Variant(gpu.MatMul, nil), g.Variant(gpu.CosineTopK, nil), g.Variant(gpu.MatMulInt8, nil), g.Variant(gpu.BFS, nil)}
		if want := []string{c.floats, c.floats, c.integers, direct}; !slices.Equal(got, want) || info.IsInexact(gpu.MatMul) != c.inexact {
			t.Errorf("%s: want %q, got %q; self-test: %s", name, want, got, info.SelfTest)
		}
		if (info.Excluded == "matmul.f32, cosine.topk") != (c.floats == "") || !strings.Contains(info.SelfTest, "matmul.i8 "+c.integers) {
			t.Errorf("%s: %+v", name, info)
		}
		if c.floats != "" {
			k := byName(t, gpu.MatMul)
			input := k.Random(rand.New(rand.NewPCG(1, 1)), 2000)
			want, _, _ := k.Reference(input)
			if out, err := g.Do(k.Name, input); err != nil || bytes.Equal(out, want) == c.inexact {
				t.Errorf("%s: a job did not run in the chosen variant (error: %v)", name, err)
			}
		}
	}
	if _, err := NewGPU(standIn{}, Options{Variant: "tile"}); err == nil || !strings.Contains(err.Error(), "there are direct, ") {
		t.Errorf("an unknown variant: %v", err)
	}
}

// likeACard is fastest in Thin for few rows, in Wide for large outputs, and otherwise in Tiled.
func likeACard(variant string, m, n uint32) time.Duration {
	form, _, _ := strings.Cut(variant, "-")
	switch {
	case form == gpu.Thin && m <= 8, form == gpu.Wide && m*n > 1<<21:
		return time.Millisecond
	case form == gpu.Tiled:
		return 2 * time.Millisecond
	}
	return 3 * time.Millisecond
}

// productVariants returns the variants of a product of one row, of a square one, and of a large one.
func productVariants(g *GPU) (names []string) {
	for _, shape := range [][]uint32{{1, 4096, 4096}, {512, 512, 512}, {4096, 4096, 4096}} {
		names = append(names, g.Variant(gpu.MatMul, packWords(shape)))
	}
	return names
}

func TestGPUTimesItsExactVariantsAndRemembersTheChoice(t *testing.T) {
	memory, timings := notes{}, 0
	card := standIn{driver: "1.0", took: func(variant string, m, n uint32) time.Duration { timings++; return likeACard(variant, m, n) }}
	expect := func(what string, a standIn, timed bool, want ...string) {
		t.Helper()
		timings = 0
		if got := productVariants(open(t, a, Options{Memory: memory})); !slices.Equal(got, want) || timings > 0 != timed {
			t.Errorf("%s: want %q, got %q after %d timings", what, want, got, timings)
		}
	}
	expect("at first", card, true, "thin", "tiled", "wide")
	expect("again", card, false, "thin", "tiled", "wide")

	wrongAtAnEdge := card
	wrongAtAnEdge.spoils = func(variant string, m, _, _ uint32) bool { return strings.HasPrefix(variant, gpu.Wide) && m == 129 }
	expect("the remembered variant is wrong at the edge of its tile", wrongAtAnEdge, true, "thin", "tiled", "tiled")

	card.driver = "2.0"
	expect("with another driver", card, true, "thin", "tiled", "wide")
	for key := range memory {
		memory[key] = []byte(`{"matmul.f32": ["thin", "fastest", "wide", "wide"], "cosine.topk": [], "matmul.i8": ["thin"]}`)
	}
	expect("with a damaged memory", card, true, "thin", "tiled", "wide")
}

func TestTheCacheFolderRemembers(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	var c cacheFolder
	c.Remember("a", []byte("text"))
	if string(c.Recall("a")) != "text" || c.Recall("b") != nil {
		t.Errorf("got %q and %q", c.Recall("a"), c.Recall("b"))
	}
}

func TestFindAdapter(t *testing.T) {
	list := []Info{{Adapter: "NVIDIA GeForce RTX 3080"}, {Adapter: "llvmpipe (LLVM 15.0.6, 256 bits)"}}
	for name, want := range map[string]int{"": 0, "1": 0, "2": 1, "LLVMpipe": 1, "3080": 0, "3": -1, "0": -1, "radeon": -1} {
		got, err := FindAdapter(list, name)
		if want < 0 && (err == nil || !strings.Contains(err.Error(), "2 (llvmpipe")) || want >= 0 && (err != nil || got != want) {
			t.Errorf("%q: want %d, got %d (error: %v)", name, want, got, err)
		}
	}
}
