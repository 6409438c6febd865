package runner

import (
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Kernels describes every job that a Runner can do, by name, as a release would announce them to its nodes.
func Kernels() map[string]step.KernelInfo {
	table := map[string]step.KernelInfo{}
	for _, k := range gpu.All() {
		info := step.KernelInfo{Kind: step.KindKernel, Compare: step.CompareExact}
		if k.Model != nil {
			info.Kind = step.KindInference
		}
		switch k.Name {
		case gpu.PageRankStep:
			info.Iterable = true
		case gpu.CosineTopK: // a Runner's devices are bit-exact, but a user's GPU may fuse multiply-adds
			info.Compare, info.Tolerance = step.CompareTopK, gpu.CosineTolerance
		}
		table[k.Name] = info
	}
	return table
}
