package script

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// outcome is the result of one step or assertion, each of which is a property of its verdict.
type outcome struct {
	property  results.Property
	violation *results.Violation // nil unless it failed
	unchecked string             // why it could not be checked, which is not a pass
}

func (o *outcome) skip(reason string) {
	skipped := &o.property.Skipped
	i := slices.IndexFunc(*skipped, func(s results.Skip) bool { return s.Reason == reason })
	if i < 0 {
		i, *skipped = len(*skipped), append(*skipped, results.Skip{Reason: reason})
	}
	(*skipped)[i].Count++
}

const skipCut = "run cut short"

// Verdicts returns the verdicts on the steps and on the assertions, as far as there are any. The record must have its
// metrics, and v is the state at the end of the run.
func (r *Run) Verdicts(record *results.Record, measures []delays.Measure, v sim.View) (verdicts []results.Verdict) {
	cut := cmp.Or(record.Cut, record.Broke)
	var steps, assertions []outcome
	for _, c := range r.clients {
		steps = append(steps, r.stepOutcome(c, record.Virtual, cut != "", v))
	}
	clear(r.versions)
	end := time.Duration(record.Virtual)
	run := &measured{metricsOf(record), measures, delays.Ending{Calm: r.calm, End: end}}
	var values []results.Metric
	for _, a := range r.assertions {
		reachesTheEnd := !a.decided && cut == "" && a.Metric == ""
		switch {
		case cut != "" && !a.decided:
			a.skip(skipCut)
		case a.Metric != "":
			a.decideMetric(run)
		case !a.decided && a.isPeriod():
			r.pollPeriod(a, end, true, v)
		case !a.decided && a.wait.held != nil:
			r.decide(a, end, *a.wait.held, v)
		case !a.decided:
			r.decide(a, end, r.observe(a, v), v)
		case a.violation != nil && cut == "" && !a.isPeriod() && a.Agree == nil:
			r.reviewAtEnd(a, v)
		}
		if reachesTheEnd {
			a.reviewPeriod(run.Ending)
		}
		assertions = append(assertions, a.outcome)
		if value, ok := a.measuredValue(); ok {
			values = append(values, value)
		}
	}
	if len(steps) > 0 {
		verdicts = append(verdicts, verdict(results.StepsChecker, steps, cut, "step", "answered as expected"))
	}
	if len(assertions) > 0 {
		onAssertions := verdict(results.AssertionsChecker, assertions, cut, "assertion", "held")
		onAssertions.Metrics = values
		verdicts = append(verdicts, onAssertions)
	}
	return verdicts
}

// reviewAtEnd notes whether an assertion that failed earlier was only too early.
func (r *Run) reviewAtEnd(a *assertion, v sim.View) {
	x := a.violation
	h := sim.HostID(x.Hosts[0])
	if x.HeldAtEnd = v.Up(h) && r.test(a, r.read(a, h, v)) == nil; x.HeldAtEnd {
		x.What += "; it holds there at the end"
	}
	if x.Symptom == results.Missing && hasOperation(v, h, x.Ops[0]) {
		x.Symptom = results.Late
	}
}

// maxListed is the number of failures that a verdict's reason spells out.
const maxListed = 5

// verdict combines outcomes: fail if one failed, else unknown if the run was cut short, else vacuous if one could not be
// checked, else pass.
func verdict(checker string, outcomes []outcome, cut, noun, verb string) results.Verdict {
	v := results.Verdict{Checker: checker, Outcome: results.Pass}
	var reasons, unchecked []string
	for _, o := range outcomes {
		o.property.Held = max(0, o.property.Checked-o.property.Violated)
		v.Properties = append(v.Properties, o.property)
		v.Checked += min(o.property.Checked, 1)
		if o.violation != nil {
			o.violation.Property = o.property.ID
			v.Violations = append(v.Violations, *o.violation)
		} else if o.unchecked != "" {
			unchecked = append(unchecked, o.property.ID+": "+o.unchecked)
		}
	}
	slices.SortStableFunc(v.Violations, func(a, b results.Violation) int { return cmp.Compare(a.At, b.At) })
	for _, x := range v.Violations {
		reasons = append(reasons, fmt.Sprintf("%s: expected %s, got %s: %s", x.Property, x.Want, x.Got, x.What))
	}
	reasons = append(reasons, unchecked...)
	if v.Why = strings.Join(reasons[:min(len(reasons), maxListed)], ". "); len(reasons) > maxListed {
		v.Why += fmt.Sprintf(" (and %d more)", len(reasons)-maxListed)
	}
	switch {
	case len(v.Violations) > 0:
		v.Outcome, v.At = results.Fail, v.Violations[0].At
	case cut != "":
		v.Outcome, v.Why = results.Unknown, cut
	case len(unchecked) > 0:
		v.Outcome = results.Vacuous
	case v.Checked == 0:
		v.Outcome, v.Why = results.Vacuous, "nothing to check: no "+noun+" could be made"
	default:
		v.Why = plural.Count(v.Checked, noun) + " " + verb
	}
	return v
}
