package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// expensiveCost is the estimated cost that a fifth of the drawn scenarios exceed.
const expensiveCost = 10_000

// isExpensive reports whether a scenario is likely to be among the most expensive fifth. Those take half of the CPU time.
func isExpensive(s *spec.Scenario) bool { return estimatedCost(s) > expensiveCost }

// estimatedCost counts simple operations that a host applies, and the seconds for which hosts wait. The weights are rounded
// from a regression on the CPU times of generated runs.
func estimatedCost(s *spec.Scenario) int {
	const (
		checkersAsHosts = 5
		compiledAsHosts = 5
		secondsPerWrite = 3
	)
	hosts := s.Nodes + checkersAsHosts
	for _, g := range s.Groups {
		if g.Build != "" {
			hosts += compiledAsHosts * g.Count
		}
	}
	writes := 0
	for _, w := range s.Work {
		size, _ := w.Deeds() // an error shows when the run is planned
		writes += size * writesPerMove(w.Kind())
	}
	length := s.Duration + s.Tail
	for _, gap := range s.Gaps {
		length += gap.Length
	}
	return hosts*writes + s.Nodes*int(length/time.Second)/secondsPerWrite
}

// writesPerMove returns the cost of one unit of a workload's size.
func writesPerMove(kind string) int {
	switch kind {
	case "apps", "coediting", "agents", "finality", "crosslinks":
		return 4
	case "chat", "turnover":
		return 2
	}
	return 1
}
