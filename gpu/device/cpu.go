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
func NewCPU() Device { return cpu{ops: vector.Best()} }

type cpu struct {
	ops   *vector.Ops
	parts int // test hook: divide every job into this many parts, however small it is
}

func (c cpu) Info() Info {
	return Info{Kind: CPU, Adapter: fmt.Sprintf("Go on %s/%s", runtime.GOOS, runtime.GOARCH), Backend: c.ops.Name, Usable: true}
}

func (cpu) Has(kernel string) bool {
	_, ok := gpu.Find(kernel)
	return ok
}

func (cpu) Close() error { return nil }

func (c cpu) Do(kernel string, input []byte) ([]byte, error) {
	switch kernel {
	case gpu.MatMul:
		return c.matMul(input)
	case gpu.PrefixSum:
		return c.prefixSum(input)
	case gpu.Histogram:
		return c.histogram(input)
	case gpu.PageRank:
		return c.pageRank(input)
	case gpu.Classify:
		return c.classify(input)
	case gpu.CosineTopK:
		return c.cosineTopK(input)
	case gpu.MatMulInt8:
		return c.matMulInt8(input)
	case gpu.BFS:
		return c.bfs(input)
	case gpu.Components:
		return c.components(input)
	case gpu.PageRankStep:
		return c.pageRankStep(input)
	}
	return nil, unknownKernel(kernel)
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
