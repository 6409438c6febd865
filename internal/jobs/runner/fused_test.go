package runner

import (
	"bytes"
	"encoding/binary"
	"math"
	"math/rand/v2"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/node/compute"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestFusedStaysWithinTheTolerance checks that the noise changes bits and the order of ties, but no score by much, and that
// it spares exact kernels.
func TestFusedStaysWithinTheTolerance(t *testing.T) {
	plain := New(device.NewCPU())
	fused, r := NewFused(plain), rand.New(rand.NewPCG(1, 2))
	both := func(name string) (want, got []byte) {
		k, _ := gpu.Find(name)
		job := &step.Run{Kernel: name, Input: k.Random(r, 400)}
		want, _, _, _ = plain.Do(job)
		got, _, _, err := fused.Do(job)
		if again, _, _, _ := fused.Do(job); err != nil || len(got) != len(want) || !bytes.Equal(again, got) {
			t.Fatalf("%s: %x, then %x, for %x: %v", name, got, again, want, err)
		}
		return want, got
	}
	score := func(b []byte) float64 { return float64(math.Float32frombits(binary.LittleEndian.Uint32(b[4:]))) }
	differing, reordered := 0, 0
	for range 40 {
		if want, got := both(gpu.MatMul); !bytes.Equal(want, got) {
			t.Fatal("an exact kernel has noise")
		}
		want, got := both(gpu.CosineTopK)
		if !bytes.Equal(want, got) {
			differing++
		}
		for at := 0; at < len(want); at += 8 {
			if d := math.Abs(score(want[at:]) - score(got[at:])); d > gpu.CosineTolerance/100 {
				t.Fatalf("score %d moved by %v", at/8, d)
			}
			if !bytes.Equal(want[at:at+4], got[at:at+4]) {
				reordered++
			}
		}
	}
	if differing < 30 || reordered == 0 {
		t.Errorf("%d of 40 outputs differ, and %d entries changed places", differing, reordered)
	}
}

// rounding is a device whose floating-point results differ from the reference's in the last place.
type rounding struct{ device.Device }

func (r rounding) Do(kernel string, input []byte) ([]byte, error) {
	out, err := r.Device.Do(kernel, input)
	if err == nil && (kernel == gpu.MatMul || kernel == gpu.CosineTopK) {
		out[len(out)-4] ^= 1
	}
	return out, err
}

func (r rounding) Info() device.Info {
	info := r.Device.Info()
	info.Inexact = gpu.MatMul + ", " + gpu.CosineTopK
	return info
}

// A GPU that rounds differently gets only the jobs that no task compares byte for byte. The simulated one spares the same.
func TestAnInexactDeviceGetsOnlyJobsWithATolerance(t *testing.T) {
	if maxPublicInput != compute.MaxInput {
		t.Fatalf("a public task's input has up to %d bytes, not %d", compute.MaxInput, maxPublicInput)
	}
	d := rounding{device.NewCPU()}
	for _, c := range []struct {
		kernel  string
		size    int
		rounded bool
	}{{gpu.CosineTopK, 20_000, true}, {gpu.CosineTopK, 8000, false}, {gpu.MatMul, 100_000, false}, {gpu.PrefixSum, 20_000, false}} {
		k, _ := gpu.Find(c.kernel)
		job := &step.Run{Kernel: c.kernel, Input: k.Random(rand.New(rand.NewPCG(1, 2)), c.size)}
		want, _, _ := k.Reference(job.Input)
		got, _, exact, err := New(d).Do(job)
		if err != nil || bytes.Equal(got, want) == c.rounded || exact == c.rounded {
			t.Errorf("%+v: equal bits %t, called exact %t, error %v", c, bytes.Equal(got, want), exact, err)
		}
		got, _, _, err = NewFusedTab(New(device.NewCPU())).Do(job)
		if err != nil || bytes.Equal(got, want) == c.rounded {
			t.Errorf("%+v, simulated: equal bits %t, error %v", c, bytes.Equal(got, want), err)
		}
	}
}
