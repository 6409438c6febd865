package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// builtin returns a built-in scenario that must exist.
func builtin(name string) Scenario {
	s, ok := Find(name)
	if !ok {
		panic("no built-in scenario " + name)
	}
	return s
}

func beacons(name string, count int) Group {
	return Group{Name: name, Count: count, Kernel: 3, Beacon: true, All: true}
}

func between(begin, end time.Duration) fault.When { return fault.When{Begin: begin, End: end} }

func restart(least, most time.Duration) fault.Restart { return fault.Restart{Least: least, Most: most} }
