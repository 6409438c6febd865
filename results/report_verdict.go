package results

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// badge is an outcome as the report shows it.
type badge struct{ Class, Text string }

var (
	expectedBadge       = badge{"expected", "✓ failed as expected"}
	passWithDefectBadge = badge{"known", "✓ pass with a known defect"}
)

func outcomeBadge(o Outcome) badge {
	return badge{string(o), map[Outcome]string{Pass: "✓", Fail: "✕", Vacuous: "○", Unknown: "?", Invalid: "!"}[o] + " " + string(o)}
}

// worstFirst orders outcomes from Fail to Pass.
func worstFirst(a, b Outcome) int {
	return cmp.Compare(slices.Index(Outcomes(), b), slices.Index(Outcomes(), a))
}

// Badge returns the run's outcome, after applying the scenario's expectations.
func (v *runView) Badge() badge {
	if v.failedAsExpected() {
		return expectedBadge
	}
	if v.Graded.Outcome == Pass && len(v.KnownDefects()) > 0 {
		return passWithDefectBadge
	}
	if v.Graded.Excused {
		return badge{"waived", "○ excused"}
	}
	return outcomeBadge(v.Graded.Outcome)
}

func (v *runView) failedAsExpected() bool { return v.Graded.Outcome == Pass && v.Outcome == Fail }

// Summary says in a few sentences what the outcome means, and names the known defects that have shown.
func (v *runView) Summary() string {
	known := v.KnownSummary()
	switch {
	case known == "":
		return v.outcomeSummary()
	case v.Graded.Outcome == Pass && !v.failedAsExpected():
		return "Passed, apart from " + known + "."
	}
	return strings.Replace(v.outcomeSummary(), "No violation", "No new violation", 1) + " The checkers also found " + known + "."
}

func (v *runView) outcomeSummary() string {
	var failed, missed []string
	waived := 0
	for _, d := range v.Verdicts {
		switch expected := v.expects(d.Checker); {
		case d.Outcome == Fail && expected == v.failedAsExpected():
			failed = append(failed, d.Checker)
		case d.Outcome == Pass && expected:
			missed = append(missed, d.Checker)
		case d.Outcome == Vacuous && d.Waived != "":
			waived++
		}
	}
	switch outcome := v.Graded.Outcome; {
	case v.failedAsExpected():
		return fmt.Sprintf("This scenario is meant to fail: it tests that %s can detect a violation. "+
			"The violation was detected, so the run counts as a pass.", theCheckers(failed))
	case v.Graded.Excused:
		return "No violation was found. A checker or a fault had nothing to do, but it had in most seeds, so the run is excused."
	case outcome == Pass && waived > 0:
		return fmt.Sprintf("%d of %s passed. The others had nothing to check, which this scenario allows.",
			len(v.Verdicts)-waived, plural(len(v.Verdicts), "checker"))
	case outcome == Pass && len(v.Verdicts) == 1:
		return "The only checker passed."
	case outcome == Pass:
		return fmt.Sprintf("All %d checkers passed.", len(v.Verdicts))
	case outcome == Vacuous:
		return "No violation was found, but a checker had nothing to check, so the run does not count as a pass."
	case outcome == Unknown:
		return "There is no verdict: the run was stopped early, or was too large to check."
	case outcome == Invalid:
		return "The run did not test what its scenario describes, so it does not count as a pass."
	case v.Problem.Crashed():
		return "An external node crashed."
	case v.Broke != "":
		return "A node panicked or broke an invariant of the simulator."
	case len(failed) > 0:
		return fmt.Sprintf("A violation was found by %s.", theCheckers(failed))
	case len(missed) > 0:
		return fmt.Sprintf("This scenario is meant to fail, but %s found no violation, so the run counts as a failure.", theCheckers(missed))
	}
	return "The run failed."
}

func theCheckers(names []string) string {
	if len(names) < 2 {
		return "the " + strings.Join(names, "") + " checker"
	}
	last := len(names) - 1
	return "the " + strings.Join(names[:last], ", ") + " and " + names[last] + " checkers"
}

func plural(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return Integer(n) + " " + noun + "s"
}

// checkerRow is one checker's verdict, with its metrics explained.
type checkerRow struct {
	Verdict
	Badge    badge
	Grade    Grade
	Purpose  string
	Counters []counter
}

// checkerRows lists unexpected outcomes first, then expected failures, each in the order in which they happened.
func checkerRows(r *Record) (rows []checkerRow) {
	grades := r.Grades()
	for i, d := range r.Verdicts {
		metrics := slices.DeleteFunc(slices.Clone(d.Metrics), func(m Metric) bool { return r.inDistribution(m.Name) })
		row := checkerRow{d, outcomeBadge(grades[i].Outcome), grades[i], explain("checkers", d.Checker).Meaning, metricCounters(d.Checker, metrics)}
		switch expected := r.expects(d.Checker); {
		case expected && d.Outcome == Fail:
			row.Badge = expectedBadge
		case expected && d.Outcome == Pass:
			row.Badge.Text = "✕ did not fail"
		case d.Outcome == Vacuous && d.Waived != "" && !expected:
			row.Badge = badge{"waived", "○ nothing to check"}
		case grades[i].Excused:
			row.Badge = badge{"waived", "○ excused"}
		case d.Outcome == Pass && len(d.Excused) > 0:
			row.Badge = badge{"waived", "✓ pass with a waiver"}
		case d.Outcome == Pass && len(d.Known) > 0:
			row.Badge = passWithDefectBadge
		}
		rows = append(rows, row)
	}
	slices.SortStableFunc(rows, func(a, b checkerRow) int {
		return cmp.Or(worstFirst(a.Grade.Outcome, b.Grade.Outcome), worstFirst(a.Outcome, b.Outcome), cmp.Compare(a.At, b.At))
	})
	return rows
}

// percentile matches the metrics that repeat a distribution.
var percentile = regexp.MustCompile(`^(.*) (p[0-9.]+|count)$`)

// inDistribution reports whether a metric repeats part of a distribution that the record holds whole.
func (r *Record) inDistribution(metric string) bool {
	m := percentile.FindStringSubmatch(metric)
	if m == nil {
		return false
	}
	_, ok := r.Distribution(m[1])
	return ok
}
