package bench

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// GPUShape is the header of a job: m, k and n of a matrix product, or n, dim and k of cosine.topk.
type GPUShape [3]uint32

// ParseGPUShape parses three numbers such as 32x768x3072.
func ParseGPUShape(text string) (shape GPUShape, err error) {
	sides := strings.Split(strings.NewReplacer("×", "x", "X", "x").Replace(text), "x")
	for i := 0; err == nil && i < min(len(sides), len(shape)); i++ {
		var side uint64
		side, err = strconv.ParseUint(strings.TrimSpace(sides[i]), 10, 32)
		shape[i] = uint32(side)
	}
	if err != nil || len(sides) != len(shape) {
		return shape, fmt.Errorf("%q is no shape: give the three sides, as in 32x768x3072", text)
	}
	return shape, nil
}

func (s GPUShape) String() string { return fmt.Sprintf("%dx%dx%d", s[0], s[1], s[2]) }

// takesShapes reports whether Shapes are jobs of a kernel. The numbers mean something else to cosine.topk, so it must be named.
func (o GPUOptions) takesShapes(kernel string) bool {
	if len(o.Kernels) == 0 {
		return isProduct(kernel)
	}
	return slices.Contains(o.Kernels, kernel) && (isProduct(kernel) || kernel == gpu.CosineTopK)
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
func shapedJob(kernel string, s GPUShape) gpuJob {
	r := rand.New(rand.NewPCG(5, 8))
	job := gpuJob{size: int(s[1] * (s[0] + s[2])), dims: s.String(), input: encode(s[:])}
	switch kernel {
	case gpu.MatMulInt8:
		job.input = appendBytes(job.input, job.size, r)
	case gpu.CosineTopK:
		job.size = int((s[0] + 1) * s[1])
		fallthrough
	default:
		job.input = appendFloats(job.input, job.size, r)
	}
	return job
}
