package script

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/delays"
	"github.com/lifegraph-os/lgos-sim/results"
)

// This file checks the assertions about metrics.

// measured is what a finished run has measured.
type measured struct {
	metrics  []results.Metric
	measures []delays.Measure
	end      time.Duration
}

// metricValue is the value of an assertion's metric, as one comparison reads it.
type metricValue struct {
	results.Metric                 // infinite for a percentile whose rank is that of unfinished work
	work           *delays.Measure // for an upper bound on a percentile: the work that it covers, with the misses that exceed it
}

// decideMetric checks an assertion about a metric.
func (a *assertion) decideMetric(run *measured) {
	a.decided = true
	var unreadable error
	for _, c := range comparisonsOf(&a.Assertion) {
		t, _ := parseThreshold(c.want)
		got, err := a.readMetric(run, c, t)
		want, wrongUnit := t.in(got.Unit)
		if err = cmp.Or(err, wrongUnit); err != nil {
			unreadable = err
			continue
		}
		if !c.holdsFor(got.Value, want) {
			a.property.Checked, a.property.Violated = 1, 1
			a.violation = a.metricViolation(c, got, want, run.end)
			a.value = got.Metric
			return
		}
		if got.work != nil || a.value == (results.Metric{}) {
			a.value = got.Metric
		}
	}
	if unreadable != nil {
		a.skip("no comparable metric")
		a.unchecked = fmt.Sprintf("%v was not checked: %v", a, unreadable)
		return
	}
	a.property.Checked = 1
}

// readMetric returns the value for one comparison. For an upper bound on a percentile, the unfinished work that is known to exceed
// the bound ranks last.
func (a *assertion) readMetric(run *measured, c comparison, t threshold) (got metricValue, err error) {
	if a.tally != nil {
		return metricValue{Metric: a.tally.metric()}, nil
	}
	got.Metric, err = findMetric(run.metrics, a.Metric)
	s, isStatistic := statisticOf(a.Metric)
	if !isStatistic {
		return got, err
	}
	m := s.measureIn(run.measures)
	if hasScope(&a.Assertion) {
		m = m.Select(a.scope.includes)
	}
	if err != nil || hasScope(&a.Assertion) {
		got.Metric, err = s.ofFinished(m)
	}
	bound, wrongUnit := t.in("s")
	isUpperBound := c.is("below") || c.is("at_most")
	if s.isCount || !isUpperBound || wrongUnit != nil {
		return got, err
	}
	m = m.Exceeding(time.Duration(math.Round(bound*1e9)), run.end)
	got.work = &m
	if m.Late() == 0 {
		return got, err
	}
	got.Metric = results.Metric{Value: math.Inf(1), Unit: "s"}
	if took, finished := m.Percentile(s.percent); finished {
		got.Value = took.Seconds()
	}
	return got, nil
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
