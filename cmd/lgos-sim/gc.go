package main

import (
	"cmp"
	"math"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/memlimit"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// smallRunNodes is the largest run for which it pays to use more memory and collect less often.
const smallRunNodes = 200

const (
	smallMemory  = 560 << 20 // what the Go runtime may take
	smallLive    = 340 << 20 // the live heap up to which that leaves enough room for garbage
	gcHeadroom   = 1 << 30   // the most garbage between two collections, in bytes, until minGCPercent allows more
	minGCPercent = 40        // for a large heap, where memory runs out before time does
	gcInterval   = 200 * time.Millisecond
)

// firstGCPercent returns the collector's target for the jobs while their heap is small.
func (f *runFlags) firstGCPercent(jobs []job) int {
	if slices.ContainsFunc(jobs, func(j job) bool { return cmp.Or(j.nodes, f.nodes, j.scenario.Nodes) > smallRunNodes }) {
		return 100 // Go's default
	}
	return scenarios.GCPercent
}

// tuneGC configures the garbage collector and returns a function that undoes that. With a memory bound it collects harder
// near the bound, so that garbage does not stop a run. Otherwise, unless GOGC or GOMEMLIMIT is set, it follows gcTargetFor.
func tuneGC(first int, bound int64) (undo func()) {
	if bound > 0 {
		was := debug.SetMemoryLimit(min(bound-bound/20, memlimit.OfProcess().Runtime))
		return func() { debug.SetMemoryLimit(was) }
	}
	if os.Getenv("GOGC") != "" || os.Getenv("GOMEMLIMIT") != "" {
		return func() {}
	}
	was := setGCTarget(gcTargetFor(first, 0))
	stop := make(chan struct{})
	go paceGC(first, stop)
	return func() {
		stop <- struct{}{}
		setGCTarget(was)
	}
}

// respectMemoryLimit makes the collector work harder near the operating system's limit, so that garbage does not end the process.
// If memory runs out all the same, it exits with the cause in place of Go's stack dump.
func respectMemoryLimit() {
	limit := memlimit.OfProcess()
	if !limit.Exists() {
		return
	}
	current := debug.SetMemoryLimit(-1)
	debug.SetMemoryLimit(min(current, limit.Runtime))
	go func() {
		limit.AwaitExhaustion()
		printError(os.Stderr, "unknown: out of memory: "+limit.String()+"; raise it, or use fewer nodes or jobs")
		os.Exit(exitNotGreen)
	}()
}

// paceGC adapts the collector's target to the live heap, until it receives from stop.
func paceGC(first int, stop <-chan struct{}) {
	tick := time.NewTicker(gcInterval)
	defer tick.Stop()
	live, current := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}, gcTargetFor(first, 0)
	for {
		select {
		case <-stop:
			return
		case <-tick.C:
		}
		metrics.Read(live)
		target := gcTargetFor(first, live[0].Value.Uint64())
		if target != current {
			setGCTarget(target)
			current = target
		}
	}
}

// gcTarget says when the next collection is due.
type gcTarget struct {
	percent int   // by which the live heap may grow
	memory  int64 // the soft limit of the runtime's memory, including what fragmentation wastes
}

// setGCTarget returns the previous target.
func setGCTarget(t gcTarget) gcTarget {
	return gcTarget{debug.SetGCPercent(t.percent), debug.SetMemoryLimit(min(t.memory, memlimit.OfProcess().Runtime))}
}

// gcTargetFor returns the target for a live heap. Its percent is at most first.
func gcTargetFor(first int, live uint64) gcTarget {
	if live <= smallLive {
		return gcTarget{first, smallMemory}
	}
	garbage := min(live*3/4, gcHeadroom)
	return gcTarget{int(min(max(100*garbage/live, minGCPercent), uint64(first))), math.MaxInt64}
}
