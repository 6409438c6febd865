package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/results"
)

// The sources of metrics that are not checkers or faults. A metric is named as NAME or as SOURCE/NAME.
const (
	runSource          = "run"
	participantsSource = "participants"
	trafficSource      = "traffic"
)

// builtInSources returns the sources whose metrics are known in advance. Listing the checkers makes one of each, so it is done once.
var builtInSources = sync.OnceValue(func() []string { return append(checkers.Names(), runSource, participantsSource, trafficSource) })

// knownMetrics returns the names and patterns of a source's metrics. In a pattern, * stands for any text.
func knownMetrics(source string) (names []string) {
	for _, name := range results.Names(source) {
		if base, ok := strings.CutSuffix(name, " p*"); ok {
			names = append(names, base, base+" p50", base+" p90", base+" p99", base+" p100")
		} else {
			names = append(names, name)
		}
	}
	return names
}

// checkMetricName rejects a metric that no run produces. Those of the open sources cannot be known in advance.
func checkMetricName(metric string, open []string) error {
	sources := slices.Clip(builtInSources())
	name := metric
	if source, rest, ok := strings.Cut(metric, "/"); ok {
		if slices.Contains(open, source) {
			return nil
		}
		if !slices.Contains(sources, source) {
			return errors.New(suggest.Unknown("source of metrics", source, append(sources, open...)))
		}
		sources, name = []string{source}, rest
	}
	if base, isMean := cutMean(metric); isMean && isDistribution(base) {
		return fmt.Errorf("%[1]s has no mean; write %[1]s p50 for its median, or %[1]s p100 for its maximum", base)
	}
	base := name
	if s, ok := parseStatistic(name); ok {
		base = s.distribution
	}
	var known []string
	for _, source := range sources {
		known = append(known, knownMetrics(source)...)
	}
	if slices.ContainsFunc(known, func(pattern string) bool { return matches(pattern, name) || matches(pattern, base) }) {
		return nil
	}
	hint := ""
	if near := nearestMetric(name, sources); near != "" {
		hint = " (did you mean " + strings.TrimSuffix(metric, name) + near + "?)"
	}
	return fmt.Errorf("unknown metric %q%s; lgos-sim list metrics shows them", metric, hint)
}

// cutMean removes a word for the mean from the end of a metric.
func cutMean(metric string) (base string, found bool) {
	i := strings.LastIndex(metric, " ")
	return metric[:max(i, 0)], slices.Contains([]string{"avg", "average", "mean"}, metric[i+1:])
}

// nearestMetric returns the metric that a name most likely misspells, in a form that a bound accepts, or "". A distribution
// keeps the statistic that the name has, and otherwise gets one.
func nearestMetric(name string, sources []string) string {
	var plain, withStatistics []string
	for _, source := range sources {
		withStatistics = append(withStatistics, distributions()[source]...)
		plain = append(plain, knownMetrics(source)...)
	}
	isPattern := func(name string) bool { return strings.Contains(name, "*") }
	withStatistics = slices.DeleteFunc(withStatistics, isPattern)
	plain = slices.DeleteFunc(plain, func(name string) bool {
		_, isStatistic := parseStatistic(name)
		return isStatistic || isPattern(name) || isDistribution(name)
	})
	if s, ok := parseStatistic(name); ok {
		if near := suggest.Nearest(s.distribution, withStatistics); near != "" && s.check() == nil {
			return near + strings.TrimPrefix(name, s.distribution)
		}
		name = s.distribution
	}
	near := suggest.Nearest(name, append(plain, withStatistics...))
	if slices.Contains(withStatistics, near) && near != timeToConverge {
		return near + " p50"
	}
	return near
}

func matches(pattern, name string) bool {
	before, after, isPattern := strings.Cut(pattern, "*")
	rest, begins := strings.CutPrefix(name, before)
	return pattern == name || isPattern && begins && strings.HasSuffix(rest, after)
}

// metricsOf lists all metrics of a record as SOURCE/NAME, those of checkers first. The effects of a kind of fault are
// summed over its windows.
func metricsOf(r *results.Record) (list []results.Metric) {
	add := func(source, name string, value float64, unit string) {
		name = source + "/" + name
		if i := slices.IndexFunc(list, func(m results.Metric) bool { return m.Name == name }); i >= 0 {
			list[i].Value += value
		} else {
			list = append(list, results.Metric{Name: name, Value: value, Unit: unit})
		}
	}
	addCounts := func(source string, counts []results.Count) {
		for _, c := range counts {
			add(source, c.Name, float64(c.N), c.Unit)
		}
	}
	for _, v := range r.Verdicts {
		for _, m := range v.Metrics {
			add(v.Checker, m.Name, m.Value, m.Unit)
		}
	}
	for _, m := range r.Metrics {
		add(runSource, m.Name, m.Value, m.Unit)
	}
	addCounts(runSource, r.Ledger)
	addCounts(participantsSource, r.Cast)
	for _, t := range r.Traffic {
		add(trafficSource, "messages sent", float64(t.Messages), "")
		add(trafficSource, "bytes sent", float64(t.Bytes), "B")
		add(trafficSource, "bytes lost", float64(t.Lost), "B")
	}
	for _, f := range r.Faults {
		addCounts(f.Kind, f.Effects)
	}
	return list
}

// findMetric returns the first metric with a name, or says which the user may have meant.
func findMetric(all []results.Metric, name string) (results.Metric, error) {
	var names []string
	for _, m := range all {
		_, short, _ := strings.Cut(m.Name, "/")
		if m.Name == name || short == name {
			return m, nil
		}
		if strings.Contains(name, "/") {
			short = m.Name
		}
		names = append(names, short)
	}
	return results.Metric{}, fmt.Errorf("the run did not produce the metric %q%s", name, suggest.Hint(name, names))
}

// threshold is a number with a unit: s, B, % or none.
type threshold struct {
	value float64
	unit  string
}

// parseThreshold reads a number, a percentage, a time or a size.
func parseThreshold(written any) (threshold, error) {
	v, err := normalize(written, 0)
	text, _ := scalarText(v)
	text = strings.TrimSpace(text)
	if err != nil {
		return threshold{}, err
	}
	digits, isPercent := strings.CutSuffix(text, "%")
	if x, err := quantity.Number(strings.TrimSpace(digits)); err == nil && isPercent {
		return threshold{x, "%"}, nil
	} else if err == nil {
		return threshold{x, ""}, nil
	}
	if d, err := quantity.Duration(text); err == nil {
		return threshold{d.Seconds(), "s"}, nil
	}
	if size, err := quantity.Size(text); err == nil {
		return threshold{float64(size), "B"}, nil
	}
	return threshold{}, fmt.Errorf("%s is not a number, a percentage, a time or a size, such as 3, 99%%, 200ms or 2MB", format(v, shortHex))
}

// in converts the threshold to a metric's unit. It refuses what could be meant in two ways, such as a time without a
// unit.
func (t threshold) in(unit string) (float64, error) {
	if unit == "bytes" {
		unit = "B"
	}
	switch {
	case t.unit == unit || t.value == 0:
		return t.value, nil
	case t.unit == "s" && unit == "ms":
		return t.value * 1000, nil
	case t.unit == "%" && (unit == "" || unit == "share"):
		return t.value / 100, nil
	case t.unit == "" && unit == "%" && t.value <= 1:
		return t.value * 100, nil
	case unit == "%":
		return 0, errors.New("the metric is a share; write the threshold as 99% or 0.99")
	case unit == "s":
		return 0, errors.New("the metric is a time; write the threshold with a unit, as 200ms")
	case t.unit == "":
		return t.value, nil
	case unit == "ms":
		return 0, errors.New("the metric is a time; write the threshold as 200ms")
	case unit == "B":
		return 0, errors.New("the metric is a size; write the threshold as 2MB")
	}
	return 0, errors.New("the metric is a plain number; write the threshold without a unit")
}
