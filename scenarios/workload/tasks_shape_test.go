package workload

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

func TestEveryTaskHasTheShape(t *testing.T) {
	source, err := newTaskSource(nil, 1, []string{gpu.MatMul, gpu.MatMulInt8, gpu.CosineTopK}, 16, "7x5x3", operandSource{})
	if err != nil {
		t.Fatal(err)
	}
	if source, err = parseTaskSource(args{list: source.args()}); err != nil { // as from a plan
		t.Fatal(err)
	}
	var last []byte
	for at := range 12 * time.Nanosecond {
		name, input, _ := source.taskAt(at)
		k, _ := gpu.Find(name)
		in, _ := k.Parse(input)
		output, _, err := k.Reference(input)
		if _, _, size := (gpu.Shape{7, 5, 3}).Sizes(name); err != nil || gpu.Shape(in.Fields) != (gpu.Shape{7, 5, 3}) || len(output) != size || bytes.Equal(input, last) {
			t.Errorf("%s: header %v, output of %d bytes, error %v", name, in.Fields, len(output), err)
		}
		last = input
	}
}

func TestBadShapesOfTasks(t *testing.T) {
	for want, work := range map[string]Tasks{
		"give the three sides":      {Shape: "32x768"},
		"give only one of them":     {Shape: "1x1x1", Size: 4},
		"bfs.u32 takes a size":      {Shape: "1x1x1", Kernels: []string{gpu.BFS}},
		"n is 100000":               {Shape: "1x1x100000"},
		"an input of matmul.f32":    {Shape: "32x768x3072"},
		"an output of matmul.i8":    {Shape: "2048x1x2048", Kernels: []string{gpu.MatMulInt8}},
		"k is 3; it must be 1 to 2": {Shape: "2x2x3", Kernels: []string{gpu.CosineTopK}},
	} {
		if _, err := work.Deeds(); err == nil || !strings.HasPrefix(err.Error(), "shape: ") || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: want an error with %q, got %v", work, want, err)
		}
	}
}
