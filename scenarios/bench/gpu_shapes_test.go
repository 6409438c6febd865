package bench

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

// Both shapes have the same number of elements, and one side of each is beyond a task's limit.
func TestGPUShapesAreJobsOfTheirOwn(t *testing.T) {
	shapes := []gpu.Shape{{2, 3, 1100}, {1100, 3, 2}, {2, 3, 1100}}
	table, err := GPU(GPUOptions{Least: time.Nanosecond, Devices: []string{device.CPU}, Shapes: shapes})
	if err != nil {
		t.Fatal(err)
	}
	var jobs []string
	for _, r := range table.Rows {
		jobs = append(jobs, r.Kernel+" "+r.Shape)
	}
	want := []string{"matmul.f32 2×3 by 3×1100", "matmul.f32 1100×3 by 3×2", "matmul.i8 2×3 by 3×1100", "matmul.i8 1100×3 by 3×2"}
	if !slices.Equal(jobs, want) || strings.Count(table.String(), "size 1100x3x2: ") != 2 {
		t.Errorf("want %q, got:\n%s", want, table)
	}
	if _, err := uniqueMeasures(&table); err != nil {
		t.Error(err)
	}
}

// If the CPU device were wrong in the same way as a GPU, only the sample would show it.
func TestASampleOfALargeProductIsFromTheReference(t *testing.T) {
	for _, kernel := range []string{gpu.MatMul, gpu.MatMulInt8} {
		k, _ := gpu.FindLarge(kernel)
		input := shapedJob(kernel, gpu.Shape{70, 9, 1500}).input
		right, _, _ := k.Reference(input)
		want, err := expectLargeProduct(k, input)
		if err != nil || !want.isEqual(right) || len(want.sample) < 4*(sampledLines-2)*(sampledLines-2) {
			t.Fatalf("%s: the reference's output is not the expected one (error: %v)", kernel, err)
		}
		want.output[len(right)-1] ^= 1
		if want.isEqual(bytes.Clone(want.output)) || want.isEqual(right) || want.isEqual(right[:8]) {
			t.Errorf("%s: a wrong last element passes", kernel)
		}
	}
}

func FuzzShape(f *testing.F) {
	for _, text := range []string{"32x768x3072", "1 × 2 × 3", "1x2", "1x2x3x4", "4294967296x1x1"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		shape, err := gpu.ParseShape(text)
		if err != nil {
			return
		}
		if again, err := gpu.ParseShape(shape.String()); err != nil || again != shape {
			t.Errorf("%q gives %v, and then %v (error: %v)", text, shape, again, err)
		}
		_ = GPUOptions{Shapes: []gpu.Shape{shape}}.CheckShapes()
	})
}
