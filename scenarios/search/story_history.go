package search

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// The checker history does not read steps. So the story of its violation on external nodes asserts what the wrong read should
// have shown, and requires the requests that this presumes to succeed.

// The names of the steps that such an assertion reads.
const (
	wrongReadName = "result"
	otherReadName = "other"
)

// loggedTranscript is a transcript that also has the logs of the workload history.
type loggedTranscript struct {
	script.Transcript
	logs func() []*clientlog.Log
}

// UseClientLogs implements clientlog.Reader.
func (t *loggedTranscript) UseClientLogs(logs func() []*clientlog.Log) { t.logs = logs }

// operations returns the operations of all clients, with their last writes.
func (t *loggedTranscript) operations() (all []*clientlog.Op) {
	if t.logs == nil {
		return nil
	}
	for _, log := range t.logs() {
		all = append(all, log.Ops...)
		if log.Probe != nil {
			all = append(all, log.Probe)
		}
	}
	return all
}

// wrongRead is the read in which a violation shows.
type wrongRead struct {
	*clientlog.Op
	violation  results.Violation
	others     []*clientlog.Op // the other operations on its object
	transcript *script.Transcript

	presumed []scenarios.Assertion // what must hold for the assertion on the read to be justified
}

// findWrongRead returns the read that a violation names, or nil if it names none.
func (t *loggedTranscript) findWrongRead(x results.Violation) *wrongRead {
	all := t.operations()
	i := slices.IndexFunc(all, func(op *clientlog.Op) bool { return op.Request == x.Request })
	if i < 0 || all[i].Action != clientlog.Read || all[i].Outcome != clientlog.Answered || all[i].Malformed != "" {
		return nil
	}
	read := all[i]
	others := slices.DeleteFunc(all, func(op *clientlog.Op) bool { return op == read || op.Object != read.Object })
	return &wrongRead{Op: read, violation: x, others: others, transcript: &t.Transcript}
}

// assertHistory gives a scenario the assertion or the expected reply for a violation, which is then the failure to keep.
func (w *storyWriter) assertHistory(s *scenarios.Scenario, t *loggedTranscript, x results.Violation) error {
	_, name, _ := strings.Cut(w.asserts.Reason, "/")
	switch name {
	case "progress":
		return w.expectProgress(s, t, x)
	case "linearizability":
		return fmt.Errorf("%w: %s depends on which requests overlap in time, which a fix changes, so no assertion on a step expresses it; "+
			"keep the shrunk plan as the test", ErrNoStory, w.asserts)
	}
	a := scenarios.Assertion{Name: name, Step: wrongReadName}
	read := t.findWrongRead(x)
	if read == nil || !read.expect(&a) {
		return fmt.Errorf("%w: no assertion on one read expresses this violation of %s, and that checker does not read steps", ErrNoStory, w.asserts)
	}
	t.Require(read.Request, wrongReadName)
	s.Assert, s.Promises = append(read.presumed, a), nil
	w.kind = Kind{results.AssertionsChecker, results.AssertionsChecker + "/" + name}
	return nil
}

// expect adds the comparison that the read violates to an assertion with the property's name. It reports whether there is one.
func (r *wrongRead) expect(a *scenarios.Assertion) bool {
	switch a.Name {
	case "convergence":
		return r.expectAgreement(a)
	case "no-invented-value":
		return r.expectWrittenValues(a)
	case "no-lost-write", "read-your-writes", "monotonic-reads":
		return r.expectEarlierWrites(a)
	case "insertion-in-place":
		return r.expectInsertionInPlace(a)
	}
	return false
}

// expectAgreement compares the read with the final one of the violation's other host. A set may come in any order.
func (r *wrongRead) expectAgreement(a *scenarios.Assertion) bool {
	i := slices.IndexFunc(r.others, func(op *clientlog.Op) bool { return op.Final && r.involves(op) })
	if i < 0 {
		return false
	}
	other := r.others[i]
	r.transcript.Require(other.Request, otherReadName)
	switch {
	case r.Object.Type != clientlog.Set:
		a.Equals = "$" + otherReadName
	case slices.ContainsFunc(other.Seen, r.lacks):
		a.Contains = "$" + otherReadName
	default:
		a.Step, a.Contains = otherReadName, "$"+wrongReadName
	}
	return true
}

// expectWrittenValues forbids a value, or a total, that no write before the read can have produced.
func (r *wrongRead) expectWrittenValues(a *scenarios.Assertion) bool {
	var written []int64
	var sum int64
	for _, op := range r.others {
		if op.Action != clientlog.Read && op.Outcome != clientlog.Denied && op.Call <= r.Return {
			written = append(written, op.Value)
			sum += op.Value
		}
	}
	if r.Object.Type == clientlog.Counter {
		a.AtLeast, a.AtMost = int64(0), sum
		return true
	}
	i := slices.IndexFunc(r.Seen, func(value int64) bool { return !slices.Contains(written, value) })
	if i >= 0 {
		a.Lacks = r.written(r.Seen[i])
	}
	return i >= 0
}

// expectEarlierWrites makes the read reflect the operations that its property lets it rely on.
func (r *wrongRead) expectEarlierWrites(a *scenarios.Assertion) bool {
	earlier := slices.DeleteFunc(slices.Clone(r.others), func(op *clientlog.Op) bool { return !r.reliesOn(op, a.Name) })
	for _, op := range r.others {
		if op.Outcome == clientlog.Answered && op.Call < r.Call && (op.Action != clientlog.Read || slices.Contains(earlier, op)) {
			r.transcript.Require(op.Request, "")
		}
	}
	switch r.Object.Type {
	case clientlog.Counter:
		a.AtLeast = leastTotal(earlier)
		return true
	case clientlog.Register:
		return r.expectAnotherValue(a)
	}
	for _, op := range earlier {
		if op.Action == clientlog.Remove && !r.lacks(op.Value) {
			a.Lacks = r.written(op.Value)
			return true
		}
		for _, value := range valuesOf(op) {
			if r.lacks(value) && !r.mayBeRemoved(value) {
				a.Contains = r.written(value)
				return true
			}
		}
	}
	return false
}

// reliesOn reports whether a property promises that the read reflects an operation.
func (r *wrongRead) reliesOn(op *clientlog.Op, property string) bool {
	isRead := op.Action == clientlog.Read
	inSession := op.Host == r.Host && op.Session == r.Session
	switch {
	case op.Outcome != clientlog.Answered || op.Return > r.Call:
		return false
	case property == "no-lost-write":
		return !isRead && (r.Object.Type == clientlog.Counter || r.involves(op))
	case property == "read-your-writes":
		return inSession && (!isRead || r.Object.Type == clientlog.Counter)
	}
	return inSession && isRead
}

// expectAnotherValue makes a register show any written value but the outdated one.
func (r *wrongRead) expectAnotherValue(a *scenarios.Assertion) bool {
	var choices []any
	for _, op := range r.others {
		if op.Action == clientlog.Write && op.Outcome != clientlog.Denied && r.lacks(op.Value) {
			choices = append(choices, op.Value)
		}
	}
	a.OneOf = choices
	return len(choices) > 0
}

// leastTotal returns what a counter must show after some increments and reads. Those of one client are in their order.
func leastTotal(ops []*clientlog.Op) (least int64) {
	for _, op := range ops {
		if op.Action == clientlog.Increment {
			least += op.Value
		}
		for _, total := range op.Seen {
			least = max(least, total)
		}
	}
	return least
}

// valuesOf returns the members that an operation on a set or a text added or showed.
func valuesOf(op *clientlog.Op) []int64 {
	if op.Action == clientlog.Add || op.Action == clientlog.Insert {
		return []int64{op.Value}
	}
	return op.Seen
}

func (r *wrongRead) lacks(value int64) bool { return !slices.Contains(r.Seen, value) }

func (r *wrongRead) involves(op *clientlog.Op) bool {
	return slices.Contains(r.violation.Hosts, int(op.Host))
}

func (r *wrongRead) mayBeRemoved(value int64) bool {
	return slices.ContainsFunc(r.others, func(op *clientlog.Op) bool { return op.Action == clientlog.Remove && op.Value == value })
}

// written returns a value as an assertion writes it.
func (r *wrongRead) written(value int64) any {
	if r.Object.Type == clientlog.Text {
		return string(rune(value))
	}
	return value
}

// isPresumed reports whether the story's assertion presumes a step, so that removing it would make the assertion false for any node.
func (w *storyWriter) isPresumed(step scenarios.Step) bool {
	return w.asserts != (Kind{}) && !slices.Contains(step.Reply, script.AnyReply)
}

// presumptionsHold reports whether no step or assertion of a run fails, other than the one that stands for the violation.
func (w *storyWriter) presumptionsHold(r *results.Record) bool {
	for _, checker := range results.ScriptCheckers() {
		v, _ := r.Verdict(checker)
		for _, x := range v.Violations {
			if x.Property != w.kind.Reason && !w.wrongReply.is(x) {
				return false
			}
		}
	}
	return true
}

// simplifyAsserted simplifies a story only in ways that leave a correct node the time to meet the assertion.
func (w *storyWriter) simplifyAsserted() {
	for unit := time.Second; unit > time.Millisecond; unit /= 10 {
		if w.adopt(retimed(w.cur, unit, false)) {
			break
		}
	}
	w.edit(func(s *scenarios.Scenario) { s.Network = scenarios.Network{Kind: "fixed", Latency: plainLatency} })
}
