package gpu

import (
	"slices"
	"sync"
)

// kernels lists the built-in kernels. To add one, write a Go file and a WGSL file, and list it here.
func kernels(l Limits) []Kernel {
	return []Kernel{
		matMul(l), prefixSum(), histogram(), pageRank(), classify(),
		cosineTopK(l), matMulInt8(l), bfs(), components(), pageRankStep(),
	}
}

var (
	taskKernels   = sync.OnceValue(func() []Kernel { return kernels(taskLimits) })
	deviceKernels = sync.OnceValue(func() []Kernel { return kernels(DeviceLimits) })
)

// All returns the kernels, with the limits of a task.
func All() []Kernel { return slices.Clone(taskKernels()) }

// Find returns the kernel with the given name, with the limits of a task.
func Find(name string) (Kernel, bool) { return find(taskKernels(), name) }

// FindLarge is like Find, but the kernel has the limits of a device: MaxSide and MaxBuffer.
func FindLarge(name string) (Kernel, bool) { return find(deviceKernels(), name) }

func find(list []Kernel, name string) (Kernel, bool) {
	i := slices.IndexFunc(list, func(k Kernel) bool { return k.Name == name })
	if i < 0 {
		return Kernel{}, false
	}
	return list[i], true
}

// Names returns the names of the built-in kernels.
func Names() []string { return (*Set)(nil).Names() }

// Kernel names.
const (
	MatMul    = "matmul.f32"
	PrefixSum = "prefixsum.u32"
	Histogram = "histogram.u32"
	PageRank  = "pagerank.u32"
	Classify  = "chat.classify"

	CosineTopK   = "cosine.topk"
	MatMulInt8   = "matmul.i8"
	BFS          = "bfs.u32"
	Components   = "components.u32"
	PageRankStep = "pagerank.step"
)
