package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// distributions returns the built-in distributions, all of times, by their checkers. In a name, * stands for any text.
func distributions() map[string][]string {
	return map[string][]string{
		"availability": {"time of quorum reads", "time of durable writes", "time of fetches"},
		"compute": {
			"time to settle", "task waiting time", "task transfer time", "task computing time", "task verification time",
			"time to compute locally",
		},
		"conservation": {"wait for credit of *"},
		"delivery": {
			"delivery", "time to 50% of hosts", "time to 99% of hosts", "time to 100% of hosts", "time to first reply", timeToConverge,
		},
		"durability": {"time to durable"},
		"evidence":   {"time until a proof is held"},
		"finality":   {"time until final"},
		"history":    {"write acknowledged", "write visible"},
		"migration":  {"migration"},
		"signaling":  {"connection set-up"},
	}
}

func isDistribution(metric string) bool {
	for source, patterns := range distributions() {
		if slices.ContainsFunc(patterns, func(pattern string) bool { return isNamed(metric, source, pattern) }) {
			return true
		}
	}
	return false
}

// unitsOfMetrics returns, by unit, the other built-in metrics that have one. The rest are plain numbers.
func unitsOfMetrics() map[string][]string {
	return map[string][]string{
		"s": {
			"settle time", "spread time", "due *", "caption delay", "audio buffered", "voice jitter", "heal to first crossing",
			"first crossing to convergence", "end of the last fault", "worker time per task",
		},
		"ms": {"longest step of a boot", "longest boot"},
		"B": {
			"bytes per private task", "operand bytes fetched", "operand bytes fetched again",
			"bytes sent", "bytes lost", "bytes stored", "bytes lost by crashes", "most bytes of one identity that take effect",
			"allowance of that identity", "bytes void by a quota", "bytes behind forks", "bytes that were missed", "bytes sent again",
			"bytes searched", "bytes inflated", "most unconfirmed on a connection", "largest input of a boot", "bytes of reconciliation",
			"reconciliation per missing operation",
		},
		"%": {
			"referee share", "requester share", "bound", "durable share", "operations that overlap another on their element", "reliability",
			"reliability after the failure", "space *: bytes at a priority beacon", "space * served",
			"greatest share of the graph at one host", "audio late", "audio skipped", "audio lost", "voice frames lost",
		},
	}
}

// unitOf returns the unit of a built-in metric. It reports false for a queue, whose node says whether it counts bytes.
func unitOf(metric string) (unit string, known bool) {
	s, isStatistic := statisticOf(metric)
	_, name, hasSource := strings.Cut(metric, "/")
	if !hasSource {
		name = metric
	}
	switch {
	case isStatistic && s.isCount:
		return "", true
	case isStatistic:
		return "s", true
	case matches("most in *", name):
		return "", false
	}
	for unit, patterns := range unitsOfMetrics() {
		if slices.ContainsFunc(patterns, func(pattern string) bool { return matches(pattern, name) }) {
			return unit, true
		}
	}
	return "", true
}

// CheckBounds rejects the bounds on metrics that no run can check, such as a time without a unit. It is for scenario files: a
// stored plan with such a bound still runs, and is vacuous. added names the user's checkers, whose metrics are not known.
func CheckBounds(assertions []Assertion, added []string) error {
	var errs []error
	for i := range assertions {
		a := &assertions[i]
		source, _, hasSource := strings.Cut(a.Metric, "/")
		if a.Metric == "" || hasSource && slices.Contains(added, source) {
			continue
		}
		key, err := checkBound(a)
		if err != nil {
			errs = append(errs, fmt.Errorf("assert[%d].%s: %w", i, key, err))
		}
	}
	return errors.Join(errs...)
}

// checkBound returns the first mistake in a bound on a built-in metric, and its key. Validate reports unknown metrics.
func checkBound(a *Assertion) (key string, err error) {
	s, hasSuffix := parseStatistic(a.Metric)
	_, isStatistic := statisticOf(a.Metric)
	isKnown := checkMetricName(a.Metric, nil) == nil
	switch {
	case isStatistic:
	case isDistribution(a.Metric):
		return "metric", fmt.Errorf("%[1]s is a distribution; add a percentile or count, as in %[1]s p95", a.Metric)
	case hasSuffix && isKnown:
		return "metric", fmt.Errorf("%s is no distribution, so it has neither percentiles nor a count; lgos-sim list metrics shows them", s.distribution)
	case !isKnown && !strings.Contains(a.Metric, "/"):
		return "", nil
	}
	unit, known := unitOf(a.Metric)
	for _, c := range comparisonsOf(a) {
		t, err := parseThreshold(c.want)
		if err != nil || !known {
			continue
		}
		if _, err := t.in(unit); err != nil {
			return c.operator, err
		}
	}
	return "", nil
}
