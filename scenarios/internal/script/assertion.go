package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// assertion is an Assertion in a run.
type assertion struct {
	Assertion
	outcome
	window
	space    *Space
	hosts    []*Host
	next     time.Duration // its next probe; endOfRun if it needs none
	decided  bool
	causes   []*client // the steps that changed its value on their own hosts
	warnings []warning

	subscription []byte // the request that subscribes to its view, once its names have values
	wait         wait
	period       periodState

	scope scope          // of a metric
	tally *tally         // nil unless a Meter counts its metric
	value results.Metric // of its metric, once it is decided
}

func (r *Run) newAssertion(a Assertion, steps []Step, end time.Duration) (*assertion, error) {
	a.Step = strings.TrimPrefix(a.Step, "$")
	x := &assertion{Assertion: a, next: endOfRun}
	x.property = results.Property{ID: results.AssertionsChecker + "/" + a.Name, Class: results.Liveness}
	x.window, _ = windowOf(&a, steps)
	if x.from > end && x.from != endOfRun {
		key := once
		if x.isPeriod() {
			key = x.mode
		}
		return nil, fmt.Errorf("%s: %v is after the end of the run at %v; raise the duration", key, x.from, end.Round(time.Millisecond))
	}
	x.next = x.from
	x.period = newPeriodState()
	if x.mode == once && x.from != endOfRun || x.mode == always || x.mode == never {
		x.property.Class = results.Safety
	}
	if a.Step != "" {
		c := r.named(a.Step)
		x.hosts = []*Host{&r.env.Hosts[c.Host-1]}
		x.space, _ = r.env.space(c.Space)
	} else if a.Metric == "" {
		r.selectHosts(x)
	}
	var err error
	x.scope, err = r.scopeOf(&a, end)
	if err != nil {
		return nil, err
	}
	x.property.Statement = x.statement()
	return x, nil
}

// subject describes what the assertion reads.
func (a *assertion) subject() string {
	text := a.Query + a.View + a.Metric
	if a.Step != "" {
		text = "the reply to the step " + a.Step
	}
	if a.Metric != "" && len(a.Groups) > 0 {
		text += " of " + strings.Join(a.Groups, ", ")
	}
	if a.Metric != "" {
		text += a.scope.period()
	}
	if len(a.With) > 0 {
		with, _ := normalize(a.With, 0)
		text += " " + format(with, shortHex)
	}
	if a.Field != "" {
		text = a.Field + " of " + text
	}
	return strings.Join(strings.Fields(text), " ")
}

// when describes the assertion's time.
func (a *assertion) when() string {
	switch {
	case a.isPeriod() && a.until == endOfRun:
		return fmt.Sprintf("from %v to the end", a.from)
	case a.isPeriod():
		return fmt.Sprintf("from %v to %v", a.from, a.until)
	case a.afterSteps && a.from > 0:
		return fmt.Sprintf("within %v after the step at %v took effect", a.Eventually, a.from)
	case a.Eventually > 0:
		return fmt.Sprintf("within %v after %v", a.Eventually, a.from)
	case a.from == endOfRun:
		return "at the end"
	}
	return fmt.Sprintf("at %v", a.from)
}

// want words one comparison as it was written.
func (a *assertion) want(c comparison) string {
	v, _ := normalize(c.want, 0)
	if text, ok := scalarText(v); ok && a.Metric != "" {
		return c.expectation(text)
	}
	return c.expectation(format(v, shortHex))
}

// wants words all comparisons, after the mode if that is about a period.
func (a *assertion) wants() string {
	var wants []string
	for _, c := range comparisonsOf(&a.Assertion) {
		wants = append(wants, a.want(c))
	}
	if a.isPeriod() {
		return string(a.mode) + " " + strings.Join(wants, " and ")
	}
	return strings.Join(wants, " and ")
}

func (a *assertion) statement() string {
	var where string
	switch {
	case a.Metric != "":
	case a.Step != "":
		where = " " + a.when()
	case len(a.Groups) > 0:
		where = " on " + strings.Join(a.Groups, ", ") + " " + a.when()
	default:
		where = " on all honest hosts " + a.when()
	}
	return fmt.Sprintf("%s%s: expected %s.", a.subject(), where, a.wants())
}

// String names the assertion in a sentence.
func (a *assertion) String() string { return describe("assertion", a.Name, a.Line) }

// finish ends the checking of an assertion about state, which has seen these hosts.
func (r *Run) finish(a *assertion, c coverage, v sim.View) {
	a.decided = true
	a.next = endOfRun
	r.account(a, c)
	if a.Agree != nil && len(c.read) == 1 && a.unchecked == "" {
		a.unchecked = fmt.Sprintf("%v saw only one host, which cannot disagree; name at least two", a)
	}
	i := slices.IndexFunc(a.hosts, func(h *Host) bool { return c.read[h] })
	if i >= 0 {
		r.vocabulary.addGraph(v, a.hosts[i].ID, a.space)
	}
}

// fail records the violation of an assertion about state.
func (r *Run) fail(a *assertion, now time.Duration, wrong []mismatch, v sim.View) {
	first := wrong[0]
	if r.env.StepsMayFail && errors.As(first.err, new(noValue)) {
		a.skip("a step that it uses has no result")
		a.unchecked = fmt.Sprintf("%v was not checked: it got %v", a, first.err)
		return
	}
	when := a.when()
	if a.mode == always || a.mode == never {
		when = fmt.Sprintf("at %v, in the period %s", now, when)
	}
	a.property.Violated = len(wrong)
	a.violation = &results.Violation{
		What: fmt.Sprintf("%v does not hold on %s %s: %s", a, andOthers(first.host, len(wrong)-1), when, a.subject()),
		Want: a.wants(), Got: format(first.value, r.nameOf) + first.remark, Gap: first.gap,
		At: results.Seconds(now), Hosts: []int{int(first.host.ID)}, Line: a.Line,
	}
	if !a.isPeriod() {
		a.violation.Want = a.want(first.comparison)
	}
	if first.err != nil {
		a.violation.Got = first.err.Error()
	}
	r.addCauses(a, first.host, v)
	if first.other != nil && !slices.Contains(a.violation.Hosts, int(first.other.ID)) {
		a.violation.Hosts = append(a.violation.Hosts, int(first.other.ID))
	}
}
