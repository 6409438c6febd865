package device

import (
	"fmt"
	"runtime"
	"sync"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device/internal/vector"
)

// NewCPU returns the CPU device, which is always available. It uses AVX2 and AVX-512 if the processor has them, and up to GOMAXPROCS
// cores; neither changes a bit of any result. Its code is written independently of the References.
func NewCPU() Device { return NewCPUWith(nil) }

// NewCPUWith is like NewCPU, but the device also runs the Custom kernels of a set, by their References.
func NewCPUWith(kernels *gpu.Set) Device { return cpu{ops: vector.Best(), kernels: kernels} }

type cpu struct {
	ops     *vector.Ops
	kernels *gpu.Set
	parts   int // test hook: divide every job into this many parts, however small it is
}

func (c cpu) Info() Info {
	return Info{Kind: CPU, Adapter: fmt.Sprintf("Go on %s/%s", runtime.GOOS, runtime.GOARCH), Backend: c.ops.Name, Usable: true}
}

func (c cpu) Has(kernel string) bool {
	_, ok := c.kernels.Find(kernel)
	return ok
}

func (cpu) Close() error { return nil }

func (c cpu) Do(kernel string, input []byte) ([]byte, error) {
	if k, ok := c.kernels.FindCustom(kernel); ok {
		output, _, err := k.Reference(input)
		return output, err
	}
	if kernel == gpu.Classify { // its parser does all of its validation
		return c.classify(input)
	}
	in, err := parse(kernel, input)
	if err != nil {
		return nil, err
	}
	if kernel == gpu.CosineTopK { // it checks each vector while that is in the cache
		return c.cosineTopK(in)
	}
	if err := c.check(kernel, in); err != nil {
		return nil, err
	}
	switch kernel {
	case gpu.MatMul:
		return c.matMul(in), nil
	case gpu.PrefixSum:
		return c.prefixSum(in), nil
	case gpu.Histogram:
		return c.histogram(in), nil
	case gpu.PageRank:
		return c.pageRank(in), nil
	case gpu.MatMulInt8:
		return c.matMulInt8(in), nil
	case gpu.BFS:
		return c.bfs(in), nil
	case gpu.Components:
		return c.components(in), nil
	case gpu.PageRankStep:
		return c.pageRankStep(in, input), nil
	}
	return nil, unknownKernel(kernel)
}

// graphOf returns the graph of a graph kernel's input. The edges may share the input's memory.
func graphOf(in gpu.Input) gpu.EdgeList {
	ends, edges := asWords(in.Ends()), in.Fields[1]
	return gpu.EdgeList{Nodes: in.Fields[0], From: ends[:edges], To: ends[edges:]}
}

// split returns the number of ranges into which to divide n items: at most one per core, each of at least grain items.
// A grain should take at least about 50 µs, to be worth waking a core.
func (c cpu) split(n, grain int) int {
	if c.parts > 0 {
		return c.parts
	}
	return max(1, min(runtime.GOMAXPROCS(0), n/grain))
}

// parallel divides 0..n into parts ranges, of which some may be empty, and calls f on them concurrently.
func parallel(n, parts int, f func(part, low, high int)) {
	if parts == 1 {
		f(0, 0, n)
		return
	}
	var wait sync.WaitGroup
	for p := range parts {
		wait.Go(func() { f(p, n*p/parts, n*(p+1)/parts) })
	}
	wait.Wait()
}
