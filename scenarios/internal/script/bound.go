package script

import (
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/results"
)

// This file checks the assertions about metrics.

// measured is what a finished run has measured.
type measured struct {
	metrics  []results.Metric
	measures []delays.Measure
	delays.Ending
}

// metricValue is the value of an assertion's metric, as one comparison reads it.
type metricValue struct {
	results.Metric                 // infinite for a percentile whose rank is that of unfinished work
	work           *delays.Measure // for an upper bound on a percentile: the work that it covers, with the misses that exceed it

	least, most float64 // the range of the value that a long enough run would measure
	unmeasured  string  // what the run has not measured, and what to change; empty if it has measured all
	provisional bool    // a Value that violates the bound is no failure, unless the whole range does
	unbounded   bool    // work that has not begun may take it out of the range

	neverOccurred bool // it is 0 because the run never did what it counts, which is no pass
}

func exactly(m results.Metric) metricValue {
	return metricValue{Metric: m, least: m.Value, most: m.Value}
}

// holds reports whether a comparison holds for every value in the range.
func (v metricValue) holds(c comparison, want float64) bool {
	return !v.unbounded && c.holdsFor(v.least, want) && c.holdsFor(v.most, want)
}

// violates reports whether the run has shown that a comparison does not hold.
func (v metricValue) violates(c comparison, want float64) bool {
	if v.provisional {
		return !v.mayHold(c, want)
	}
	return !c.holdsFor(v.Value, want)
}

// mayHold reports whether a comparison holds for some value in the range.
func (v metricValue) mayHold(c comparison, want float64) bool {
	nearest := max(v.least, min(want, v.most))
	return c.holdsFor(v.least, want) || c.holdsFor(v.most, want) || c.holdsFor(nearest, want)
}

// decideMetric checks an assertion about a metric.
func (a *assertion) decideMetric(run *measured) {
	a.decided = true
	var unreadable error
	var unmeasured string
	for _, c := range comparisonsOf(&a.Assertion) {
		t, _ := parseThreshold(c.want)
		got, err := a.readMetric(run, c, t)
		want, wrongUnit := t.in(got.Unit)
		err = cmp.Or(err, wrongUnit)
		switch {
		case err != nil:
			unreadable = err
		case got.violates(c, want):
			a.property.Checked, a.property.Violated = 1, 1
			a.violation = a.metricViolation(c, got, want, run.End)
			a.value = got.Metric
			return
		case !got.holds(c, want):
			unmeasured = got.unmeasured
		case got.neverOccurred:
			unreadable = noSubject{fmt.Errorf("the run never did what %s counts; add that to the scenario, or remove the bound", a.Metric)}
		case got.work != nil || a.value == (results.Metric{}):
			a.value = got.Metric
		}
	}
	switch {
	case unreadable != nil:
		reason := "no comparable metric"
		if errors.As(unreadable, new(noSubject)) {
			reason = "the run never did what the metric is about"
		}
		a.skip(reason)
		a.unchecked = fmt.Sprintf("%v was not checked: %v", a, unreadable)
	case unmeasured != "":
		a.leaveUnmeasured(unmeasured)
	default:
		a.property.Checked = 1
	}
}

// readMetric returns the value for one comparison.
func (a *assertion) readMetric(run *measured, c comparison, t threshold) (got metricValue, err error) {
	s, isStatistic := statisticOf(a.Metric)
	switch {
	case a.scope.hosts != nil && a.scope.hosts.IsZero():
		return got, lacksSubject("no host of "+strings.Join(a.Groups, ", ")+" took part", a.Metric)
	case a.tally != nil:
		got = exactly(a.tally.metric())
	case isStatistic && s.isCount && CountWork(s.measureIn(run.measures)).Asked == 0:
		return got, lacksSubject("the run began no work that "+s.distribution+" measures", a.Metric)
	case isStatistic && s.isCount:
		m := a.measureOf(s, run)
		got = exactly(results.Metric{Value: float64(m.Finished)})
		got.allowForOpenWork(m, countsWork, run.Ending)
	case isStatistic:
		got, err = a.readPercentile(s, run, c, t)
	default:
		got, err = readPlainMetric(a.Metric, run)
	}
	rest := a.scope.unmeasured(run.Ending)
	switch {
	case rest == "":
	case err != nil:
		err = fmt.Errorf("%w: %s", err, rest)
	default:
		got.allowForLaterWork(rest, isStatistic && !s.isCount)
	}
	return got, err
}

// measureOf returns the part of a statistic's distribution that is in the assertion's scope.
func (a *assertion) measureOf(s statistic, run *measured) delays.Measure {
	m := s.measureIn(run.measures)
	if hasScope(&a.Assertion) {
		m = m.Select(a.scope.includes)
	}
	return m
}

// readPercentile returns a percentile. Work that failed ranks last for an upper bound, and is left out for any other.
func (a *assertion) readPercentile(s statistic, run *measured, c comparison, t threshold) (metricValue, error) {
	m := a.measureOf(s, run)
	bound, wrongUnit := t.in("s")
	isUpperBound := c.is("below", "at_most") && wrongUnit == nil
	if !isUpperBound {
		m.Misses = slices.DeleteFunc(slices.Clone(m.Misses), func(x delays.Miss) bool { return x.Cause.Failed() })
	}
	least, most, hasWork := m.PercentileRange(s.percent, run.Ending)
	if !hasWork {
		return metricValue{}, fmt.Errorf("the run has no value of %q for it", s.distribution)
	}
	got := metricValue{Metric: results.Metric{Value: seconds(least), Unit: "s"}, least: seconds(least), most: seconds(most), provisional: true}
	if recorded, err := findMetric(run.metrics, a.Metric); err == nil && m.Late() == 0 && !hasScope(&a.Assertion) {
		got = exactly(recorded) // a histogram rounds its ranks, and the bound must agree with what the run prints
	}
	if least < most {
		got.unmeasured = fmt.Sprintf("%s is at least %s, but %s", a.Metric, results.Amount(got.least, "s"), stillOpen(m, run.Ending))
	}
	if !isUpperBound {
		return got, nil
	}
	exceeding := m.Exceeding(time.Duration(math.Round(bound*1e9)), run.End)
	got.work = &exceeding
	got.Value = got.most
	if took, finished := exceeding.Percentile(s.percent); got.violates(c, bound) && m.Late() > 0 {
		got.Value = math.Inf(1)
		if finished {
			got.Value = took.Seconds()
		}
	}
	return got, nil
}

func seconds(d time.Duration) float64 {
	if d == delays.Forever {
		return math.Inf(1)
	}
	return d.Seconds()
}

// metricViolation describes a comparison that does not hold.
func (a *assertion) metricViolation(c comparison, got metricValue, want float64, end time.Duration) *results.Violation {
	x := &results.Violation{
		What: fmt.Sprintf("%v does not hold: %s", a, a.subject()), Want: a.want(c), At: results.Seconds(end), Line: a.Line,
	}
	if got.work != nil && math.IsInf(got.Value, 1) {
		x.Got, x.Gap = "unfinished work", float64(got.work.Late())
	} else {
		x.Got = results.Amount(got.Value, got.Unit)
		_, x.Gap = c.test(got.Value, want)
	}
	if got.mayHold(c, want) {
		x.What += "; " + got.unmeasured
	}
	if got.work == nil {
		return x
	}
	if late := got.work.Late(); late > 0 {
		work := CountWork(*got.work)
		x.What += fmt.Sprintf(", where %s of %s count as too late (%s)", results.Integer(late), results.Integer(work.Asked), work.Why())
	}
	addSlowest(x, got.work, end)
	return x
}

// addSlowest names the work that explain follows: the oldest that did not finish, or else the slowest.
func addSlowest(x *results.Violation, m *delays.Measure, end time.Duration) {
	work := m.Slowest.Work
	slowest := results.SlowWork{Measure: m.Name, End: results.Seconds(work.Begin + m.Slowest.Took)}
	if len(m.Misses) > 0 {
		oldest := slices.MinFunc(m.Misses, func(a, b delays.Miss) int { return cmp.Compare(a.Begin, b.Begin) })
		work = oldest.Work
		slowest.End, slowest.Cause = results.Seconds(end), string(oldest.Cause)
	}
	if work.Host == 0 {
		return
	}
	slowest.Begin = results.Seconds(work.Begin)
	x.Slowest, x.Hosts, x.Request = slowest, []int{int(work.Host)}, work.Request
	if work.Op != [32]byte{} {
		x.Ops = []string{hex.EncodeToString(work.Op[:])}
	}
}

// measuredValue returns the value with which a bound on a metric was compared, if there is one.
func (a *assertion) measuredValue() (results.Metric, bool) {
	m := results.Metric{Name: results.ValueOfBound + a.Name, Value: a.value.Value, Unit: a.value.Unit}
	return m, a.Metric != "" && a.property.Checked > 0 && !math.IsInf(m.Value, 1)
}
