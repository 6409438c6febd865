package device

import (
	"fmt"
	"math/rand/v2"
	"os"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/measure/browsergpu"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestChromiumAgreesWithReference runs every variant of every kernel on Chromium's WebGPU, whose shader compiler and driver
// share no code with those of the worker. A software renderer must give the same bits; hardware may round differently.
func TestChromiumAgreesWithReference(t *testing.T) {
	if os.Getenv("BROWSER") == "off" || gpuOff() {
		t.Skip("BROWSER=off or GPU=off: the kernels are not run in Chromium")
	}
	slow.Skip(t)
	cases := shapedInputs(t)
	r := rand.New(rand.NewPCG(8, 8))
	for _, k := range gpu.All() {
		for _, size := range []int{1, 40, 1500, 40000} {
			cases = append(cases, shapedInput{fmt.Sprint("random, size ", size), k.Name, k.Random(r, size)})
		}
	}
	browser, err := browsergpu.Open(t.Context())
	if err != nil {
		t.Fatalf("%v\nIf Chromium is missing, run scripts/setup.sh, or do without: BROWSER=off", err)
	}
	defer browser.Close()
	t.Logf("%d inputs on %s in %s", len(cases), browser.Adapter, browser.Version)
	a := NewAdapter(inChromium{browser})
	for _, c := range cases {
		k := byName(t, c.kernel)
		want, _, _ := k.Reference(c.input)
		for _, v := range k.Variants {
			got, _, err := a.Run(Job{Kernel: k.Name, Variant: v.Name, Input: c.input, isTest: true})
			if err != nil || !matches(!browser.Software, k, c.input, got, want) {
				t.Errorf("%s, %s, %s: the output differs from the Reference's (error: %v)", c.kernel, v.Name, c.name, err)
			}
		}
	}
	d, err := NewGPU(a, Options{})
	if err != nil {
		t.Fatal(err)
	}
	agreeWithKeptOperand(t, d, gpu.MatMul, [3]uint32{16, 2048, 1100})
	agreeWithKeptOperand(t, d, gpu.MatMul, [3]uint32{1, 2048, 1100})
}

type inChromium struct{ *browsergpu.Browser }

func (c inChromium) Info() Info { return Info{Kind: WebGPU, Adapter: c.Adapter, Software: c.Software} }
