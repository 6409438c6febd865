package results

import (
	"fmt"
	"slices"
	"strings"
)

// Verdict is one checker's result.
type Verdict struct {
	Checker string   `json:"checker"`           // its name
	Outcome Outcome  `json:"outcome"`           // its outcome
	Checked int      `json:"checked"`           // how much it checked
	Why     string   `json:"why"`               // the first violation, or else what it checked
	Waived  string   `json:"waived,omitempty"`  // why the scenario allows it to have nothing to check
	At      Seconds  `json:"at_s,omitempty"`    // virtual time of the first violation
	Event   string   `json:"event,omitempty"`   // identity of the first violation's event; --until takes it
	Metrics []Metric `json:"metrics,omitempty"` // its metrics
	Series  []Series `json:"series,omitempty"`  // its metrics over virtual time

	Properties []Property  `json:"properties,omitempty"` // what it verifies, with counts; absent in layout 1 and if it declares none
	Violations []Violation `json:"violations,omitempty"` // the first of each violated property; why, at_s and event describe the first in this list
	Excused    []Violation `json:"excused,omitempty"`    // the first of each violated property that is waived; these decide nothing

	Warnings []Violation `json:"warnings,omitempty"` // the first of each violated conformance rule that the run does not enforce; these decide nothing

	Later []Violation `json:"later_violations,omitempty"` // up to 20 more of each property in violations, in the order in which they were found

	Known []KnownDefect `json:"known,omitempty"` // violations that known defects of released builds explain; these decide nothing either
}

// Property is one statement that a checker verifies, with what the checker did about it in this run.
type Property struct {
	ID        string        `json:"id"`                 // the checker's name, a slash and the property's name
	Class     PropertyClass `json:"class"`              // safety and liveness are promises to users; conformance is a rule of today's protocol
	Statement string        `json:"statement"`          // one sentence
	Topic     string        `json:"topic,omitempty"`    // the part of its checker that it belongs to, such as goals; absent if the checker has no parts
	Checked   int           `json:"checked"`            // cases that were decided, the violated ones included
	Violated  int           `json:"violated,omitempty"` // cases in which it did not hold
	Skipped   []Skip        `json:"skipped,omitempty"`  // cases that were excused or not evaluated, by reason
	Waived    string        `json:"waived,omitempty"`   // why the scenario or the build excuses its violations

	OnlyWarns bool `json:"only_warns,omitempty"` // it is a conformance rule that the run does not enforce, so its violations are warnings

	Held         int            `json:"held,omitempty"`          // checked cases in which it held; absent up to v0.4
	Excused      []ExcusedCases `json:"excused,omitempty"`       // the skipped cases that were violations, by excuse; only from checkers that declare excuses
	NotEvaluated []Skip         `json:"not_evaluated,omitempty"` // the other skipped cases of such a checker: not due, not covered or not observable
}

// ExcusedCases counts the violations of a property that one of its checker's excuses hid.
type ExcusedCases struct {
	Excuse string `json:"excuse"` // its id, which --no-excuse takes
	Reason string `json:"reason"` // the circumstance in which the checker accepts a violation
	Count  int    `json:"count"`  // how many
}

// PropertyClass says what a violation of a property means.
type PropertyClass string

const (
	Safety      PropertyClass = "safety"      // a promise to users that something never happens
	Liveness    PropertyClass = "liveness"    // a promise to users that something happens in time
	Conformance PropertyClass = "conformance" // a rule of today's protocol, which another correct protocol may break
)

func propertyClasses() []PropertyClass { return []PropertyClass{Safety, Liveness, Conformance} }

// Skip counts the cases of a property that were not checked for one reason.
type Skip struct {
	Reason string `json:"reason"` // why they were not checked
	Count  int    `json:"count"`  // how many
}

// Violation is one case in which a property did not hold. A field that does not apply is left out.
type Violation struct {
	Property string `json:"property"`       // its id
	What     string `json:"what"`           // what happened, for people
	Want     string `json:"want,omitempty"` // the expected value, for people
	Got      string `json:"got,omitempty"`  // the observed value, for people

	At      Seconds  `json:"at_s"`              // virtual time
	Event   string   `json:"event,omitempty"`   // identity of the event in which it happened; --until takes it
	Hosts   []int    `json:"hosts,omitempty"`   // the hosts involved; the first is where it went wrong
	Ops     []string `json:"ops,omitempty"`     // ids of the operations involved, in hex; the first is the one to follow
	Space   string   `json:"space,omitempty"`   // id of the space, in hex
	Request uint64   `json:"request,omitempty"` // id of a client's request to the first host

	Symptom   Symptom `json:"symptom,omitempty"`    // its shape; left out if a host did or showed something that it must not
	Deadline  Seconds `json:"deadline_s,omitempty"` // missing and late: the virtual time by which the first operation was due
	Within    Seconds `json:"within_s,omitempty"`   // shortfall: how soon after its acceptance a request had to be durable; left out for by the end
	FaultFree bool    `json:"fault_free,omitempty"` // shortfall: only requests that no fault disturbed were counted

	Line      int      `json:"line,omitempty"`        // step or assertion: its line in the scenario's file
	Steps     []string `json:"steps,omitempty"`       // step or assertion: the names of the steps that it is about, which shrinking keeps
	Gap       float64  `json:"gap,omitempty"`         // assertion: the observed number minus the expected one, or the unwanted items found minus the wanted ones missing
	HeldAtEnd bool     `json:"held_at_end,omitempty"` // assertion: it holds on the first host at the end of the run

	Slowest SlowWork `json:"slowest,omitzero"` // upper bound on a delay: the work that took longest, which Hosts, Ops and Request identify
}

// SlowWork is the time of one operation, request or task in a measure of delay.
type SlowWork struct {
	Measure string  `json:"measure"`         // the name of the distribution
	Begin   Seconds `json:"begin_s"`         // the virtual time from which the delay counts
	End     Seconds `json:"end_s"`           // when the work finished, or else the end of the run
	Cause   string  `json:"cause,omitempty"` // why it did not finish; left out if it did
}

// Symptom is the shape of a violation. It tells a tool where to look for the cause.
type Symptom string

const (
	Incorrect Symptom = ""           // a host did or showed something that it must not
	Missing   Symptom = "missing"    // Ops[0] never reached Hosts[0], or was not kept there
	Late      Symptom = "late"       // Ops[0] reached Hosts[0] after Deadline
	SlowReply Symptom = "slow-reply" // Hosts[0] answered Request late or never
	Diverged  Symptom = "diverged"   // the state of Space at Hosts[0] is not what its operations yield
	Stale     Symptom = "stale"      // Hosts[0] had applied Ops[0], and its latest reply to Request does not reflect that
	Shortfall Symptom = "shortfall"  // too small a share of the requests became durable; no single step is at fault
)

// symptoms lists those that a record spells out.
func symptoms() []Symptom { return []Symptom{Missing, Late, SlowReply, Diverged, Shortfall, Stale} }

// Property finds one of the checker's properties by its id.
func (v Verdict) Property(id string) (Property, bool) {
	i := slices.IndexFunc(v.Properties, func(p Property) bool { return p.ID == id })
	if i < 0 {
		return Property{}, false
	}
	return v.Properties[i], true
}

// Focus returns the verdict as if the violation of a property were its first, so that Why, At and Event describe it.
// It reports false if the property was not violated.
func (v Verdict) Focus(property string) (Verdict, bool) {
	i := slices.IndexFunc(v.Violations, func(x Violation) bool { return x.Property == property })
	if i <= 0 {
		return v, i == 0
	}
	x := v.Violations[i]
	v.Violations = slices.Concat([]Violation{x}, v.Violations[:i], v.Violations[i+1:])
	v.Why, v.At, v.Event = x.Property+": "+x.What, x.At, x.Event
	if x.Want != "" || x.Got != "" {
		v.Why += " (want " + x.Want + ", got " + x.Got + ")"
	}
	return v, true
}

// FirstViolation returns the violation that Why describes. If the checker declares no properties, only At and Event
// are set.
func (v Verdict) FirstViolation() Violation {
	if len(v.Violations) == 0 {
		return Violation{At: v.At, Event: v.Event}
	}
	return v.Violations[0]
}

// Failure finds a failing verdict by a checker's name or a property's id. For an id, it is focused on that property.
func (r *Record) Failure(name string) (Verdict, bool) {
	for _, v := range r.Verdicts {
		if focused, ok := v.Focus(name); v.Outcome == Fail && (ok || v.Checker == name) {
			return focused, true
		}
	}
	return Verdict{}, false
}

// Attribute puts a checker's name before its reason, unless the reason starts with the id of one of its properties,
// which contains the name.
func Attribute(checker, why string) string {
	if strings.HasPrefix(why, checker+"/") {
		return why
	}
	return checker + ": " + why
}

// Counts summarizes what was done about the property: "1,200 checked, 2 violated, 7 skipped (host down)". Where
// the skipped cases are divided, it ends like "4 excused (gone/no-quorum), 3 not evaluated (not yet due)".
func (p Property) Counts() string {
	text := Integer(p.Checked) + " checked"
	if p.Violated > 0 {
		text += ", " + Integer(p.Violated) + " violated"
	}
	if p.Waived != "" {
		text += ", waived"
	}
	if p.OnlyWarns && p.Violated > 0 {
		text += ", a warning"
	}
	if len(p.Excused) == 0 && len(p.NotEvaluated) == 0 {
		return text + skipClause("skipped", p.Skipped)
	}
	var excused []Skip
	for _, x := range p.Excused {
		excused = append(excused, Skip{Reason: x.Excuse, Count: x.Count})
	}
	return text + skipClause("excused", excused) + skipClause("not evaluated", p.NotEvaluated)
}

// skipClause returns a clause like ", 7 skipped (host down)", or "" if there are no cases.
func skipClause(verb string, skips []Skip) string {
	switch len(skips) {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf(", %s %s (%s)", Integer(skips[0].Count), verb, skips[0].Reason)
	}
	total, reasons := 0, make([]string, len(skips))
	for i, s := range skips {
		total += s.Count
		reasons[i] = s.Reason + ": " + Integer(s.Count)
	}
	return fmt.Sprintf(", %s %s (%s)", Integer(total), verb, strings.Join(reasons, "; "))
}

// Excuses describes each waived property that was violated, in a sentence that gives the waiver's reason.
func (v Verdict) Excuses() (lines []string) {
	for _, x := range v.Excused {
		p, _ := v.Property(x.Property)
		lines = append(lines, fmt.Sprintf("%s: %s excused (%s); first: %s", p.ID, plural(p.Violated, "violation"), p.Waived, x.What))
	}
	return lines
}
