// Package memlimit helps to end a run before its memory runs out. Go cannot recover from a failed allocation.
package memlimit

import (
	"math"
	"runtime"
	"runtime/metrics"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Limit is what the operating system allows this process. Without a limit, every field is math.MaxInt64.
type Limit struct {
	Data    int64 // the bytes that ulimit -d gives
	Runtime int64 // the soft limit for Go's runtime
	Heap    int64 // the live heap at which a run must end, so that there is room to write its results
}

// Exists reports whether there is a limit.
func (l Limit) Exists() bool { return l.Data != math.MaxInt64 }

func (l Limit) String() string {
	return "ulimit -d allows the whole process " + results.Bytes(uint64(l.Data))
}

// Hint returns the end of a sentence about a process that was killed. It is empty without a limit.
func (l Limit) Hint() string {
	if !l.Exists() {
		return ""
	}
	return ", or ran out of memory: " + l.String()
}

// AwaitExhaustion returns once the heap is over its bound and an allocation is about to fail. A run checks its heap only
// every few thousand events, which can be too late.
func (l Limit) AwaitExhaustion() {
	const margin = 16 << 20
	for range time.Tick(10 * time.Millisecond) {
		if read("/gc/heap/live:bytes") <= l.Heap {
			continue
		}
		_, used, _ := dataSegment()
		if used > l.Data-margin {
			return
		}
	}
}

// laterStacks is the room for the stacks of threads that have yet to start.
const laterStacks = 32 << 20

var ofProcess = sync.OnceValue(func() Limit {
	limit, used, limited := dataSegment()
	if !limited {
		return Limit{math.MaxInt64, math.MaxInt64, math.MaxInt64}
	}
	outsideRuntime := max(used-read("/memory/classes/total:bytes"), 0)
	room := max(limit-outsideRuntime-laterStacks, limit/16)
	return Limit{Data: limit, Runtime: room / 4 * 3, Heap: room / 5 * 3}
})

// OfProcess returns the limit of this process. Only Linux has one.
func OfProcess() Limit { return ofProcess() }

// HeapExceeds reports whether the live heap is larger than a bound. If in doubt it collects, so that garbage does not count.
func HeapExceeds(bound int64) bool {
	if bound == math.MaxInt64 || read("/memory/classes/heap/objects:bytes") <= bound {
		return false
	}
	runtime.GC()
	return read("/gc/heap/live:bytes") > bound
}

func read(metric string) int64 {
	sample := []metrics.Sample{{Name: metric}}
	metrics.Read(sample)
	return int64(sample[0].Value.Uint64())
}
