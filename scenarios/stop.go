package scenarios

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/memlimit"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Stopped is the error of a run that Settings.Stop ended during setup. Its value is the reason.
type Stopped string

func (s Stopped) Error() string { return "stopped during setup: " + string(s) }

// checkStop polls Settings.Stop during setup.
func checkStop(s *Settings) error {
	if s.Stop != nil {
		if why := s.Stop(); why != "" {
			return Stopped(why)
		}
	}
	return nil
}

// stopAtLimits returns a Stop function that also enforces the limits on wall time and memory.
func stopAtLimits(set Settings, started time.Time) func() string {
	return func() string {
		if set.Stop != nil {
			if why := set.Stop(); why != "" {
				return why
			}
		}
		if m := set.Limits.MaxWall; m > 0 && time.Since(started) > m {
			return fmt.Sprintf("it took longer than --max-wall %v", m)
		}
		if m := set.Limits.MaxMem; m > 0 && memlimit.HeapExceeds(m) {
			return fmt.Sprintf("its heap exceeded --max-mem %s", results.Bytes(uint64(m)))
		}
		if limit := memlimit.OfProcess(); memlimit.HeapExceeds(limit.Heap) {
			return fmt.Sprintf("out of memory: its heap exceeded %s, and %v", results.Bytes(uint64(limit.Heap)), limit)
		}
		return ""
	}
}

// earlyFailer is a checker that can report a failure before its final verdict.
type earlyFailer interface{ Failed() bool }

// stopOnFailure makes the run end once the checker named by Settings.Enough has failed, or once any checker has failed
// unexpectedly and Limits.MaxWallFailed has passed.
func (b *builder) stopOnFailure() {
	most, stop, began := b.settings.Limits.MaxWallFailed, b.config.Stop, time.Now()
	if b.settings.Enough == "" && most == 0 {
		return
	}
	b.config.ConcurrentCheckers = false
	b.config.Stop = func() string {
		for _, c := range b.config.Checkers {
			if f, ok := c.(earlyFailer); !ok || !f.Failed() {
				continue
			}
			if c.Name() == b.settings.Enough || most > 0 && time.Since(began) > most && !slices.Contains(b.scenario.Expect, "fail "+c.Name()) {
				return c.Name() + " has failed"
			}
		}
		return stop()
	}
}
