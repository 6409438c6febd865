package bench

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"gonum.org/v1/gonum/stat"

	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
	"github.com/lifegraph-os/lgos-sim/results"
)

const (
	lowerBoundSuffix = " (lower bound)" // of a delay that open deliveries could raise
	healingMetric    = "healing time"   // absent if the overlay never healed
)

// IsCost reports whether a count is one that --fail-slower limits: a virtual delay, a total of bytes, the executions of
// a task, or the share of operations that were delivered.
func IsCost(m results.Measure) bool {
	_, metric := path.Split(m.Name)
	switch {
	case m.Kind != results.Counted, strings.HasPrefix(metric, "bytes of "): // a part of the bytes per delivery
		return false
	case isTimeToAll(metric): // its slowest host decides it, so it varies too much between seeds
		return false
	case metric == deliveredMetric, metric == "redundancy":
		return true
	}
	return slices.Contains([]string{"s", "B", "B/s"}, m.Unit) && (m.Better == "lower" || strings.HasSuffix(metric, lowerBoundSuffix))
}

var seedInName = regexp.MustCompile(`/seed \d+/`)

func withoutSeed(name string) string { return seedInName.ReplaceAllString(name, "/") }

// costsOf returns the costs among one round's rows. Each has one value: the mean over the seeds of its case.
func costsOf(rows []results.Measure) (costs []results.Measure) {
	seeds := map[string]int{} // by case
	add := func(name, unit, better string, value float64) {
		i := slices.IndexFunc(costs, func(m results.Measure) bool { return m.Name == name })
		if i < 0 {
			costs = append(costs, count(name, unit, better, value))
			return
		}
		costs[i].Values = append(costs[i].Values, value)
	}
	for _, m := range rows {
		run, metric := path.Split(m.Name)
		switch {
		case metric == "digest":
			seeds[withoutSeed(run)]++
		case metric == "reliability once mended": // an overlay that never heals has no time of healing
			healed := 0.0
			if _, has := leastValue(rows, run+healingMetric); has {
				healed = 1
			}
			add(withoutSeed(run)+"healed", "share", "higher", healed)
		case !IsCost(m) || measuredAsInV04(rows, run, metric):
		case m.Better == "": // a delay counts even if open deliveries could raise it further
			add(withoutSeed(strings.TrimSuffix(m.Name, lowerBoundSuffix)), m.Unit, "lower", m.Values[0])
		default:
			add(withoutSeed(m.Name), m.Unit, m.Better, m.Values[0])
		}
	}
	for i := range costs {
		m := &costs[i]
		m.Values = []float64{gate.Sample(stat.Mean(m.Values, nil))}
		if run, _ := path.Split(m.Name); seeds[run] > 1 {
			m.Name += fmt.Sprintf(" (%d seeds)", seeds[run])
		}
	}
	return costs
}

// measuredAsInV04 reports whether a gossip metric has the meaning that it had up to v0.4, where traffic was counted for a
// shorter time, and the percentiles left out open deliveries.
func measuredAsInV04(rows []results.Measure, run, metric string) bool {
	delivered, isGossip := leastValue(rows, run+deliveredMetric)
	_, countsOpen := leastValue(rows, run+openMetric)
	if !isGossip || countsOpen {
		return false
	}
	return metric == "bytes per delivery" || strings.HasPrefix(metric, "delivery p") && delivered < 100
}

// LostCosts lists the costs that only the earlier build has, in cases that the later one has run too.
func LostCosts(before, after, afterRows []results.Measure) (names []string) {
	for _, m := range before {
		run, _ := path.Split(m.Name)
		_, kept := leastValue(after, m.Name)
		ran := slices.ContainsFunc(afterRows, func(r results.Measure) bool { return withoutSeed(r.Name) == run+"digest" })
		if ran && !kept {
			names = append(names, m.Name)
		}
	}
	return names
}

// MetricLabel returns the name of a row of bench gossip with the label that its table has for the metric.
func MetricLabel(name string) string {
	run, metric := path.Split(name)
	return run + Estimate{Name: metric}.title()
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
