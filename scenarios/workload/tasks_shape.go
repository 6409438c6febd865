package workload

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// maxTaskBytes is the node's limit for the input of a private task, and for its output.
const maxTaskBytes = 8 << 20

func (t *Tasks) checkShape() error {
	if t.Shape == "" {
		return nil
	}
	if t.Size != 0 {
		return errors.New("shape: it replaces size; give only one of them")
	}
	for _, kernel := range t.kernels() {
		if _, err := shapedGenerator(kernel, t.Shape, t.Operands > 0); err != nil {
			return err
		}
	}
	return nil
}

// shapedGenerator returns the generator of a kernel's inputs of one shape, if a task can have that. They may leave their operand out.
func shapedGenerator(kernel, text string, isOperandKept bool) (inputGenerator, error) {
	shape, err := gpu.ParseShape(text)
	if err != nil {
		return nil, fmt.Errorf("shape: %w", err)
	}
	if !gpu.HasShapes(kernel) {
		return nil, fmt.Errorf("shape: %s takes a size; shapes are for %s, %s and %s", kernel, gpu.MatMul, gpu.MatMulInt8, gpu.CosineTopK)
	}
	if err := gpu.CheckHeader(kernel, shape); err != nil {
		return nil, fmt.Errorf("shape: %w", err)
	}
	head, operand, output := shape.Sizes(kernel)
	if isOperandKept {
		operand = 0
	}
	switch {
	case head+operand > maxTaskBytes && head <= maxTaskBytes:
		return nil, fmt.Errorf("shape: an input of %s would have %d bytes, and a task's may have %d (8 MiB); add operands: 1", kernel, head+operand, maxTaskBytes)
	case head+operand > maxTaskBytes:
		return nil, fmt.Errorf("shape: an input of %s would have %d bytes, and a task's may have %d (8 MiB)", kernel, head+operand, maxTaskBytes)
	case output > maxTaskBytes:
		return nil, fmt.Errorf("shape: an output of %s would have %d bytes, and a task's may have %d (8 MiB)", kernel, output, maxTaskBytes)
	}
	if isOperandKept {
		return func(r *rand.Rand, _ int) []byte { return shape.RandomHead(kernel, r) }, nil
	}
	return func(r *rand.Rand, _ int) []byte { return shape.Random(kernel, r) }, nil
}

func hasShape(s Spec) bool {
	t, ok := s.(*Tasks)
	return ok && t.Shape != ""
}

// shapeOption sets the shape in all tasks workloads. It has a default only if they all have the same.
func shapeOption(all []Spec) Option {
	var shapes []string
	for _, s := range all {
		if t, ok := s.(*Tasks); ok {
			shapes = append(shapes, t.Shape)
		}
	}
	present := ""
	if len(slices.Compact(shapes)) == 1 {
		present = shapes[0]
	}
	return Option{"shape", "sides of a private task, as in 32x768x3072, in place of its size", present, func(all []Spec, v string) error {
		if v == present {
			return nil
		}
		if _, err := gpu.ParseShape(v); err != nil {
			return err
		}
		for i, s := range all {
			if t, ok := s.(*Tasks); ok {
				shaped := *t
				shaped.Size, shaped.Shape = 0, v
				all[i] = &shaped
			}
		}
		return nil
	}}
}
