package results

import (
	"fmt"
	"slices"
	"strings"
)

// Grade is the outcome of a run, or of one checker, after applying the scenario's expectations.
type Grade struct {
	Name    string  // the checker, or "run" for the run itself
	Outcome Outcome // Pass if the result is as expected
	Why     string
	Excused bool // it passes only because of ExcuseMinorities
}

// Grades returns one grade per verdict, and a last one for the run itself, which covers what no checker decided. If the
// scenario expects a checker to fail, failing passes and passing fails. A waived vacuous verdict passes.
func (r *Record) Grades() []Grade {
	var out []Grade
	worst := Pass
	for _, v := range r.Verdicts {
		g := Grade{Name: v.Checker, Outcome: v.Outcome, Why: v.Why}
		idle, explained := r.idleVerdict(v.Checker)
		if explained {
			g.Why = idle.String()
		}
		switch {
		case r.expects(v.Checker) && v.Outcome == Fail:
			g.Outcome, g.Why = Pass, "expected to fail, and it did: "+v.Why
		case idle.Excused != "":
			g.Outcome, g.Why, g.Excused = Pass, idle.Excused, true
		case r.expects(v.Checker) && v.Outcome == Pass && r.Cut != "":
			g.Outcome, g.Why = Unknown, "expected to fail, and had not when the run was stopped"
		case r.expects(v.Checker):
			g.Why = fmt.Sprintf("expected to fail, but says %s: %s", v.Outcome, g.Why)
			if v.Outcome == Pass {
				g.Outcome = Fail
			}
		case v.Outcome == Vacuous && v.Waived != "":
			g.Outcome, g.Why = Pass, "nothing to check, waived: "+v.Waived
		case v.Outcome == Pass && len(v.Excused) > 0:
			g.Why += "; waived: " + strings.Join(v.Excuses(), "; ")
		}
		if g.Outcome == Pass && len(v.Warnings) > 0 {
			g.Why += "; warning: " + strings.Join(v.RuleWarnings(), "; ")
		}
		for _, k := range v.Known {
			if g.Outcome == Pass {
				g.Why += "; " + k.String()
			}
		}
		worst = Worse(worst, v.Outcome)
		out = append(out, g)
	}
	run := Grade{Name: "run", Outcome: Pass, Why: r.Why}
	switch {
	case r.Outcome == Invalid:
		run = r.gradeInvalid()
	case r.Outcome == Unknown || r.Problem.Code == Unmixed:
		run.Outcome = r.Outcome
	case r.Broke != "" || r.Outcome != Pass && Worse(worst, r.Outcome) != worst:
		run.Outcome = r.Outcome // not from a checker, so no scenario can expect it
	case len(r.Verdicts) == 0:
		run.Outcome, run.Why = Vacuous, "no checker ran"
	}
	for _, e := range r.Expect {
		checker := strings.TrimPrefix(e, "fail ")
		if !slices.ContainsFunc(r.Verdicts, func(v Verdict) bool { return v.Checker == checker }) {
			run.Outcome, run.Why = Worse(run.Outcome, Vacuous), fmt.Sprintf("expected %q, but no checker of that name ran. "+
				"Remedy: add what it checks to the scenario, or correct expect", e)
		}
	}
	if why := r.StrictError(); why != "" && (run.Outcome == Pass || run.Outcome == Vacuous) {
		run.Outcome, run.Why = Invalid, why
	}
	run.Excused = run.Excused && run.Outcome == Pass
	return append(out, run)
}

// Grade returns the worst of Grades; Pass means that the run went as its scenario expects. It prefers the run's own
// grade if an invariant broke, or if the run was stopped early and its checkers' outcomes are unknown.
func (r *Record) Grade() Grade {
	out, grades := Grade{Name: "run", Outcome: Pass, Why: r.Why}, r.Grades()
	if r.Broke != "" {
		return grades[len(grades)-1]
	}
	for _, g := range grades {
		if g.Excused && out.Outcome == Pass {
			out = g
		}
		if Worse(out.Outcome, g.Outcome) != out.Outcome || r.Cut != "" && g.Outcome == Unknown && out.Outcome == Unknown {
			out = g
		}
	}
	if known := r.KnownSummary(); known != "" && out.Outcome == Pass && r.Outcome == Pass {
		out.Why += ", apart from " + known
	}
	return out
}

// ExitCode is 0 for a pass, 1 for a failure, and 2 for vacuous, unknown or invalid.
func (o Outcome) ExitCode() int {
	switch o {
	case Pass:
		return 0
	case Fail:
		return 1
	}
	return 2
}

func (r *Record) expects(checker string) bool { return slices.Contains(r.Expect, "fail "+checker) }
