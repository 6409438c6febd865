package bench

import (
	"encoding/binary"
	"fmt"
	"iter"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

// gpuJob is one input that the benchmark times.
type gpuJob struct {
	size    int    // about how many numbers or messages it has; it names the job's rows in baselines
	dims    string // the gpu.Shape, if it has one; it then names the rows in place of size
	input   []byte
	perCore bool // the CPU and the libraries are also timed on one core
	sized   bool // it is one of sizedJobs
}

// jobs yields a kernel's jobs. It makes a shaped one only when its turn comes, since that may take 256 MiB.
func (o GPUOptions) jobs(k gpu.Kernel) iter.Seq[gpuJob] {
	return func(yield func(gpuJob) bool) {
		jobs := sizedJobs(k, o.Sizes)
		if len(o.Sizes)+len(o.Shapes) == 0 {
			jobs = gpuJobs(k)
		}
		for _, job := range jobs {
			if !yield(job) {
				return
			}
		}
		for i, shape := range o.Shapes {
			isNew := !slices.Contains(o.Shapes[:i], shape)
			if isNew && o.takesShapes(k.Name) && !yield(shapedJob(k.Name, shape)) {
				return
			}
		}
	}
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
	floats := func(input []byte, n int) []byte { return appendFloats(input, n, r) }
	const side, embeddings, dim = 1024, 4096, embeddingSize
	switch k.Name {
	case gpu.MatMul:
		jobs = append(jobs, gpuJob{size: 2 * side * side, input: floats(encode([]uint32{side, side, side}), 2*side*side), perCore: true})
	case gpu.MatMulInt8:
		input := appendBytes(encode([]uint32{side, side, side}), 2*side*side, r)
		jobs = append(jobs, gpuJob{size: 2 * side * side, input: input, perCore: true})
	case gpu.CosineTopK:
		jobs = append(jobs, gpuJob{size: embeddings * dim, input: floats(encode([]uint32{embeddings, dim, 10}), (embeddings+1)*dim), perCore: true})
	}
	return jobs
}

// embeddingSize is the length of a vector of text.embed.
const embeddingSize = 384

// appendFloats appends n random numbers from -1 to 1.
func appendFloats(input []byte, n int, r *rand.Rand) []byte {
	input = slices.Grow(input, 4*n)
	for range n {
		input = binary.LittleEndian.AppendUint32(input, math.Float32bits(float32(r.IntN(1<<20)-1<<19)/(1<<19)))
	}
	return input
}

// appendBytes appends n random bytes.
func appendBytes(input []byte, n int, r *rand.Rand) []byte {
	input = slices.Grow(input, n)
	for range n {
		input = append(input, byte(r.Uint32()))
	}
	return input
}

// MaxGPUSize is the largest of GPUOptions.Sizes: the numbers in two matrices of 1,024 by 1,024.
const MaxGPUSize = 1 << 21

// largestSize returns the size of a kernel's largest input.
func largestSize(kernel string) int {
	switch kernel {
	case gpu.MatMul, gpu.MatMulInt8, gpu.CosineTopK:
		return MaxGPUSize
	case gpu.Classify:
		return 256
	}
	return 1 << 20
}

// sizedJobs returns a job for each distinct size, in ascending order.
func sizedJobs(k gpu.Kernel, sizes []int) (jobs []gpuJob) {
	for _, size := range slices.Sorted(slices.Values(sizes)) {
		size = min(max(size, 1), largestSize(k.Name))
		if len(jobs) == 0 || jobs[len(jobs)-1].size != size {
			jobs = append(jobs, gpuJob{size: size, input: regularInput(k, size), sized: true})
		}
	}
	return jobs
}

// regularInput returns an input whose shape changes smoothly with its size, so that its times lie on a curve: square
// matrices, vectors like embeddings, and a fixed depth or number of rounds. Saved baselines hold the times of these inputs.
func regularInput(k gpu.Kernel, size int) []byte {
	r := rand.New(rand.NewPCG(3, 8))
	side := max(int(math.Sqrt(float64(size/2))), 1)
	square := encode([]uint32{uint32(side), uint32(side), uint32(side)})
	switch k.Name {
	case gpu.MatMul:
		return appendFloats(square, 2*side*side, r)
	case gpu.MatMulInt8:
		return appendBytes(square, 2*side*side, r)
	case gpu.CosineTopK:
		dim := min(side, embeddingSize)
		n := max(size/dim-1, 1)
		return appendFloats(encode([]uint32{uint32(n), uint32(dim), uint32(min(n, 10))}), (n+1)*dim, r)
	}
	input := k.Random(r, size)
	switch k.Name {
	case gpu.BFS:
		binary.LittleEndian.PutUint32(input[12:], 8) // the depth
	case gpu.PageRank:
		binary.LittleEndian.PutUint32(input[8:], 10) // the rounds
	}
	return input
}

// shapeOf describes the dimensions in a valid header. It is empty where the job's size says it all.
func shapeOf(kernel string, h []uint32) string {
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
