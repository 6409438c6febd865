package device

import (
	"bytes"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

const incrementSource = `
struct Header { n: u32 }
@group(0) @binding(0) var<uniform> header: Header;
@group(0) @binding(1) var<storage, read> x: array<u32>;
@group(0) @binding(2) var<storage, read_write> y: array<u32>;
@compute @workgroup_size(64)
fn main(@builtin(global_invocation_id) id: vec3<u32>) {
    if (4u * id.x < header.n) { y[id.x] = x[id.x] + 0x01010101u; }
}`

// increment adds 1 to each of n bytes, so that its sizes need not be multiples of four.
func increment(name, source string) gpu.Custom {
	return gpu.Custom{
		Name: name, Fields: 1, WGSL: source, Compare: gpu.Exact(),
		Sizes: func(h []uint32) (gpu.Sizes, error) {
			return gpu.Sizes{Data: int(h[0]), Output: int(h[0]), Workgroups: [3]uint32{h[0]/256 + 1}}, nil
		},
		Reference: func(_ []uint32, data []byte) []byte { return bytes.Map(func(r rune) rune { return r + 1 }, data) },
		Random: func(r *rand.Rand, size int) ([]uint32, []byte) {
			data := make([]byte, size)
			for i := range data {
				data[i] = byte(r.IntN(100))
			}
			return []uint32{uint32(size)}, data
		},
	}
}

// third is a kernel of floats whose shader has another constant than its reference.
func third(name, factor string, compare gpu.Comparator) gpu.Custom {
	return gpu.Custom{
		Name: name, Fields: 1, Compare: compare,
		WGSL: strings.NewReplacer("array<u32>", "array<f32>", "4u * ", "", "+ 0x01010101u", "* "+factor).Replace(incrementSource),
		Sizes: func(h []uint32) (gpu.Sizes, error) {
			return gpu.Sizes{Data: 4 * int(h[0]), Output: 4 * int(h[0]), Workgroups: [3]uint32{h[0]/64 + 1}}, nil
		},
		Reference: func(_ []uint32, data []byte) []byte {
			x := gpu.DecodeFloats(data)
			for i := range x {
				x[i] /= 3
			}
			return gpu.EncodeFloats(x)
		},
		Random: func(r *rand.Rand, size int) ([]uint32, []byte) {
			x := make([]float32, size)
			for i := range x {
				x[i] = r.Float32()
			}
			return []uint32{uint32(size)}, gpu.EncodeFloats(x)
		},
	}
}

// customOnly spares a test the self-test of the built-in kernels' shaders.
type customOnly struct{ Adapter }

func (a customOnly) Run(job Job) ([]byte, Phases, error) {
	if _, isBuiltIn := gpu.Find(job.Kernel); isBuiltIn {
		return standIn{}.Run(job)
	}
	return a.Adapter.Run(job)
}

func (customOnly) Close() error { return nil }

func TestCustomKernelsOnAGPU(t *testing.T) {
	if gpuOff() {
		t.Skip("switched off by GPU=off")
	}
	w := &webgpu{opts: self(Options{})}
	if err := w.start(); err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	adapter := customOnly{NewAdapter(w)}
	openWith := func(kernels ...gpu.Custom) (*GPU, *gpu.Set, error) {
		set, err := gpu.NewSet(kernels...)
		if err != nil {
			t.Fatal(err)
		}
		g, err := NewGPU(adapter, Options{Kernels: set, Variant: gpu.Direct})
		return g, set, err
	}

	g, set, err := openWith(
		increment("bytes", incrementSource),
		increment("wrong", strings.Replace(incrementSource, "0x01010101u", "0x01010102u", 1)),
		third("near", "0.333333", gpu.Tolerance(1e-5)),
		third("at-the-edge", "0.333326", gpu.Tolerance(1e-5)), // within the tolerance, but not within half of it
		third("strict", "0.333333", gpu.Exact()))
	if err != nil {
		t.Fatal(err)
	}
	const report = "partial: 11 kernels, bit for bit, and within a tolerance near, but wrong differs from its reference for the header [1], and"
	if i := g.Info(); i.Inexact != "near" || i.Excluded != "wrong, at-the-edge, strict" || !strings.HasPrefix(i.SelfTest, report) || set.Err() != nil {
		t.Errorf("%+v, fault %v", i, set.Err())
	}
	for _, d := range []Device{g, NewCPUWith(set)} {
		if got, err := d.Do("bytes", []byte("\x05\x00\x00\x00HAL89")); err != nil || string(got) != "IBM9:" {
			t.Errorf("%s: got %q, error %v", d.Info(), got, err)
		}
	}

	for want, source := range map[string]string{
		"no definition in scope":     strings.Replace(incrementSource, "header.n", "haeder.n", 1),
		"main must use the bindings": strings.Replace(incrementSource, "header.n", "1000u", 1),
		"'main'":                     strings.Replace(incrementSource, "fn main", "fn run", 1),
	} {
		_, set, err := openWith(increment("mine", source))
		if err == nil || set.Err() == nil || !strings.Contains(err.Error(), "compute kernel mine: its WGSL does not run") || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
		}
		t.Log(err)
	}
}
