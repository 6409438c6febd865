//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// The job's dispatches are repeated more and more often, until one job outlasts the library's own 5 s wait.
func TestLongJobIsComplete(t *testing.T) {
	slow.Skip(t) // it keeps the GPU busy for more than 5 s
	a := untested(t).(*queued)
	draw := rand.New(rand.NewPCG(5, 5))
	input := gpu.EncodeMatMul(512, 512, 512, func() float32 { return draw.Float32() + 1 })
	want, err := NewCPU().Do(gpu.MatMul, input)
	if err != nil {
		t.Fatal(err)
	}
	job, err := Job{Kernel: gpu.MatMul, Variant: gpu.Direct + gpu.Guarded, Input: input}.lower()
	if err != nil {
		t.Fatal(err)
	}
	for took := time.Duration(0); took < 6*time.Second; {
		job.Program.Passes = slices.Repeat(job.Program.Passes, 3)
		began := time.Now()
		got, _, err := a.queue.Run(job)
		took = time.Since(began)
		if err != nil || !matches(!a.Info().Software, byName(t, gpu.MatMul), input, got, want) {
			t.Fatalf("after %v: error %v, %d of %d bytes are zero", took, err, bytes.Count(got, []byte{0}), len(want))
		}
	}
}
