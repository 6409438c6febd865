package device

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// untested starts a worker without the self-test, which compiles every shader.
func untested(t *testing.T, env ...string) Adapter {
	t.Helper()
	w := &webgpu{}
	needs(t, func(o Options) (Device, error) {
		w.opts = o
		return &shaders{Adapter: w}, w.start()
	}, Options{Env: env})
	return w
}

// Hardware may round differently, even in a guarded variant.
func TestEveryVariantAgreesWithReference(t *testing.T) {
	a := untested(t)
	inexact := !a.Info().Software || os.Getenv(regroupingEnvVar) != ""
	cases := shapedInputs(t)
	r := rand.New(rand.NewPCG(8, 8))
	for _, k := range gpu.All() {
		for _, size := range []int{1, 40, 1500, 40000} {
			cases = append(cases, shapedInput{"random", k.Name, k.Random(r, size)})
		}
	}
	for _, c := range cases {
		k := byName(t, c.kernel)
		if len(k.Variants) == 1 {
			continue
		}
		want, _, _ := k.Reference(c.input)
		for _, v := range k.Variants {
			got, _, err := a.Run(Job{Kernel: k.Name, Variant: v.Name, Input: c.input})
			if err != nil || !matches(inexact, k, c.input, got, want) {
				t.Errorf("%s, %s, %s: the output differs from the Reference's (error: %v)", c.kernel, v.Name, c.name, err)
			}
		}
	}
}

// standIn is an adapter that computes on the CPU, and misbehaves in some variants.
type standIn struct {
	software              bool
	fuses, fails, botches []string
}

func (s standIn) Info() Info { return Info{Kind: WebGPU, Adapter: "stand-in", Software: s.software} }

func (standIn) Close() error { return nil }

func (s standIn) Run(job Job) ([]byte, Phases, error) {
	d := NewCPU()
	switch {
	case slices.Contains(s.fails, job.Variant):
		return nil, Phases{}, errors.New("the shader does not compile")
	case slices.Contains(s.botches, job.Variant):
		d = damaged{d, job.Kernel, func(out []byte) { out[len(out)-1] ^= 0x40 }}
	case slices.Contains(s.fuses, job.Variant):
		d = fusing{d, 1}
	}
	out, err := d.Do(job.Kernel, job.Input)
	return out, Phases{}, err
}

func TestGPUTakesTheFirstVariantThatPasses(t *testing.T) {
	const direct, directGuarded, tiled, tiledGuarded = gpu.Direct, gpu.DirectGuarded, gpu.Tiled, gpu.TiledGuarded
	unguarded := []string{direct, tiled}
	for name, c := range map[string]struct {
		adapter          standIn
		opts             Options
		floats, integers string // the variants of the float kernels and of matmul.i8
		inexact          bool
	}{
		"software":                {standIn{software: true}, Options{}, direct, direct, false},
		"hardware":                {standIn{}, Options{}, tiled, tiled, false},
		"software that fuses":     {standIn{software: true, fuses: unguarded}, Options{}, directGuarded, direct, false},
		"hardware that fuses":     {standIn{fuses: unguarded}, Options{}, tiledGuarded, tiled, false},
		"exact before tolerated":  {standIn{fuses: unguarded}, Options{Tolerant: true}, tiledGuarded, tiled, false},
		"guards do not help":      {standIn{fuses: gpu.VariantNames()}, Options{}, "", tiled, false},
		"the first that is close": {standIn{botches: []string{tiled}, fuses: gpu.VariantNames()}, Options{Tolerant: true}, tiledGuarded, direct, true},
		"tiles do not compile":    {standIn{fails: []string{tiled, tiledGuarded}, fuses: unguarded}, Options{}, directGuarded, direct, false},
		"forced":                  {standIn{software: true}, Options{Variant: tiledGuarded}, tiledGuarded, tiled, false},
		"forced, and fails":       {standIn{fuses: unguarded}, Options{Variant: direct}, "", direct, false},
	} {
		g, err := NewGPU(c.adapter, c.opts)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		info := g.Info()
		got := []string{g.Variant(gpu.MatMul), g.Variant(gpu.CosineTopK), g.Variant(gpu.MatMulInt8), g.Variant(gpu.BFS)}
		if want := []string{c.floats, c.floats, c.integers, direct}; !slices.Equal(got, want) || info.Inexact != c.inexact {
			t.Errorf("%s: want %q, got %q; self-test: %s", name, want, got, info.SelfTest)
		}
		if (info.Excluded == "matmul.f32, cosine.topk") != (c.floats == "") || !strings.HasSuffix(info.SelfTest, "matmul.i8 "+c.integers) {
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

func TestTimedJobHasPhasesAndTheSameOutput(t *testing.T) {
	a := untested(t)
	k := byName(t, gpu.MatMulInt8)
	input := k.Random(rand.New(rand.NewPCG(2, 2)), 5000)
	want, _, _ := k.Reference(input)
	began := time.Now()
	got, p, err := a.Run(Job{Kernel: k.Name, Input: input, Timed: true})
	if err != nil || !bytes.Equal(got, want) {
		t.Errorf("the output differs from the Reference's (error: %v)", err)
	}
	if min(p.Upload, p.Compute, p.Readback) <= 0 || p.Upload+p.Compute+p.Readback > time.Since(began) {
		t.Errorf("want three parts of %v, got %+v", time.Since(began), p)
	}
	g := &GPU{shaders: &shaders{Adapter: a}}
	if peaks, err := g.Peaks(0); err != nil || peaks.Arithmetic <= 0 || peaks.Bandwidth <= 0 {
		t.Errorf("peaks %+v, error %v", peaks, err)
	}
}

// steady is an adapter that runs the probes at a fixed rate, after a latency.
type steady struct {
	standIn
	rate  float64
	cheat bool
}

func (s steady) Run(job Job) ([]byte, Phases, error) {
	program, err := job.Lower()
	if err != nil {
		return nil, Phases{}, err
	}
	p, _ := findProbe(job.Kernel)
	_, work, last := p.at(int(job.Input[0]))
	if s.cheat {
		last = 0
	}
	took := 50*time.Microsecond + time.Duration(work/s.rate*1e9)
	return append(make([]byte, program.Size-4), packWords([]uint32{last})...), Phases{Compute: took}, nil
}

func TestPeaksOutgrowTheLatencyAndAreChecked(t *testing.T) {
	for _, rate := range []float64{1e9, 1e12} {
		peaks, err := (&GPU{shaders: &shaders{Adapter: steady{rate: rate}}}).Peaks(20 * time.Millisecond)
		if err != nil || min(peaks.Arithmetic, peaks.Bandwidth) < 0.99*rate || max(peaks.Arithmetic, peaks.Bandwidth) > rate {
			t.Errorf("want %g, got %+v (error: %v)", rate, peaks, err)
		}
	}
	if _, err := (&GPU{shaders: &shaders{Adapter: steady{rate: 1e9, cheat: true}}}).Peaks(0); err == nil {
		t.Error("a probe with a wrong result gave a peak")
	}
}
