package device

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// keptJob returns a job with an operand, and the Reference's output.
func keptJob(t testing.TB, kernel string, shape [3]uint32) (Job, []byte) {
	t.Helper()
	job, err := shapeClass{sample: shape}.sampleJob(kernel)
	if err != nil {
		t.Fatal(err)
	}
	job.Timed = false
	return job, newCase(kernel, slices.Concat(job.Input, job.Operand.data), "").want
}

// agreeWithKeptOperand runs a job, and then another with the same operand.
func agreeWithKeptOperand(t *testing.T, d *GPU, kernel string, shape [3]uint32) {
	t.Helper()
	job, want := keptJob(t, kernel, shape)
	other := job
	other.Input = slices.Concat(job.Input[:12], make([]byte, len(job.Input)-12))
	if _, _, err := d.Run(other); err != nil {
		t.Fatal(err)
	}
	if got, _, err := d.Run(job); err != nil || !bytes.Equal(got, want) {
		t.Errorf("%s of %v, with the operand kept: the output differs from the Reference's (error: %v)", kernel, shape, err)
	}
	for _, each := range []Device{&composite{members: []Device{d}}, NewCPU()} {
		if got, err := DoWith(each, job.Input, job.Operand); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s of %v: DoWith on %s differs from the Reference (error: %v)", kernel, shape, each.Info(), err)
		}
	}
	if got, err := NewCPU().Do(kernel, slices.Concat(job.Input, job.Operand.data)); err != nil || !bytes.Equal(got, want) {
		t.Errorf("%s of %v: the CPU's output differs from the Reference's (error: %v)", kernel, shape, err)
	}
}

func TestKeptOperandsAgreeWithReference(t *testing.T) {
	d := needs(t, OpenWebGPU, Options{}).(*GPU)
	for _, kernel := range []string{gpu.MatMul, gpu.MatMulInt8} {
		agreeWithKeptOperand(t, d, kernel, [3]uint32{3, 2100, 517}) // more than one chunk of staging memory
		agreeWithKeptOperand(t, d, kernel, [3]uint32{1, 2048, 64})  // whole tiles only
	}
	agreeWithKeptOperand(t, d, gpu.CosineTopK, [3]uint32{300, 77, 9})

	// The same bytes can be matrices of two shapes.
	job, _ := keptJob(t, gpu.MatMul, [3]uint32{2, 6, 10})
	for _, shape := range [][3]uint32{{2, 6, 10}, {4, 3, 20}} {
		job.Input = slices.Concat(packWords(shape[:]), job.Input[12:])
		want := newCase(gpu.MatMul, slices.Concat(job.Input, job.Operand.data), "").want
		if got, _, err := d.Run(job); err != nil || !bytes.Equal(got, want) {
			t.Errorf("as %v: the output differs from the Reference's (error: %v)", shape, err)
		}
	}
}

func TestLayersOfALanguageModel(t *testing.T) {
	slow.Skip(t)
	d := needs(t, OpenWebGPU, Options{}).(*GPU)
	agreeWithKeptOperand(t, d, gpu.MatMul, [3]uint32{128, 4096, 4096})
	agreeWithKeptOperand(t, d, gpu.MatMul, [3]uint32{1, 4096, 4096})
	agreeWithKeptOperand(t, d, gpu.MatMulInt8, [3]uint32{1, gpu.MaxSide, 8192}) // the largest operands
	agreeWithKeptOperand(t, d, gpu.MatMul, [3]uint32{1, 2048, gpu.MaxSide})
	agreeWithKeptOperand(t, d, gpu.CosineTopK, [3]uint32{1 << 16, 512, 10})
	agreeWithKeptOperand(t, d, gpu.MatMul, [3]uint32{gpu.MaxSide, 1, 2048}) // the largest output
}

func TestInvalidOperandsAreRefused(t *testing.T) {
	job, _ := keptJob(t, gpu.MatMul, [3]uint32{2, 3, 4})
	nan := binary.LittleEndian.AppendUint32(nil, math.Float32bits(float32(math.NaN())))
	operand := func(kernel string, data []byte) error { _, err := NewOperand(kernel, data); return err }
	with := func(kernel string, head ...[]byte) error {
		_, err := Job{Kernel: kernel, Input: slices.Concat(head...), Operand: job.Operand}.lower()
		return err
	}
	for want, err := range map[string]error{
		"element 1 is NaN":               operand(gpu.MatMul, slices.Concat(make([]byte, 4), nan)),
		"it has no operand":              operand(gpu.BFS, nan),
		"the operand has 0 bytes":        operand(gpu.MatMul, nil),
		"it must have 1 to 134217728":    operand(gpu.MatMulInt8, make([]byte, gpu.MaxBuffer+1)),
		"element 5 is NaN":               with(gpu.MatMul, job.Input[:32], nan),
		"operand is one of matmul.f32":   with(gpu.CosineTopK, job.Input),
		"68 bytes follow the header":     with(gpu.MatMul, job.Input[:32]),
		"48 bytes; the header announces": with(gpu.MatMul, packWords([]uint32{4, 3, 2}), job.Input[12:]),
	} {
		if _, ok := errors.AsType[*gpu.InputError](err); !ok || !strings.Contains(err.Error(), want) {
			t.Errorf("want an InputError with %q, got %v", want, err)
		}
	}
}

// Jobs that arrive together share submissions and the pooled buffers, and each must get its own result.
func TestConcurrentJobsAgreeWithReference(t *testing.T) {
	d := needs(t, OpenWebGPU, Options{})
	var wait sync.WaitGroup
	for caller := range 8 {
		wait.Go(func() {
			r := rand.New(rand.NewPCG(uint64(caller), 1))
			for _, k := range gpu.All() {
				c := newCase(k.Name, k.Random(r, 1+r.IntN(300)), "")
				if got, err := d.Do(k.Name, c.input); d.Has(k.Name) && (err != nil || !bytes.Equal(got, c.want)) {
					t.Errorf("%s: the output differs from the Reference's (error: %v)", k.Name, err)
				}
			}
		})
	}
	wait.Wait()
}
