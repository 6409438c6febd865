//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	_ "embed"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

//go:embed testdata/matmul-4c0cc62.wgsl
var releasedMatMulSource string

// lowerReleasedMatMul is the Lower of matmul.f32 at commit 4c0cc62.
func lowerReleasedMatMul(input []byte) (*gpu.Program, error) {
	in, err := gpu.DecodeMatMul(input)
	if err != nil {
		return nil, err
	}
	b, size := 12+4*len(in.A), 4*in.M*in.N
	return &gpu.Program{
		Source:  releasedMatMulSource,
		Buffers: []gpu.Buffer{{Data: input[:12]}, {Data: input[12:b]}, {Data: input[b:]}, {Size: size}},
		Passes:  []gpu.Pass{{Entry: "main", Bind: []int{0, 1, 2, 3}, Groups: [3]uint32{uint32(in.N+31) / 32, uint32(in.M+31) / 32, 1}}},
		Output:  3, Size: size,
	}, nil
}

// BenchmarkMatMulShader times whole jobs of 1024³ with the shader of commit 4c0cc62 and with the present one, in turns.
// Both must give the Reference's result.
func BenchmarkMatMulShader(b *testing.B) {
	const side = 1024
	r := rand.New(rand.NewPCG(1, 1))
	input := gpu.EncodeMatMul(side, side, side, func() float32 { return r.Float32() - 0.5 })
	devices := []Device{needs(b, OpenWebGPU, Options{Tolerant: true, Variant: gpu.Direct, Env: []string{"LGOS_TEST_WORKER=released-matmul"}}), needs(b, OpenWebGPU, Options{Tolerant: true})}
	want, work, _ := byName(b, gpu.MatMul).Reference(input)
	var took [2]time.Duration
	for b.Loop() {
		for i, d := range devices {
			began := time.Now()
			got, err := d.Do(gpu.MatMul, input)
			took[i] += time.Since(began)
			if err != nil || !matches(d.Info().Inexact, byName(b, gpu.MatMul), input, got, want) {
				b.Fatalf("shader %d differs from the Reference (error: %v)", i, err)
			}
		}
	}
	flop := 2 * float64(work) * float64(b.N)
	b.Log(devices[1].Info())
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(flop/float64(took[0]), "released-GFLOP/s")
	b.ReportMetric(flop/float64(took[1]), "GFLOP/s")
	b.ReportMetric(float64(took[0])/float64(took[1]), "speedup")
}
