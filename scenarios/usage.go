package scenarios

import (
	"runtime"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
)

// meter holds the process's resource usage at the start of a run.
type meter struct {
	started time.Time
	cpu     time.Duration
	peak    uint64
}

func startMeter() meter { return meter{time.Now(), cpuTime(), peakMemory()} }

// cost returns the run's resource usage. The operating system counts per process, so CPU time and memory are reported only
// if the run was alone in it, and peak memory only if this run raised it.
func (m meter) cost(alone bool) results.Cost {
	c := results.Cost{Wall: results.Seconds(time.Since(m.started)), Workers: runtime.GOMAXPROCS(0)}
	if !alone {
		return c
	}
	c.CPU = results.Seconds(cpuTime() - m.cpu)
	if peak := peakMemory(); peak > m.peak {
		c.Peak = peak
	}
	return c
}

// CPUTime returns the CPU time that the process has used on all cores, or 0 if the system does not report it.
func CPUTime() time.Duration { return cpuTime() }
