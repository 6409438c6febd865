package script

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
)

// statistic is a percentile of a distribution, or its count.
type statistic struct {
	distribution string // as NAME or SOURCE/NAME
	isCount      bool
	percent      float64
}

// timeToConverge is the distribution whose name alone stands for its maximum: the time until the last replica has caught up.
const timeToConverge = "time to converge"

// statisticForm matches NAME count, NAME p99.9 and, as k6 writes it, NAME p(99.9). It also matches the namedPercentiles.
var statisticForm = regexp.MustCompile(`^(.+) (?:count|p(\d+(?:\.\d+)?)|p\((\d+(?:\.\d+)?)\)|(min|med|median|max))$`)

func namedPercentiles() map[string]string {
	return map[string]string{"min": "0", "med": "50", "median": "50", "max": "100"}
}

// parseStatistic reports whether a metric's name has the form of a statistic. The distribution need not exist.
func parseStatistic(metric string) (statistic, bool) {
	if strings.TrimPrefix(metric, "delivery/") == timeToConverge {
		return statistic{distribution: metric, percent: 100}, true
	}
	m := statisticForm.FindStringSubmatch(metric)
	if m == nil {
		return statistic{}, false
	}
	digits := m[2] + m[3] + namedPercentiles()[m[4]]
	percent, _ := strconv.ParseFloat(digits, 64) // too many digits give infinity, which check refuses
	return statistic{distribution: m[1], isCount: digits == "", percent: percent}, true
}

// statisticOf returns the statistic of a built-in distribution that a metric names, if it names one.
func statisticOf(metric string) (statistic, bool) {
	s, ok := parseStatistic(metric)
	return s, ok && isDistribution(s.distribution)
}

func (s statistic) check() error {
	if s.percent > 100 {
		return fmt.Errorf("there is no percentile %g; give one from p0 to p100, such as p95 or p99.9", s.percent)
	}
	return nil
}

// measureIn returns the statistic's distribution, which is empty if the run has not measured it.
func (s statistic) measureIn(all []delays.Measure) delays.Measure {
	i := slices.IndexFunc(all, func(m delays.Measure) bool { return isNamed(s.distribution, m.Checker, m.Name) })
	if i < 0 {
		return delays.Measure{}
	}
	return all[i]
}

// isNamed reports whether a metric, as NAME or SOURCE/NAME, is a source's metric that matches a pattern.
func isNamed(metric, source, pattern string) bool {
	return matches(pattern, strings.TrimPrefix(metric, source+"/"))
}
