package main

import (
	"bytes"
	"errors"
	"fmt"
	"runtime"
	"runtime/pprof"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// heapSampleBytes is Go's default for runtime.MemProfileRate. Without --profile, main turns that sampling off.
const heapSampleBytes = 512 << 10

// profiled is scenarios.Run with two more output files for go tool pprof: a CPU profile, and the heap at the end of the
// run.
func profiled(s scenarios.Scenario, set scenarios.Settings) (*scenarios.Outcome, error) {
	runtime.MemProfileRate = heapSampleBytes
	var cpu, heap bytes.Buffer
	if err := pprof.StartCPUProfile(&cpu); err != nil {
		return nil, fmt.Errorf("--profile: %w", err)
	}
	o, err := scenarios.Run(s, set)
	pprof.StopCPUProfile()
	runtime.GC() // a heap profile reflects the latest collection
	if err = errors.Join(err, pprof.WriteHeapProfile(&heap)); err != nil {
		return nil, err
	}
	if o.Evidence == nil {
		o.Evidence = map[string][]byte{}
	}
	o.Evidence["cpu.pprof"], o.Evidence["heap.pprof"] = cpu.Bytes(), heap.Bytes()
	return o, nil
}
