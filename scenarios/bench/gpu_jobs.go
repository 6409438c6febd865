package bench

import (
	"encoding/binary"
	"fmt"
	"math"
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/plural"
)

// gpuJob is one input that the benchmark times.
type gpuJob struct {
	size    int // about how many numbers or messages it has; it names the job's rows in baselines
	input   []byte
	perCore bool // the CPU and the libraries are also timed on one core
}

// coreLimits lists, for each way in which the job is timed, whether that is on one core.
func (j gpuJob) coreLimits() []bool {
	if j.perCore {
		return []bool{false, true}
	}
	return []bool{false}
}

// randomJob returns a kernel's small (0) or large (1) random input. Saved baselines hold the times of these very inputs,
// so a job must not change unless its size does.
func randomJob(k gpu.Kernel, which int) gpuJob {
	sizes := []int{1 << 12, 1 << 18}
	if k.Name == gpu.Classify {
		sizes = []int{1, 256}
	}
	input := k.Random(rand.New(rand.NewPCG(uint64(which), 8)), sizes[which])
	if k.Name == gpu.BFS { // a random depth may stop the search early, and the rate counts the whole graph
		binary.LittleEndian.PutUint32(input[12:], 64)
	}
	return gpuJob{size: sizes[which], input: input}
}

// gpuJobs returns a kernel's random inputs, then any input of a customary shape.
func gpuJobs(k gpu.Kernel) []gpuJob {
	jobs := []gpuJob{randomJob(k, 0), randomJob(k, 1)}
	r := rand.New(rand.NewPCG(2, 8))
	floats := func(input []byte, n int) []byte {
		for range n {
			input = binary.LittleEndian.AppendUint32(input, math.Float32bits(float32(r.IntN(1<<20)-1<<19)/(1<<19)))
		}
		return input
	}
	const side, embeddings, dim = 1024, 4096, 384
	switch k.Name {
	case gpu.MatMul:
		jobs = append(jobs, gpuJob{2 * side * side, floats(encode([]uint32{side, side, side}), 2*side*side), true})
	case gpu.MatMulInt8:
		input := encode([]uint32{side, side, side})
		for range 2 * side * side {
			input = append(input, byte(r.Uint32()))
		}
		jobs = append(jobs, gpuJob{2 * side * side, input, true})
	case gpu.CosineTopK:
		jobs = append(jobs, gpuJob{embeddings * dim, floats(encode([]uint32{embeddings, dim, 10}), (embeddings+1)*dim), true})
	}
	return jobs
}

// shapeOf describes the dimensions of a valid input. It is empty where the job's size says it all.
func shapeOf(kernel string, input []byte) string {
	h, _, _ := gpu.Header(kernel, input)
	switch kernel {
	case gpu.MatMul, gpu.MatMulInt8:
		return fmt.Sprintf("%d×%d by %d×%d", h[0], h[1], h[1], h[2])
	case gpu.CosineTopK:
		return fmt.Sprintf("the best %d of %d vectors of %d", h[2], h[0], h[1])
	case gpu.Histogram:
		return fmt.Sprintf("%d bins", h[0])
	case gpu.PageRank:
		return fmt.Sprintf("%d nodes, %d edges, %s", h[0], h[1], plural.Count(int(h[2]), "round"))
	case gpu.BFS, gpu.Components, gpu.PageRankStep:
		return fmt.Sprintf("%d nodes, %d edges", h[0], h[1])
	}
	return ""
}

// encode returns numbers in the byte order of inputs and outputs.
func encode[T uint32 | int32 | float32](x []T) []byte {
	b, _ := binary.Append(nil, binary.LittleEndian, x) // it fails only for types without a fixed size
	return b
}

func decode[T int8 | uint32 | float32](b []byte) []T {
	x := make([]T, len(b)/binary.Size(T(0)))
	_, _ = binary.Decode(b, binary.LittleEndian, x) // b is long enough
	return x
}
