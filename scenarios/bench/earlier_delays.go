package bench

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

// afterSaving ends the name of a delay that counts from when the author has saved the operation. Up to v0.6, the metric
// without this suffix did.
const afterSaving = " after saving"

func isAfterSaving(m results.Measure) bool { return strings.Contains(m.Name, afterSaving) }

// MatchDelays returns two builds' rows with delays that mean the same. If the earlier build counted them from saving, the later
// one's delays after saving take their names, and fromSaving is set. Otherwise those are no costs, since others include them.
func MatchDelays(earlier, later SavedRows) (_, _ SavedRows, fromSaving bool) {
	if slices.ContainsFunc(earlier.Rows, isAfterSaving) || !slices.ContainsFunc(later.Rows, isAfterSaving) {
		earlier.Costs = slices.DeleteFunc(slices.Clone(earlier.Costs), isAfterSaving)
		later.Costs = slices.DeleteFunc(slices.Clone(later.Costs), isAfterSaving)
		return earlier, later, false
	}
	var bounds []results.Measure
	for _, name := range later.LowerBounds {
		bounds = append(bounds, results.Measure{Name: name})
	}
	replaced := map[string]bool{}
	for _, m := range where(slices.Concat(later.Rows, later.Costs, bounds), isAfterSaving) {
		replaced[strings.TrimSuffix(withoutAfterSaving(m.Name), lowerBoundSuffix)] = true
	}
	rename := func(all []results.Measure) (kept []results.Measure) {
		for _, m := range all {
			if !replaced[strings.TrimSuffix(m.Name, lowerBoundSuffix)] {
				m.Name = withoutAfterSaving(m.Name)
				kept = append(kept, m)
			}
		}
		return kept
	}
	later.Rows, later.Costs, later.LowerBounds = rename(later.Rows), rename(later.Costs), nil
	for _, m := range rename(bounds) {
		later.LowerBounds = append(later.LowerBounds, m.Name)
	}
	return earlier, later, true
}

func withoutAfterSaving(name string) string { return strings.Replace(name, afterSaving, "", 1) }
