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

// largeJob returns a job with an operand.
func largeJob(kernel string, shape gpu.Shape, seed uint64) *step.Run {
	input := shape.Random(kernel, rand.New(rand.NewPCG(seed, 1)))
	head, _, _ := shape.Sizes(kernel)
	return &step.Run{Kernel: kernel, Input: input[:head], Operand: input[head:], Large: true}
}

func TestLargeJobsAgreeWithReference(t *testing.T) {
	for _, d := range []device.Device{device.NewCPU(), &counting{Device: device.NewCPU(), broken: true}} {
		r := New(d)
		for _, kernel := range []string{gpu.MatMul, gpu.MatMulInt8, gpu.CosineTopK} {
			k, _ := gpu.FindLarge(kernel)
			job := largeJob(kernel, gpu.Shape{5, 1100, 3}, 1)
			other := *job // the same head and hash, so only the bytes of the operand tell them apart
			other.Operand = largeJob(kernel, gpu.Shape{5, 1100, 3}, 2).Operand
			whole := &step.Run{Kernel: kernel, Input: slices.Concat(job.Input, job.Operand), Large: true}
			for _, job := range []*step.Run{job, &other, whole, job} {
				want, wantWork, _ := k.Reference(slices.Concat(job.Input, job.Operand))
				if out, work, exact, err := r.Do(job); err != nil || !exact || work != wantWork || !bytes.Equal(out, want) {
					t.Errorf("%s: work %d, want %d; exact %v; error %v", kernel, work, wantWork, exact, err)
				}
			}
		}
		if r.Operands.serial != 6 {
			t.Errorf("want 6 operands validated, got %d", r.Operands.serial)
		}
	}
}

func TestInvalidLargeJobs(t *testing.T) {
	short, infinite, old := largeJob(gpu.MatMul, gpu.Shape{1, 2, 2}, 1), largeJob(gpu.MatMul, gpu.Shape{1, 2, 2}, 1), largeJob(gpu.MatMulInt8, gpu.Shape{1, 1025, 1}, 1)
	short.Operand = short.Operand[4:]
	copy(infinite.Operand, "\x00\x00\x80\x7f")
	for want, job := range map[string]*step.Run{
		"20 bytes follow the header; it announces 24": short,
		"element 0 is +Inf":                           infinite,
		"it takes no operand":                         {Kernel: gpu.PrefixSum, Operand: []byte{1}, Large: true},
		"a task's output has at most":                 largeJob(gpu.MatMulInt8, gpu.Shape{2048, 1, 2048}, 1),
		"k is 1025; it must be 1 to 1024":             {Kernel: old.Kernel, Input: slices.Concat(old.Input, old.Operand)}, // as v0.7 was told
	} {
		if _, work, _, err := New(device.NewCPU()).Do(job); err == nil || work != 0 || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error with %q and no work, got %v and %d", want, err, work)
		}
	}
}

func TestOperandsAreBounded(t *testing.T) {
	r := New(device.NewCPU())
	for seed := range uint64(maxOperands + 5) {
		if _, _, _, err := r.Do(largeJob(gpu.MatMulInt8, gpu.Shape{1, 4, 4}, seed)); err != nil {
			t.Fatal(err)
		}
	}
	if len(r.Operands.kept) != maxOperands {
		t.Errorf("want %d operands kept, got %d", maxOperands, len(r.Operands.kept))
	}
}
