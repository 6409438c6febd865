package bench

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// takesShapes reports whether Shapes are jobs of a kernel. The numbers mean something else to cosine.topk, so it must be named.
func (o GPUOptions) takesShapes(kernel string) bool {
	if len(o.Kernels) == 0 {
		return isProduct(kernel)
	}
	return slices.Contains(o.Kernels, kernel) && gpu.HasShapes(kernel)
}

// hasOnlyShapes reports whether the kernels and models that take no shapes have no jobs.
func (o GPUOptions) hasOnlyShapes() bool { return len(o.Shapes) > 0 && len(o.Sizes) == 0 }

// CheckShapes returns an error if a shape exceeds a kernel's limits, or if the shapes would leave a named kernel without a job.
func (o GPUOptions) CheckShapes() error {
	if len(o.Shapes) == 0 {
		return nil
	}
	shaped := where(gpu.Names(), o.takesShapes)
	for _, kernel := range o.Kernels {
		if !o.takesShapes(kernel) && (o.hasOnlyShapes() || len(shaped) == 0) {
			return fmt.Errorf("--shape: %s takes --size; shapes are for %s, %s and %s", kernel, gpu.MatMul, gpu.MatMulInt8, gpu.CosineTopK)
		}
	}
	for _, shape := range o.Shapes {
		for _, kernel := range shaped {
			if err := gpu.CheckHeader(kernel, shape); err != nil {
				return fmt.Errorf("--shape %s: %w", shape, err)
			}
		}
	}
	return nil
}

// shapedJob returns a random job of a valid shape. Saved baselines hold the times of these inputs.
func shapedJob(kernel string, s gpu.Shape) gpuJob {
	input := s.Random(kernel, rand.New(rand.NewPCG(5, 8)))
	elements := len(input) - 12
	if kernel != gpu.MatMulInt8 {
		elements /= 4
	}
	return gpuJob{size: elements, dims: s.String(), input: input}
}
