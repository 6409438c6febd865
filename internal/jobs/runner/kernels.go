package runner

import (
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/run/jobinput"
	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Kernels describes every job that a Runner can do, by name, as a release would announce them to its nodes.
func Kernels() map[string]step.KernelInfo { return KernelsWith(nil) }

// KernelsWith is Kernels for a Runner that has a set's Custom kernels.
func KernelsWith(kernels *gpu.Set) map[string]step.KernelInfo {
	table := map[string]step.KernelInfo{agent.StepJob: {Kind: step.KindAgent, Compare: step.CompareExact}}
	for _, k := range kernels.All() {
		info := describe(k)
		if k.IsCustom {
			info.Check = new(jobinput.OfKernel(k))
		}
		table[k.Name] = info
	}
	for _, job := range gpu.ModelJobs() {
		// Rounding can decide a near tie between two tokens, and the texts then have nothing in common from there on.
		table[job] = step.KernelInfo{Kind: step.KindInference, Compare: step.CompareExact, Unstable: true}
		if gpu.Embeds(job) {
			table[job] = step.KernelInfo{Kind: step.KindInference, Compare: step.CompareTolerance, Tolerance: gpu.EmbeddingTolerance}
		}
	}
	return jobinput.WithChecks(table)
}

func describe(k gpu.Kernel) step.KernelInfo {
	info := step.KernelInfo{Kind: step.KindKernel, Compare: step.CompareExact}
	if k.Model != nil {
		info.Kind = step.KindInference
	}
	switch {
	case k.Name == gpu.PageRankStep:
		info.Iterable = true
	case k.Name == gpu.CosineTopK: // a simulation's devices are bit-exact, but a tab's GPU may fuse multiply-adds
		info.Compare, info.Tolerance = step.CompareTopK, gpu.CosineTolerance
	case k.Compare.Tolerance > 0:
		info.Compare, info.Tolerance = step.CompareTolerance, k.Compare.Tolerance
	}
	return info
}

// maxPublicInput is the largest input of a public task. Its workers' results are compared byte for byte, whatever the job.
const maxPublicInput = 32 << 10

// MayRound reports whether a device that rounds differently from the reference may run a floating-point kernel on this
// input. A job does not say which task it is for, so one that is small enough for a public task must be exact.
func MayRound(k gpu.Kernel, input []byte) bool { return mayRound(describe(k), input) }

func mayRound(info step.KernelInfo, input []byte) bool {
	return len(input) > maxPublicInput && info.Tolerance > 0
}
