package runner

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const copyTolerance = 1e-4

// copyKernel returns a set with a kernel that copies two floats.
func copyKernel(t *testing.T) *gpu.Set {
	set, err := gpu.NewSet(gpu.Custom{
		Name: "copy", WGSL: "// not compiled here", Compare: gpu.Tolerance(copyTolerance),
		Sizes:     func([]uint32) (gpu.Sizes, error) { return gpu.Sizes{Data: 8, Output: 8}, nil },
		Reference: func(_ []uint32, data []byte) []byte { return slices.Clone(data) },
		Random:    func(*rand.Rand, int) ([]uint32, []byte) { return nil, make([]byte, 8) },
	})
	if err != nil {
		t.Fatal(err)
	}
	return set
}

// offBy is a GPU that has passed its self-test bit for bit, and then adds to the first number of an output.
type offBy struct {
	device.Device
	error float32
}

func (offBy) Info() device.Info { return device.Info{Kind: device.WebGPU} }

func (d offBy) Do(kernel string, input []byte) ([]byte, error) {
	out, err := d.Device.Do(kernel, input)
	x := gpu.DecodeFloats(out)
	x[0] += d.error
	return gpu.EncodeFloats(x), err
}

func TestACustomKernelHasTheReferencesBitsOnEveryDevice(t *testing.T) {
	job := &step.Run{Kernel: "copy", Input: gpu.EncodeFloats([]float32{1, 2})}
	for offset, failure := range map[float32]string{copyTolerance / 4: "", copyTolerance: "copy differs from its reference"} {
		set := copyKernel(t)
		r := New(offBy{device.NewCPUWith(set), offset})
		r.Kernels = set
		out, work, exact, err := r.Do(job)
		if err != nil || !bytes.Equal(out, job.Input) || work != 4 || !exact {
			t.Errorf("off by %g: output %x, work %d, exact %t, error %v", offset, out, work, exact, err)
		}
		if got := r.Stats().Failure; !strings.HasPrefix(got, failure) || (got == "") != (failure == "") {
			t.Errorf("off by %g: want the failure %q, got %q", offset, failure, got)
		}
	}
}

func TestFusedKeepsWithinACustomTolerance(t *testing.T) {
	r := New(device.NewCPU())
	r.Kernels = copyKernel(t)
	fused, changed := NewFused(r), 0
	for i := range 20 {
		job := &step.Run{Kernel: "copy", Input: gpu.EncodeFloats([]float32{float32(i), 1e6 + float32(i)})}
		out, _, _, err := fused.Do(job)
		if err != nil || !gpu.Tolerance(copyTolerance/2).Same(out, job.Input) {
			t.Fatalf("got %v for %v, error %v", gpu.DecodeFloats(out), gpu.DecodeFloats(job.Input), err)
		}
		if !bytes.Equal(out, job.Input) {
			changed++
		}
	}
	if changed < 10 {
		t.Errorf("only %d of 20 outputs have noise", changed)
	}
}
