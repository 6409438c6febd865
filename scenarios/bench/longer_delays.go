package bench

import (
	"path"
	"slices"

	"github.com/lifegraph-os/lgos-sim/results"
)

const (
	lowerBoundSuffix = " (lower bound)" // of a delay that open deliveries could raise
	healingMetric    = "healing time"   // absent if the overlay never healed
)

// LongerDelays lists the virtual delays that grew by more than share from one build's rows to another's, at one
// seed. A delay that outlasted the later run counts too.
//
// Deprecated: any change to a node's random choices gives another sample of a delay, so one seed proves no slowdown.
// Compare Series.Costs by a rank test, as bench --fail-slower does.
func LongerDelays(before, after []results.Measure, share float64) (names []string) {
	for _, was := range before {
		isDelay := was.Kind == results.Counted && was.Unit == "s" && was.Better == "lower"
		if !isDelay || len(was.Values) == 0 {
			continue
		}
		limit := slices.Max(was.Values) * (1 + share)
		row, metric := path.Split(was.Name)
		delay, measured := leastValue(after, was.Name)
		bound, bounded := leastValue(after, was.Name+lowerBoundSuffix)
		_, countedOpen := leastValue(before, row+openMetric) // otherwise its percentiles may leave open deliveries out
		_, ran := leastValue(after, row+"events")
		switch {
		case measured && delay > limit:
			names = append(names, was.Name)
		case bounded && countedOpen && bound > limit:
			names = append(names, was.Name+lowerBoundSuffix)
		case metric == healingMetric && ran && !measured:
			names = append(names, was.Name+" (never healed)")
		}
	}
	return names
}

// leastValue returns the smallest value that the named row has in any round.
func leastValue(rows []results.Measure, name string) (float64, bool) {
	for _, r := range rows {
		if r.Name == name && len(r.Values) > 0 {
			return slices.Min(r.Values), true
		}
	}
	return 0, false
}
