package script

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func allMetrics() (all []string) {
	for _, source := range builtInSources() {
		all = append(all, of(source, results.Names(source)...)...)
	}
	return all
}

func TestSubjectsNameMetricsThatExist(t *testing.T) {
	known := append(allMetrics(), "full-disk/commits refused")
	for _, s := range subjects() {
		for _, pattern := range slices.Concat(s.evidence, s.counts, s.ratios) {
			pattern = strings.TrimSuffix(pattern, " count")
			if !slices.ContainsFunc(known, func(metric string) bool { return matches(pattern, metric) || matches(metric, pattern) }) {
				t.Errorf("there is no metric %s", pattern)
			}
		}
	}
}

// TestEveryMetricHasOneSubject also requires that a share, a time or a mean has an entry: it counts nothing, so the default does not fit it.
func TestEveryMetricHasOneSubject(t *testing.T) {
	neverZero := []string{
		"delivery/settle time", "delivery/spread time", "durability/due *", "durability/due beside faults", "policy/allowance of that identity",
	}
	for _, metric := range allMetrics() {
		owners := slices.DeleteFunc(subjects(), func(s subject) bool { return !s.has(metric) })
		unit, _ := unitOf(metric)
		isCount := unit == "" || unit == "B"
		isOfDistribution := isDistribution(metric) || strings.Contains(metric, " p*") || strings.HasSuffix(metric, " p100")
		if len(owners) > 1 || len(owners) == 0 && !isCount && !isOfDistribution && !slices.Contains(neverZero, metric) {
			t.Errorf("%s has %d subjects, want 1", metric, len(owners))
		}
	}
}
