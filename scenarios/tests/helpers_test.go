package tests

import (
	"testing"
	"time"

	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func parsed(t *testing.T, text string) Scenario {
	t.Helper()
	s, err := Parse("s.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// builtin returns a built-in scenario that must exist.
func builtin(name string) Scenario {
	s, ok := Find(name)
	if !ok {
		panic("no built-in scenario " + name)
	}
	return s
}

// onBeacons returns a scenario without faults whose space is placed on three beacons.
func onBeacons(name string) Scenario {
	s := builtin("all-beacons-down")
	s.Name, s.Faults = name, nil
	return s
}

func beacons(name string, count int) Group {
	return Group{Name: name, Count: count, Kernel: 3, Beacon: true, All: true}
}

func between(begin, end time.Duration) fault.When { return fault.When{Begin: begin, End: end} }

func restart(least, most time.Duration) fault.Restart { return fault.Restart{Least: least, Most: most} }
