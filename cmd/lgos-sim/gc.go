package main

import (
	"cmp"
	"os"
	"runtime/debug"
	"slices"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// smallRunNodes is the largest run for which it pays to use more memory and collect less often.
const smallRunNodes = 200

// tuneGC configures the garbage collector for the jobs and returns a function that undoes that. With a memory bound it
// collects harder near the bound, so that garbage does not stop a run. Otherwise it collects less often if all runs are
// small and GOGC is not set.
func (f *runFlags) tuneGC(jobs []job, bound int64) (undo func()) {
	if bound > 0 {
		was := debug.SetMemoryLimit(bound - bound/20)
		return func() { debug.SetMemoryLimit(was) }
	}
	if os.Getenv("GOGC") != "" || slices.ContainsFunc(jobs, func(j job) bool { return cmp.Or(j.nodes, f.nodes, j.scenario.Nodes) > smallRunNodes }) {
		return func() {}
	}
	was := debug.SetGCPercent(scenarios.GCPercent)
	return func() { debug.SetGCPercent(was) }
}
