package search

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Crash takes the place of a checker's name if the process of an external node ended.
const Crash = results.Crash

// Kind identifies a failure. Two runs that fail with the same kind are taken to show the same bug.
type Kind struct {
	Checker string // a checker's name, Ledger, Panic or Crash
	// Reason is the id of the violated property, or empty if the checker declares none. For Panic it is the source line,
	// for Crash the exception and its line, and for Ledger the code and the subject of the run's problem.
	Reason string
}

// String returns the property's id, or else the checker's name and the reason.
func (k Kind) String() string {
	if k.Reason == "" {
		return k.Checker
	}
	return results.Attribute(k.Checker, k.Reason)
}

// Scripted reports whether the failure is that of a step or an assertion, and so belongs to one scenario.
func (k Kind) Scripted() bool { return slices.Contains(results.ScriptCheckers(), k.Checker) }

// KindOf returns the kind of a checker's failure from the id of the property, or from a Why that starts with it. Any
// other text gives the kind of the checker as a whole. Where there is a record, use Failures.
func KindOf(checker, why string) Kind {
	if id, _, _ := strings.Cut(why, ":"); strings.HasPrefix(id, checker+"/") {
		return Kind{checker, id}
	}
	return Kind{Checker: checker}
}

// Failures lists why a run fails: the first violation of each failing checker, and any problem of the run itself.
// A crash comes first, and failures that the scenario expects come last.
func Failures(r *results.Record) []Kind {
	var unexpected, expected []Kind
	for _, v := range r.Verdicts {
		switch k := (Kind{v.Checker, v.FirstViolation().Property}); {
		case v.Outcome != results.Fail:
		case slices.Contains(r.Expect, "fail "+v.Checker):
			expected = append(expected, k)
		default:
			unexpected = append(unexpected, k)
		}
	}
	if k, ok := ProblemKind(r); k.Checker == Crash {
		unexpected = slices.Insert(unexpected, 0, k)
	} else if ok {
		unexpected = append(unexpected, k)
	}
	return append(unexpected, expected...)
}

// ProblemKind returns the kind of what fails or invalidates a run apart from its checkers, if anything does.
func ProblemKind(r *results.Record) (Kind, bool) {
	switch p := r.Problem; {
	case p.Panicked():
		return Kind{Panic, p.Subject}, true
	case p.Crashed():
		return Kind{Crash, p.Subject}, true
	case r.Broke != "" || r.Outcome == results.Invalid:
		return Kind{Ledger, strings.TrimSpace(p.Code + " " + p.Subject)}, true
	}
	return Kind{}, false
}

// PanicRecord returns the record of a run that the simulator ended with a panic of its own.
func PanicRecord(why string) *results.Record {
	return &results.Record{Outcome: results.Fail, Why: why, Broke: why, Problem: results.Problem{Code: string(sim.Panicked), Subject: "simulator"}}
}

// isCalled reports whether a value of Shrinking.Checker selects the failure. Up to v0.4, a crash was called Ledger.
func (k Kind) isCalled(name string) bool {
	return name == k.Name() || name == k.Checker || name == Ledger && k.Checker == Crash
}

// Name returns the most specific name that Shrinking.Checker takes for the failure: the property, or else the checker.
func (k Kind) Name() string {
	if strings.HasPrefix(k.Reason, k.Checker+"/") && k.Checker != Panic {
		return k.Reason
	}
	return k.Checker
}

// Why returns the first line of what a run says about its failure of this kind, with the checker's name.
func (k Kind) Why(r *results.Record) string {
	why := r.Why
	if v, ok := r.Failure(k.Name()); ok {
		why = v.Why
	} else if v, ok := r.Verdict(k.Checker); ok {
		why = v.Why
	}
	why, _, _ = strings.Cut(why, "\n") // a stack trace may follow
	return results.Attribute(k.Checker, why)
}

// violation returns the fields of a run's failure of this kind. Of a problem of the run only the host is known.
func (k Kind) violation(r *results.Record) results.Violation {
	if v, ok := r.Failure(k.Name()); ok {
		return v.FirstViolation()
	}
	if h := r.Problem.Host; h != 0 {
		return results.Violation{Hosts: []int{h}}
	}
	return results.Violation{}
}

// recordedIn reports whether a stored record shows this failure. The record may be of another build, so the line of a
// panic or a crash is not compared. A record of layout 1 has no properties and does not tell a panic from a broken invariant.
func (k Kind) recordedIn(r *results.Record) bool {
	if v, ok := r.Failure(k.Checker); ok {
		_, violated := v.Focus(k.Reason)
		return violated || len(v.Violations) == 0
	}
	switch was, ok := ProblemKind(r); {
	case !ok:
		return false
	case r.Problem == results.Problem{}:
		return k.Checker == Ledger || k.Checker == Panic && r.Broke != ""
	case r.Problem.Subject == external.CrashRule: // up to v0.4, all crashes were one broken contract
		return k.Checker == Crash
	case k.Checker == Crash:
		const digits = "0123456789"
		return strings.TrimRight(k.Reason, digits) == strings.TrimRight(was.Reason, digits)
	default:
		return k == was || k.Checker == Panic && was.Checker == Panic
	}
}
