package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/remedy"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// idleParts lists everything that had nothing to do in a complete run, each with its cause and a remedy.
func (b *builder) idleParts(res *sim.Result, verdicts []results.Verdict) (idle []results.Idle) {
	if res.Cut != "" || res.Broke != "" {
		return nil
	}
	if b.undeclared != nil { // other seeds could excuse an idle part, and with it the invalid run
		return nil
	}
	add := func(kind results.IdleKind, name, cause, fix string) {
		idle = append(idle, results.Idle{Kind: kind, Name: name, Cause: cause, Remedy: fix})
	}
	for _, v := range verdicts {
		switch {
		case v.Outcome != results.Vacuous || v.Waived != "":
		case slices.Contains(results.ScriptCheckers(), v.Checker):
			add(results.IdleScript, v.Checker, v.Why, remedy.Script)
		default:
			cause, fix := remedy.Checker(v.Checker)
			if reason := b.untestedBy(v.Checker); reason != "" {
				cause = reason
			}
			if cause != "" {
				cause = "nothing to check: " + cause
			}
			add(results.IdleChecker, v.Checker, cmp.Or(cause, v.Why, "nothing to check"), fix)
		}
	}
	if res.Problem.Code == sim.IdleFault {
		for kind := range strings.SplitSeq(res.Problem.Subject, ", ") {
			cause, fix := remedy.Fault(kind)
			trigger := b.neverTriggered(kind, res.Ledger)
			if trigger != nil {
				cause, fix = fmt.Sprintf("it was to begin %v, which never came", trigger), remedy.Trigger
			}
			add(results.IdleFault, kind, fmt.Sprintf("no effect at all: %s, because %s", kind, cause), fix)
		}
	}
	for _, kind := range b.inactiveStrategies(res.Ledger) {
		cause, fix := remedy.Strategy(kind)
		add(results.IdleByzantine, kind, inactiveReason(kind)+": it acts "+cause, fix)
	}
	if claim, kind := b.unmetClaim(res.Ledger); claim != "" {
		cause, fix := remedy.Claim(claim, res.Ledger.Counts, b.mostFrequentDenial(kind))
		add(results.IdleWorkload, claim, strings.TrimSuffix(unmetReason(claim)+"; "+cause, "; "), fix)
	}
	if b.tooSequential(res.Ledger) {
		add(results.IdleWorkload, "concurrent merges", b.concurrencySummary(res.Ledger), remedy.Trace)
	}
	return idle
}

// untestedBy returns a checker's own account of what the run did not test, or "".
func (b *builder) untestedBy(checker string) string {
	for _, c := range b.config.Checkers {
		if source, ok := c.(interface{ Untested() string }); ok && c.Name() == checker {
			return source.Untested()
		}
	}
	return ""
}

func inactiveReason(strategy string) string {
	return "no Byzantine node of strategy " + strategy + " misbehaved"
}

func unmetReason(claim string) string {
	return "the workload never did what it is meant to test: " + claim
}
