package runner

import (
	"cmp"
	"encoding/binary"
	"hash/crc32"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	maxUlps    = 3 // by which Fused moves a number
	runnersUp  = 8 // entries below the last place of a top-k that may move up
	topKHeader = 8 // offset of k in the input of cosine.topk
)

// Fused is an honest device that rounds differently, like a GPU that fuses multiply-adds. For jobs whose comparator is not
// exact, it moves each number of the output by a few units in the last place, the same in every run. That reorders the near
// ties of a top-k, also across its last place. Other jobs have the Runner's results.
type Fused struct {
	runner  *Runner
	kernels map[string]step.KernelInfo
	asTab   bool // jobs have noise only where MayRound allows it
}

// NewFused returns a device that adds rounding noise to the results of r.
func NewFused(r *Runner) *Fused { return &Fused{runner: r, kernels: KernelsWith(r.Kernels)} }

// NewFusedTab is like NewFused, but spares the jobs that a tab with such a GPU gives to its CPU.
func NewFusedTab(r *Runner) *Fused {
	return &Fused{runner: r, kernels: KernelsWith(r.Kernels), asTab: true}
}

// Do computes a job, like Runner.Do.
func (f *Fused) Do(job *step.Run) (out []byte, work uint64, exact bool, err error) {
	if out, work, exact, err = f.runner.Do(job); err != nil {
		return out, work, exact, err
	}
	info := f.kernels[job.Kernel]
	if f.asTab && !job.Large && !mayRound(info, job.Input) {
		return out, work, exact, nil
	}
	switch info.Compare {
	case step.CompareTolerance:
		out = noisyFloats(out, info.Tolerance)
	case step.CompareTopK:
		out = noisyTopK(f.withRunnersUp(job, out))[:len(out)]
	}
	return out, work, exact, nil
}

// noisyFloats adds noise to each number. It spares one so large that this would exceed half of the tolerance, as no device
// that passes its self-test may.
func noisyFloats(list []byte, tolerance float64) []byte {
	noisy := slices.Clone(list)
	for at := 0; at+4 <= len(list); at += 4 {
		number, exact := noisy[at:at+4], list[at:at+4]
		addNoise(number, exact)
		if !gpu.Tolerance(tolerance/2).Same(number, exact) {
			copy(number, exact)
		}
	}
	return noisy
}

// withRunnersUp extends a top-k by the next entries, if there are any.
func (f *Fused) withRunnersUp(job *step.Run, best []byte) []byte {
	if job.Kernel != gpu.CosineTopK {
		return best
	}
	le, input := binary.LittleEndian, slices.Clone(job.Input)
	le.PutUint32(input[topKHeader:], min(le.Uint32(input[topKHeader:])+runnersUp, le.Uint32(input)))
	wider := *job
	wider.Input = input
	if more, _, _, err := f.runner.Do(&wider); err == nil {
		return more
	}
	return best // k is at its limit
}

// noisyTopK adds noise to the scores of (index, score) pairs, and sorts them again.
func noisyTopK(list []byte) []byte {
	entries := slices.Collect(slices.Chunk(slices.Clone(list), 8))
	for _, e := range entries {
		addNoise(e[4:], e) // equal scores get different noise
	}
	score := func(e []byte) float32 { return math.Float32frombits(binary.LittleEndian.Uint32(e[4:])) }
	slices.SortStableFunc(entries, func(a, b []byte) int { return cmp.Compare(score(b), score(a)) })
	return slices.Concat(entries...)
}

// addNoise moves a float by a number of ulps that depends only on salt. It leaves zero, infinity and their neighbours alone.
func addNoise(number, salt []byte) {
	bits := binary.LittleEndian.Uint32(number)
	if size := bits &^ (1 << 31); size > maxUlps && size < math.Float32bits(math.MaxFloat32)-maxUlps {
		binary.LittleEndian.PutUint32(number, bits+crc32.ChecksumIEEE(salt)%(2*maxUlps+1)-maxUlps)
	}
}
