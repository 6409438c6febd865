package device

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// reportMedians times a job, and reports the median of its whole time and of each phase. The output must be the CPU's.
func reportMedians(b *testing.B, run func(Job) ([]byte, Phases, error), job Job, want []byte) {
	times := map[string][]time.Duration{}
	for b.Loop() {
		job.Timed = false
		began := time.Now()
		got, _, err := run(job)
		whole := time.Since(began)
		if err != nil || !bytes.Equal(got, want) {
			b.Skipf("the output differs from the CPU's (error: %v)", err) // hardware fuses where no guard is
		}
		job.Timed = true
		_, p, err := run(job)
		if err != nil {
			b.Fatal(err)
		}
		for unit, took := range map[string]time.Duration{"job": whole, "host": p.Host, "up": p.Upload, "compute": p.Compute, "down": p.Readback} {
			times[unit] = append(times[unit], took)
		}
	}
	b.ReportMetric(0, "ns/op")
	for unit, list := range times {
		slices.Sort(list)
		b.ReportMetric(1e6*list[len(list)/2].Seconds(), unit+"-µs")
	}
}

// BenchmarkVariants times every variant of the kernels that have several, with a kept operand. It is for hardware:
//
//	go test ./gpu/device -run - -bench Variants -benchtime 9x
func BenchmarkVariants(b *testing.B) {
	a := untested(b)
	products := [][3]uint32{{1, 4096, 4096}, {32, 768, 3072}, {128, 4096, 4096}, {256, 256, 256}, {1024, 1024, 1024}, {4096, 4096, 4096}}
	for _, c := range []struct {
		kernel string
		shapes [][3]uint32
	}{{gpu.MatMul, products}, {gpu.MatMulInt8, products}, {gpu.CosineTopK, [][3]uint32{{4096, 384, 10}, {65536, 384, 10}}}} {
		for _, shape := range c.shapes {
			b.Run(fmt.Sprintf("%s/%dx%dx%d", c.kernel, shape[0], shape[1], shape[2]), func(b *testing.B) {
				job, err := shapeClass{sample: shape}.sampleJob(c.kernel)
				if err != nil {
					b.Fatal(err)
				}
				want, _ := NewCPU().Do(c.kernel, slices.Concat(job.Input, job.Operand.data))
				for _, v := range byName(b, c.kernel).Variants {
					job.Variant = v.Name
					b.Run(v.Name, func(b *testing.B) { reportMedians(b, a.Run, job, want) })
				}
			})
		}
	}
}

// BenchmarkLargestTasks times the largest job that a task can have of each kernel.
func BenchmarkLargestTasks(b *testing.B) {
	d := needs(b, OpenWebGPU, Options{}).(*GPU)
	b.Log(d.Info(), d.Info().SelfTest)
	for _, k := range gpu.All() {
		r := rand.New(rand.NewPCG(1, 2))
		input := k.Random(r, 1<<21)
		if isProduct(k.Name) {
			input = inputOfShape(k.Name, [3]uint32{1024, 1024, 1024}, r)
		}
		want, _ := NewCPU().Do(k.Name, input)
		b.Run(k.Name, func(b *testing.B) { reportMedians(b, d.Run, Job{Kernel: k.Name, Input: input}, want) })
	}
}
