package script

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// assertion is an Assertion in a run.
type assertion struct {
	Assertion
	outcome
	space       *Space
	hosts       []*Host
	from, until time.Duration // when it is checked; endOfRun stands for the end
	next        time.Duration // its next probe; endOfRun if it needs none
	decided     bool
	causes      []*client // the steps that changed its value on their own hosts
}

// An assertion with a deadline is polled at most maxPolls times, and at most every minPoll.
const (
	maxPolls = 500
	minPoll  = 10 * time.Millisecond
)

// The reasons for which a host is skipped.
const (
	skipNoViews   = "its build shows no views"
	skipDown      = "host down"
	skipSignedOut = "no user signed in to the sealed space"
)

func (r *Run) newAssertion(a Assertion, steps []Step, end time.Duration) (*assertion, error) {
	x := &assertion{Assertion: a, from: endOfRun, until: endOfRun, next: endOfRun}
	x.property = results.Property{ID: AssertionsChecker + "/" + a.Name, Class: results.Liveness}
	if a.Metric == "" {
		x.from, x.until, _ = windowOf(&a, steps)
		if x.from > end && x.from != endOfRun {
			return nil, fmt.Errorf("at: %v is after the end of the run at %v; raise the duration", x.from, end.Round(time.Millisecond))
		}
		if x.next = x.from; a.Eventually == 0 && x.from != endOfRun {
			x.property.Class = results.Safety
		}
		r.selectHosts(x)
	}
	x.property.Statement = x.statement()
	return x, nil
}

// selectHosts finds an assertion's space, and those of its hosts that replicate it.
func (r *Run) selectHosts(a *assertion) {
	var candidates []*Host
	for i := range r.env.Hosts {
		if h := &r.env.Hosts[i]; len(a.Groups) == 0 && h.Honest {
			candidates = append(candidates, h)
		}
	}
	for _, name := range a.Groups {
		hosts, _ := r.env.hosts(name)
		candidates = append(candidates, slices.DeleteFunc(hosts, func(h *Host) bool { return slices.Contains(candidates, h) })...)
	}
	for i := range r.env.Spaces {
		if s := &r.env.Spaces[i]; a.Space == s.Name || a.Space == "" && len(a.hosts) == 0 {
			a.space = s
			a.hosts = slices.DeleteFunc(slices.Clone(candidates), func(h *Host) bool { return !slices.Contains(h.Spaces, s.Name) })
		}
	}
	a.hosts = slices.DeleteFunc(a.hosts, func(h *Host) bool { return h.Absent })
}

// subject describes what the assertion reads.
func (a *assertion) subject() string {
	text := a.Query + a.View + a.Metric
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

func (a *assertion) statement() string {
	var wants []string
	for _, c := range comparisonsOf(&a.Assertion) {
		wants = append(wants, a.want(c))
	}
	where := ""
	if a.Metric == "" {
		where = " on all honest hosts " + a.when()
	}
	if len(a.Groups) > 0 {
		where = " on " + strings.Join(a.Groups, ", ") + " " + a.when()
	}
	return fmt.Sprintf("%s%s: expected %s.", a.subject(), where, strings.Join(wants, " and "))
}

// String names the assertion in a sentence.
func (a *assertion) String() string { return describe("assertion", a.Name, a.Line) }

// mismatch is a comparison that does not hold.
type mismatch struct {
	comparison
	reading
	gap float64
}

// test returns the first comparison that a host's value does not meet, or nil.
func (r *Run) test(a *assertion, x reading) *mismatch {
	for _, c := range comparisonsOf(&a.Assertion) {
		want, err := normalize(c.want, 0)
		if err == nil {
			want, err = r.resolver().expand(want)
		}
		if err != nil && x.err == nil {
			x.err = fmt.Errorf("nothing to compare with: %w", err)
		}
		if x.err != nil {
			return &mismatch{c, x, 0}
		}
		got := x.valueFor(c, want)
		if holds, gap := c.test(got, want); !holds {
			return &mismatch{c, reading{value: got}, gap}
		}
	}
	return nil
}

// skipReason says why a host cannot be read now, or returns "".
func (r *Run) skipReason(a *assertion, h *Host, v sim.View) string {
	switch {
	case a.space.Sealed && !r.signedIn[h.ID]:
		return skipSignedOut
	case !v.Up(h.ID):
		return skipDown
	case a.View != "" && h.NoViews != nil && h.NoViews(v.Life(h.ID)):
		return skipNoViews
	}
	return ""
}

// evaluate checks an assertion about state. Before its deadline it only looks whether it holds everywhere, and waits for
// hosts that are down.
func (r *Run) evaluate(a *assertion, now time.Duration, v sim.View) {
	pending := func(h *Host) bool {
		why := r.skipReason(a, h, v)
		return why == skipDown || why == "" && r.test(a, r.read(a, h.ID, v)) != nil
	}
	if now < a.until && slices.ContainsFunc(a.hosts, pending) {
		a.next = now + min(max(a.Eventually/maxPolls, minPoll), a.until-now)
		return
	}
	r.decide(a, now, v)
}

// decide checks an assertion about state on all its hosts, for the last time.
func (r *Run) decide(a *assertion, now time.Duration, v sim.View) {
	a.decided, a.next = true, endOfRun
	var first *mismatch
	var failed *Host
	for _, h := range a.hosts {
		if why := r.skipReason(a, h, v); why != "" {
			a.skip(why)
			continue
		}
		a.property.Checked++
		if m := r.test(a, r.read(a, h.ID, v)); m != nil {
			if a.property.Violated++; first == nil {
				first, failed = m, h
			}
		}
	}
	if a.property.Checked == 0 {
		a.unchecked = fmt.Sprintf("%v saw no host: none of its hosts replicates the space", a)
		if len(a.property.Skipped) > 0 {
			a.unchecked = fmt.Sprintf("%v saw no host %s: %s", a, a.when(), a.property.Skipped[0].Reason)
		}
	}
	if first == nil {
		return
	}
	where := failed.String()
	if others := a.property.Violated - 1; others > 0 {
		where += " and " + plural.Count(others, "other host")
	}
	a.violation = &results.Violation{
		What: fmt.Sprintf("%v does not hold on %s %s: %s", a, where, a.when(), a.subject()),
		Want: a.want(first.comparison), Got: format(first.value, r.nameOf), Gap: first.gap,
		At: results.Seconds(now), Hosts: []int{int(failed.ID)}, Line: a.Line,
	}
	if first.err != nil {
		a.violation.Got = first.err.Error()
	}
	r.addCauses(a, failed, v)
}

// decideMetric checks an assertion about a metric.
func (a *assertion) decideMetric(metrics []results.Metric, end results.Seconds) {
	a.decided = true
	m, err := findMetric(metrics, a.Metric)
	for _, c := range comparisonsOf(&a.Assertion) {
		var want float64
		if t, _ := parseThreshold(c.want); err == nil {
			want, err = t.in(m.Unit)
		}
		if err != nil {
			a.skip("no comparable metric")
			a.unchecked = fmt.Sprintf("%v was not checked: %v", a, err)
			return
		}
		if !c.holdsFor(m.Value, want) && a.violation == nil {
			_, gap := c.test(m.Value, want)
			a.property.Violated = 1
			a.violation = &results.Violation{
				What: fmt.Sprintf("%v does not hold: %s", a, a.Metric), Want: a.want(c), Got: results.Amount(m.Value, m.Unit),
				Gap: gap, At: end, Line: a.Line,
			}
		}
	}
	a.property.Checked = 1
}
