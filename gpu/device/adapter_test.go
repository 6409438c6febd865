package device

import (
	"bytes"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// untested starts a worker without the self-test, which compiles every shader.
func untested(t testing.TB, env ...string) Adapter {
	t.Helper()
	w := &webgpu{}
	a := NewAdapter(w)
	needs(t, func(o Options) (Device, error) {
		w.opts = o
		return &shaders{Adapter: a}, w.start()
	}, Options{Env: env})
	return a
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
			if testing.Short() && v.Form != gpu.Direct && k.Floats && !strings.HasSuffix(v.Name, gpu.FMA) { // they compile slowly
				continue
			}
			got, _, err := a.Run(Job{Kernel: k.Name, Variant: v.Name, Input: c.input, isTest: true})
			if err != nil || !matches(inexact, k, c.input, got, want) {
				t.Errorf("%s, %s, %s: the output differs from the Reference's (error: %v)", c.kernel, v.Name, c.name, err)
			}
		}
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
	if min(p.Host, p.Upload, p.Compute, p.Readback) <= 0 || p.Upload+p.Compute+p.Readback > time.Since(began) {
		t.Errorf("want four parts of %v, got %+v", time.Since(began), p)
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
	p, _ := findProbe(job.Kernel)
	program, work, last := p.at(int(job.Input[0]))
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
