package script

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// SlowWork observes a run, and finds the period in which most of the work began that exceeds an upper bound on a percentile.
type SlowWork struct {
	assertion Assertion
	statistic statistic
	limit     time.Duration
	scope     scope
	begins    []time.Duration // of the work that exceeds the limit, in ascending order
}

// NewSlowWork returns the observer for a valid assertion, or nil unless that is an upper bound on a percentile that may have a
// period. The run must have the assertion Sampled.
func NewSlowWork(a Assertion) *SlowWork {
	s, isStatistic := statisticOf(a.Metric)
	if !isStatistic || s.isCount {
		return nil
	}
	w := &SlowWork{assertion: a, statistic: s}
	sampled := w.Sampled()
	if checkScopedMetric(&sampled) != nil {
		return nil
	}
	for _, c := range comparisonsOf(&a) {
		t, _ := parseThreshold(c.want)
		seconds, err := t.in("s")
		if c.is("below", "at_most") && err == nil {
			w.limit = time.Duration(seconds * 1e9)
			return w
		}
	}
	return nil
}

// Sampled returns the assertion with a period, for which the checkers keep each piece of work and not only a histogram.
func (w *SlowWork) Sampled() Assertion {
	a := w.assertion
	if a.From == "" {
		a.From = "0s"
	}
	return a
}

func (*SlowWork) Name() string                   { return "slow-work" }
func (*SlowWork) Wants() sim.Kinds               { return 0 }
func (*SlowWork) Observe(*sim.Event)             {}
func (*SlowWork) Sample(time.Duration, sim.View) {}
func (*SlowWork) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Checked: 1} }

// ShowSlowWork gives an observer of the run, if it is a SlowWork, the work that exceeds its bound.
func (r *Run) ShowSlowWork(observer sim.Checker, measures []delays.Measure, end time.Duration) {
	w, wanted := observer.(*SlowWork)
	if !wanted {
		return
	}
	w.scope, _ = periodOf(&w.assertion)
	if len(w.assertion.Groups) > 0 {
		hosts, _ := r.env.hostSet(w.assertion.Groups)
		w.scope.hosts = &hosts
	}
	m := w.statistic.measureIn(measures).Select(w.scope.includes).Exceeding(w.limit, end)
	w.begins = nil
	for _, s := range m.Samples {
		if s.Took >= w.limit {
			w.begins = append(w.begins, s.Begin)
		}
	}
	for _, x := range m.Misses {
		w.begins = append(w.begins, slices.Repeat([]time.Duration{x.Begin}, x.Count)...)
	}
	slices.Sort(w.begins)
}

// Narrowed returns the assertion for ever shorter periods around the median begin of the slow work. The first has the middle
// third of that work, so that it leaves out the few outliers which a percentile allows, such as a write while nodes connect.
func (w *SlowWork) Narrowed() []Assertion {
	n := len(w.begins)
	if n == 0 {
		return nil
	}
	median := w.begins[n/2]
	return []Assertion{
		w.during(w.begins[min((n+2)/3, n/2)], w.begins[2*n/3], time.Second),
		w.during(median, median, time.Second),
		w.during(median, median, 10*time.Millisecond),
	}
}

// during returns the assertion for a period of whole units that includes two times, as far as it is within its own period.
func (w *SlowWork) during(first, last, unit time.Duration) Assertion {
	a := w.assertion
	a.From = max(first.Truncate(unit), w.scope.from).String()
	a.To = min(last.Truncate(unit)+unit, w.scope.to).String()
	return a
}
