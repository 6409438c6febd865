package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// scope is the part of a run that a bound on a metric is about.
type scope struct {
	hosts    *netsim.HostSet // nil stands for all
	from, to time.Duration   // from < to; endOfRun stands for the end
}

// hasScope reports whether an assertion is about a metric of groups or of a period.
func hasScope(a *Assertion) bool { return a.Metric != "" && (len(a.Groups) > 0 || a.From+a.To != "") }

// periodOf returns the scope of all hosts in an assertion's period. An error starts with the key that is wrong.
func periodOf(a *Assertion) (s scope, err error) {
	s.to = endOfRun
	if a.From != "" {
		s.from, err = quantity.Duration(strings.TrimSpace(a.From))
		if err != nil || s.from < 0 {
			return s, fmt.Errorf("from: %q is not a time, such as 10s", a.From)
		}
	}
	if a.To != "" && !isEnd(a.To) {
		s.to, err = quantity.Duration(strings.TrimSpace(a.To))
		if err != nil {
			return s, fmt.Errorf("to: %q is neither a time, such as 10s, nor end", a.To)
		}
	}
	if s.to <= s.from {
		return s, fmt.Errorf("to: the period must end after it begins at %v", s.from)
	}
	return s, nil
}

// scopeOf returns the scope of a valid assertion in a run that ends at some time.
func (r *Run) scopeOf(a *Assertion, end time.Duration) (scope, error) {
	s, _ := periodOf(a)
	if s.from > end {
		return s, fmt.Errorf("from: %v is after the end of the run at %v; raise the duration", s.from, end.Round(time.Millisecond))
	}
	if len(a.Groups) > 0 {
		hosts, _ := r.env.hostSet(a.Groups)
		s.hosts = &hosts
	}
	return s, nil
}

func (s scope) includes(w delays.Work) bool {
	return s.from <= w.Begin && w.Begin < s.to && (s.hosts == nil || s.hosts.Has(w.Host))
}

// period describes the scope's time, after a space, unless it is the whole run.
func (s scope) period() string {
	switch {
	case s.to != endOfRun:
		return fmt.Sprintf(" from %v to %v", s.from, s.to)
	case s.from > 0:
		return fmt.Sprintf(" from %v on", s.from)
	}
	return ""
}

// counter is a metric that a Meter can count in a scope.
type counter struct {
	source, name, unit string
	kind               sim.Kinds
	weight             func(*sim.Event) int
}

func counters() []counter {
	one := func(*sim.Event) int { return 1 }
	return []counter{
		{trafficSource, "messages sent", "", sim.OnSend, one},
		{trafficSource, "bytes sent", "B", sim.OnSend, func(e *sim.Event) int { return len(e.Effect.(*step.Send).Bytes) }},
		{runSource, "requests", "", sim.OnRequest, one},
		{runSource, "boots", "", sim.OnBoot, one},
	}
}

func findCounter(metric string) (counter, bool) {
	all := counters()
	i := slices.IndexFunc(all, func(c counter) bool { return isNamed(metric, c.source, c.name) })
	if i < 0 {
		return counter{}, false
	}
	return all[i], true
}

// checkScopedMetric rejects groups and periods for a metric that is only measured for the whole run.
func checkScopedMetric(a *Assertion) error {
	s, isStatistic := statisticOf(a.Metric)
	_, isCounter := findCounter(a.Metric)
	switch {
	case isStatistic && strings.HasSuffix(s.distribution, timeToConverge) && a.From+a.To != "":
		return errors.New("the time to converge counts from the end of the last fault; remove from and to")
	case isStatistic, isCounter:
		return nil
	}
	keys := "groups"
	if len(a.Groups) == 0 {
		keys = "from and to"
	}
	var names []string
	for _, c := range counters() {
		names = append(names, c.name)
	}
	return fmt.Errorf("%s is of the whole run; remove %s, or use one of delivery p99, another percentile of a delay, %s",
		a.Metric, keys, strings.Join(names, ", "))
}

// deliveryKeeper is a checker that keeps single deliveries only on request, because they are so many.
type deliveryKeeper interface{ KeepDeliveries() }

// MeterName is the name of a Meter's verdict, which says nothing and is left out of records.
const MeterName = "group-metrics"

// Meter counts events for the assertions about groups or periods.
type Meter struct {
	tallies []*tally
	wants   sim.Kinds
}

// tally is the value of a counter in a scope.
type tally struct {
	counter
	scope
	sum int64
}

func (t *tally) metric() results.Metric { return results.Metric{Value: float64(t.sum), Unit: t.unit} }

// NewMeter asks the checkers for what the assertions need. It returns the Meter that must observe the run beside them, or nil
// if no assertion needs one.
func (r *Run) NewMeter(checkers []sim.Checker) *Meter {
	m := &Meter{}
	for _, a := range r.assertions {
		if !hasScope(&a.Assertion) {
			continue
		}
		if c, ok := findCounter(a.Metric); ok {
			a.tally = &tally{counter: c, scope: a.scope}
			m.tallies = append(m.tallies, a.tally)
			m.wants |= c.kind
		}
		if s, ok := statisticOf(a.Metric); ok && isNamed(s.distribution, "delivery", "delivery") {
			keepDeliveries(checkers)
		}
	}
	if len(m.tallies) == 0 {
		return nil
	}
	return m
}

func keepDeliveries(checkers []sim.Checker) {
	for _, c := range checkers {
		if keeper, ok := c.(deliveryKeeper); ok {
			keeper.KeepDeliveries()
		}
	}
}

func (*Meter) Name() string                   { return MeterName }
func (m *Meter) Wants() sim.Kinds             { return m.wants }
func (*Meter) Sample(time.Duration, sim.View) {}
func (*Meter) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Checker: MeterName, Checked: 1} }

func (m *Meter) Observe(e *sim.Event) {
	work := delays.Work{Host: e.Host, Begin: e.Key.At - e.Waited}
	for _, t := range m.tallies {
		if t.kind == e.Kind && t.includes(work) {
			t.sum += int64(t.weight(e))
		}
	}
}
