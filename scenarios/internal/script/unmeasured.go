package script

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/results"
)

// An assertion passes only if the run has measured it. This file finds what lies past the run's end: the rest of a period, and
// open work. The run is not lengthened instead, because an assertion must not change its digest.

const skipUnmeasured = "run ended too early"

// leaveUnmeasured makes an assertion vacuous.
func (a *assertion) leaveUnmeasured(why string) {
	a.property.Checked = 0
	a.skip(skipUnmeasured)
	a.unchecked = fmt.Sprintf("%v was not measured: %s", a, why)
}

// pastTheEnd says that a period outlasts the run, and what to change. It returns "" if the run covers the period.
func pastTheEnd(until time.Duration, e delays.Ending) string {
	if until == endOfRun || until <= e.End {
		return ""
	}
	return fmt.Sprintf("its period ends at %v, but the run at %v; set tail: %v, or shorten the period",
		until.Round(time.Millisecond), e.End.Round(time.Millisecond), TailUntil(until, e.Calm))
}

// TailUntil returns the whole seconds for which a run must go on after calm to reach a time.
func TailUntil(until, calm time.Duration) time.Duration {
	return addTimes(max(until-calm, 0), time.Second-1).Truncate(time.Second)
}

// NeededEnd returns the time until which a run must last for valid assertions to pass, or 0. A shrunk plan or a story must last
// that long, or it would be vacuous once its bug is fixed.
func NeededEnd(assertions []Assertion) (end time.Duration) {
	for i := range assertions {
		until := endOfRun
		if w, _ := windowOf(&assertions[i], nil); w.isInvariant() {
			until = w.until
		}
		if assertions[i].Metric != "" {
			s, _ := periodOf(&assertions[i])
			until = s.to
		}
		if until != endOfRun {
			end = max(end, until)
		}
	}
	return end
}

// unmeasured is pastTheEnd for the period of a metric.
func (s scope) unmeasured(e delays.Ending) string {
	if s.to == endOfRun && s.from > 0 && s.from >= e.End {
		return "its period begins when the run ends; set a longer tail"
	}
	return pastTheEnd(s.to, e)
}

// reviewPeriod corrects the outcome of an assertion about state that was still undecided at the end of the run.
//
// What eventually or sometimes has not seen by then stays a failure, because the quiescent period is the deadline of all
// liveness checks. If it were vacuous, a loss under a generous deadline would be neither shrunk nor explained.
func (a *assertion) reviewPeriod(e delays.Ending) {
	rest := pastTheEnd(a.until, e)
	awaitsWrites := a.mode == eventually && len(a.wait.pending) > 0
	switch {
	case rest == "" || a.unchecked != "":
	case a.violation != nil && !a.isInvariant():
		a.violation.What += "; " + rest
	case a.violation == nil && (a.isInvariant() || awaitsWrites):
		a.leaveUnmeasured(rest)
	}
}

// allowForLaterWork widens the range for the part of a period that follows the run. A count can only grow in it. A percentile
// can move either way, but one that the run's own work violates stays a failure, since clients begin no work that late.
func (v *metricValue) allowForLaterWork(why string, isPercentile bool) {
	v.unmeasured = why
	if isPercentile {
		v.unbounded = true
		return
	}
	v.most, v.provisional = math.Inf(1), true
}

// dependence says how open work can change a metric when it ends.
type dependence int

const (
	countsWork   dependence = iota // each piece may add 1
	shareOfWork                    // it may rise to 100 %
	meanOverWork                   // it may become anything
)

// dependent lists metrics that describe the finished work of a distribution, as SOURCE/NAME.
type dependent struct {
	distribution string
	how          dependence
	metrics      []string
}

// dependents leaves out the counts of events, such as tasks taken or bytes sent. Those are exact for the time of the run.
func dependents() []dependent {
	return []dependent{
		{"delivery", countsWork, []string{"delivery/deliveries"}},
		{"time to durable", countsWork, []string{"durability/operations durable", "durability/requests that became durable"}},
		{"time to durable", shareOfWork, []string{"durability/durable share"}},
		{"time until final", countsWork, []string{"run/final replies", "run/invalidated replies"}},
		{"time to settle", meanOverWork, []string{"compute/redundancy"}},
		{"time to settle", countsWork, []string{
			"compute/tasks settled", "compute/public tasks settled", "compute/private tasks settled",
			"compute/private tasks failed", "compute/tasks faster locally",
			"compute/wrong acceptances", "compute/wrong results accepted", "compute/wrong results standing", "run/tasks answered",
			"run/private tasks done", "run/private tasks past their deadline", "run/private tasks out of retries",
		}},
	}
}

// readPlainMetric returns a metric of the whole run that is no statistic.
func readPlainMetric(name string, run *measured) (metricValue, error) {
	m, err := findMetric(run.metrics, name)
	if err != nil {
		return metricValue{}, err
	}
	got := exactly(m)
	err = got.checkSubject(run.metrics)
	for _, d := range dependents() {
		if slices.Contains(d.metrics, m.Name) {
			got.allowForOpenWork(statistic{distribution: d.distribution}.measureIn(run.measures), d.how, run.Ending)
		}
	}
	return got, err
}

// allowForOpenWork widens the range of a count, a share or a mean of finished work. A value that violates its bound stays a
// failure, for the reason that reviewPeriod gives.
func (v *metricValue) allowForOpenWork(m delays.Measure, how dependence, e delays.Ending) {
	pending := m.Pending(e)
	if pending == 0 {
		return
	}
	v.unmeasured = fmt.Sprintf("it is %s so far, but %s", results.Amount(v.Value, v.Unit), stillOpen(m, e))
	switch how {
	case countsWork:
		v.most += float64(pending)
	case shareOfWork:
		v.most = 100
	case meanOverWork:
		v.least, v.most = 0, math.Inf(1)
	}
}

// stillOpen says how much of a measure's work is open, and what to change.
func stillOpen(m delays.Measure, e delays.Ending) string {
	work := CountWork(m)
	return fmt.Sprintf("%s of %s values of %s are still open when the run ends at %v; set a tail longer than %v, so that this work ends",
		results.Integer(work.Open), results.Integer(work.Asked-work.Excused), m.Name, e.End.Round(time.Millisecond), (e.End - e.Calm).Round(time.Second))
}
