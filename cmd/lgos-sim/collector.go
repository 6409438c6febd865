package main

import (
	"cmp"
	"os"
	"runtime/debug"
	"slices"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// smallWorld is up to how many nodes memory is cheaper than the time to collect it.
const smallWorld = 200

// collect sets the garbage collector for some runs, and returns what undoes that. It is lazy where all are small, unless GOGC says
// otherwise, and works harder near a bound in bytes, so that no run ends for its garbage.
func (f *runFlags) collect(jobs []job, bound int64) (undo func()) {
	if bound > 0 {
		was := debug.SetMemoryLimit(bound - bound/20)
		return func() { debug.SetMemoryLimit(was) }
	}
	if os.Getenv("GOGC") != "" || slices.ContainsFunc(jobs, func(j job) bool { return cmp.Or(j.nodes, f.nodes, j.scenario.Nodes) > smallWorld }) {
		return func() {}
	}
	was := debug.SetGCPercent(scenarios.GCPercent)
	return func() { debug.SetGCPercent(was) }
}
