package sim

import (
	"strings"
	"time"
)

// Verdict is a checker's result: the outcome, how much was checked, and why. A checker that declares no properties
// leaves Properties, Violations and Excused empty.
type Verdict struct {
	Checker string
	Outcome Outcome
	Checked int
	Why     string
	At      time.Duration // of the first violation
	Event   string        // the identity of the first violation's event, where there is one
	Metrics []Metric
	Series  []Series

	Properties []PropertyResult // in the order of their declaration
	Violations []Violation      // the first of each violated property; Why, At and Event describe Violations[0]
	Excused    []Violation      // the first of each violated property that is waived; these decide nothing
	Known      []KnownDefect    // violations that known defects of released builds explain; these decide nothing either
}

// KnownDefect counts the violations of one property that a known defect of a released build or a charter version explains.
type KnownDefect struct {
	Build   string // the released commit, or as in "charter version 2"
	Defect  string // the defect's name
	What    string // what that build's node does wrong
	FixedIn string // the release that fixes it
	Count   int
	First   Violation
}

// Property is one statement that a checker verifies.
type Property struct {
	ID        string // the checker's name, a slash and the property's name, such as "convergence/read-your-writes"
	Class     PropertyClass
	Statement string // one sentence
	Topic     string // the part of its checker that it belongs to, such as "goals"; empty if the checker has no parts
}

// Checker returns the name of the checker that declares the property.
func (p Property) Checker() string {
	checker, _, _ := strings.Cut(p.ID, "/")
	return checker
}

// PropertyClass says what a violation of a property means.
type PropertyClass string

const (
	Safety      PropertyClass = "safety"      // a promise to users that something never happens
	Liveness    PropertyClass = "liveness"    // a promise to users that something happens in time
	Conformance PropertyClass = "conformance" // a rule of today's protocol, which another correct protocol may break
)

// PropertyResult counts what a checker did about one property in a run.
type PropertyResult struct {
	Property
	Checked  int    // cases that were decided, the violated ones included
	Violated int    // cases in which the property did not hold
	Skipped  []Skip // cases that were excused or not evaluated, sorted by reason
	Waived   string // why the scenario excuses its violations; empty if it does not

	Held int // checked cases in which the property held

	// A checker that declares excuses divides Skipped into these two. The others leave both empty.
	Excused      []ExcusedCases // violations that an excuse hid, sorted by excuse
	NotEvaluated []Skip         // cases that were not due, not covered or not observable, sorted by reason
}

// Excuse is a circumstance in which a checker accepts a violation. Unlike a waiver, it is the checker's and not the scenario's.
type Excuse struct {
	ID     string // the checker's name, a slash and the excuse's name, such as "gone/no-quorum"
	Reason string // the circumstance
}

// ExcusedCases counts the violations of a property that one excuse hid.
type ExcusedCases struct {
	Excuse string // its ID
	Reason string
	Count  int
}

// Skip counts the cases of a property that were not checked for one reason.
type Skip struct {
	Reason string
	Count  int
}

// Violation is one case in which a property did not hold. What, Want and Got are for people; tools read the other
// fields, each of which is zero where it does not apply.
type Violation struct {
	Property  string // its ID
	What      string // what happened
	Want, Got string // the expected and the observed value; both or neither are set

	At      time.Duration
	Event   string     // the identity of the event in which it happened
	Hosts   []HostID   // the hosts involved; the first is where it went wrong
	Ops     [][32]byte // the ids of the operations involved; the first is the one to follow
	Space   [32]byte
	Request uint64 // the id of a client's request to Hosts[0]

	Symptom   Symptom
	Deadline  time.Duration // Missing and Late: the instant by which Ops[0] was due
	Within    time.Duration // Shortfall: how soon after its acceptance a request had to be durable; 0 is by the end
	FaultFree bool          // Shortfall: only requests that no fault disturbed were counted

	Facts []Fact // why what happened is wrong, where the run's events alone do not show that; a record does not keep them
}

// Fact is something on which a checker relied for a violation.
type Fact struct {
	Op   [32]byte // the operation that it is about; zero if there is none
	Text string   // what the operation does, such as "removes 7a92b943fe9a from the room", or else a whole clause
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

// String formats the violation as "property: what happened (want X, got Y)".
func (v Violation) String() string {
	text := v.Property + ": " + v.What
	if v.Want != "" || v.Got != "" {
		text += " (want " + v.Want + ", got " + v.Got + ")"
	}
	return text
}
