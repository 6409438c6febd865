package trend

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// ciHistory is the results of ci at each column that has any.
type ciHistory struct {
	Columns  []*column
	Outcomes []cell
	Rows     []ciRow // the suites that did not always pass, with the latest trouble first
	Always   int     // the number of the others
	Charts   []*chart
}

type ciRow struct {
	Name  string
	Cells []cell

	last int // the last column in which it did not pass
}

type cell struct{ Class, Mark, Title string }

// suiteResult is a suite at one commit. If it ran more than once, the worst run counts, so that a retry hides no failure.
type suiteResult struct {
	status  status
	why     string
	seconds float64
	isRun   bool // of a plan or a scenario, and not a phase that fills the budget
}

func (s suiteResult) cell(at *column) cell {
	c := [...]cell{
		absent: {"none", "", "did not run"}, passed: {"pass", "✓", "pass"}, skipped: {"waived", "–", "skipped"},
		undecided: {"odd", "?", "undecided"}, failed: {"fail", "✗", "fail"},
	}[s.status]
	c.Title = at.Label() + ": " + c.Title
	if s.why != "" {
		c.Title += ": " + s.why
	}
	return c
}

// history returns nil if no column has a result of ci.
func (r *Results) history(columns []*column) *ciHistory {
	h := new(ciHistory)
	var suites []map[string]suiteResult // parallel to h.Columns
	names := map[string]bool{}
	runs := &chart{Title: "plans and scenarios run"}
	trouble := &chart{Title: "suites that failed or were undecided"}
	took := &chart{Title: "wall time of the plans and scenarios", unit: "s"}
	for at, c := range columns {
		outcome, folders, found := r.ciAt(c)
		if folders == 0 {
			continue
		}
		h.Columns = append(h.Columns, c)
		suites = append(suites, found)
		whole := suiteResult{status: statusOf(outcome), why: fmt.Sprintf("%s in %s", outcome, plural.Count(folders, "folder"))}
		h.Outcomes = append(h.Outcomes, whole.cell(c))
		var ran, bad, seconds float64
		for _, name := range slices.Sorted(maps.Keys(found)) {
			s := found[name]
			names[name] = true
			if s.isRun {
				ran++
				seconds += s.seconds
			}
			if s.status >= undecided {
				bad++
			}
		}
		runs.points = append(runs.points, pointOf(at, []float64{ran}))
		trouble.points = append(trouble.points, pointOf(at, []float64{bad}))
		took.points = append(took.points, pointOf(at, []float64{seconds}))
	}
	if len(h.Columns) == 0 {
		return nil
	}
	h.Charts = []*chart{trouble, runs, took}
	for _, c := range h.Charts {
		c.layOut(columns)
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		h.addRow(name, suites)
	}
	slices.SortStableFunc(h.Rows, func(a, b ciRow) int { return cmp.Compare(b.last, a.last) })
	return h
}

func statusOf(o results.Outcome) status {
	switch o {
	case results.Pass:
		return passed
	case results.Fail:
		return failed
	}
	return undecided
}

// ciAt merges the shards and the repeated runs of a column.
func (r *Results) ciAt(c *column) (outcome results.Outcome, folders int, suites map[string]suiteResult) {
	outcome = results.Pass
	suites = map[string]suiteResult{}
	for _, run := range r.runs {
		if !c.holds(run.origin) {
			continue
		}
		folders++
		outcome = results.Worse(outcome, run.outcome)
		for _, s := range run.suites {
			name := shardSuffix.ReplaceAllString(s.Name, "")
			status, why := s.status()
			if status > suites[name].status {
				suites[name] = suiteResult{status, why, s.Seconds, s.Started != ""}
			}
		}
	}
	return outcome, folders, suites
}

func (h *ciHistory) addRow(name string, suites []map[string]suiteResult) {
	row := ciRow{Name: name, last: -1}
	for i, c := range h.Columns {
		s := suites[i][name]
		row.Cells = append(row.Cells, s.cell(c))
		if s.status > passed {
			row.last = i
		}
	}
	if row.last < 0 {
		h.Always++
	} else {
		h.Rows = append(h.Rows, row)
	}
}
