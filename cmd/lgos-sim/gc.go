package main

import (
	"cmp"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// smallRunNodes is the largest run for which it pays to use more memory and collect less often.
const smallRunNodes = 200

const (
	smallHeap    = 512 << 20 // the size to which a heap may grow, while that leaves more garbage than 3/4 of what is live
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
// near the bound, so that garbage does not stop a run. Otherwise, unless GOGC is set, it follows gcPercent.
func tuneGC(first int, bound int64) (undo func()) {
	if bound > 0 {
		was := debug.SetMemoryLimit(bound - bound/20)
		return func() { debug.SetMemoryLimit(was) }
	}
	if os.Getenv("GOGC") != "" {
		return func() {}
	}
	was := debug.SetGCPercent(first)
	stop := make(chan struct{})
	go paceGC(first, stop)
	return func() {
		stop <- struct{}{}
		debug.SetGCPercent(was)
	}
}

// paceGC adapts the collector's target to the live heap, until it receives from stop.
func paceGC(first int, stop <-chan struct{}) {
	tick := time.NewTicker(gcInterval)
	defer tick.Stop()
	live, current := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}, first
	for {
		select {
		case <-stop:
			return
		case <-tick.C:
		}
		metrics.Read(live)
		if percent := gcPercent(first, live[0].Value.Uint64()); percent != current {
			debug.SetGCPercent(percent)
			current = percent
		}
	}
}

// gcPercent returns how far a live heap may grow before the next collection, in percent. It is at most first.
func gcPercent(first int, live uint64) int {
	live = max(live, 1)
	garbage := min(max(live*3/4, smallHeap-min(live, smallHeap)), gcHeadroom)
	return int(min(max(100*garbage/live, minGCPercent), uint64(first)))
}
