package ci

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/logtext"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Text formats the totals for a terminal. Findings are printed earlier, as they occur.
func (r *Report) Text() string {
	var b strings.Builder
	for _, list := range [][]Trial{r.Plans, r.Scenarios} {
		for i := range list {
			if t := &list[i]; t.Outcome != results.Pass && !t.Excused() && !t.unfinished {
				b.WriteString(results.Row(fmt.Sprintf("  %-7s ", t.Outcome), t.Name+": "+t.Why))
			}
		}
	}
	if !r.noSearch {
		b.WriteString(results.Row("plans   ", phaseText(r.Plans)))
		b.WriteString(results.Row("runs    ", fmt.Sprintf("%s (each scenario once, %s)", phaseText(r.Scenarios), r.sizeText())))
	}
	if len(r.Rounds) > 0 {
		b.WriteString(results.Row("rounds  ", phaseText(r.Rounds)+" (the scenarios with more seeds)"))
	}
	b.WriteString(r.directedText())
	b.WriteString(r.performance.text())
	if c := &r.Compared; c.With != "" {
		b.WriteString(results.Row("compare ", c.String()))
	}
	if r.Swept {
		b.WriteString(results.Row("sweep   ", r.SweepText()))
	}
	for _, f := range r.Older {
		fmt.Fprintf(&b, "older   %s in %s: %s\n", f.Kind, plural.Count(f.Times, "run"), logtext.OneLine(f.Replay))
	}
	for i := range r.Known {
		f := &r.Known[i]
		b.WriteString(results.Row("known   ", fmt.Sprintf("%s:%d: %s in %s: %s", f.Known.File, f.Known.Line, f.Known.subject(), f.Known.Scenario, f)))
	}
	b.WriteString(r.coverage.WarningsText())
	for _, n := range r.notes() {
		b.WriteString(results.Row(fmt.Sprintf("%-8s", n.label), n.text))
	}
	if len(r.Left) > 0 {
		b.WriteString(results.Row("undone  ", r.unfinished()))
	}
	if r.Needed > 0 {
		b.WriteString(results.Row("budget  ", r.advice()))
	}
	found := plural.Count(len(r.Finds)+r.Untold, "distinct failure")
	switch n := len(r.performance.regressions()); {
	case r.noSearch:
		found = plural.Count(n, "performance regression")
	case n > 0:
		found += " and " + plural.Count(n, "performance regression")
	}
	if r.Tests.Failed() {
		found = "failing short tests, and " + found
	}
	b.WriteString(results.Row(fmt.Sprintf("%-8s", r.Outcome()), fmt.Sprintf("%s in %s (%s of CPU)", found, results.Span(results.Seconds(r.Took)), results.Span(results.Seconds(r.CPU)))))
	return b.String()
}

// sizeText says how large the scenarios were.
func (r *Report) sizeText() string {
	text := fmt.Sprintf("at most %d nodes", r.Nodes)
	larger, written := 0, 0
	for i := range r.Scenarios {
		switch run := &r.Scenarios[i]; {
		case run.written:
			written++
		case run.nodes > r.Nodes:
			larger++
		}
	}
	switch {
	case written > 0 && written == len(r.Scenarios):
		return "as written"
	case written > 0:
		text = plural.Count(written, "file") + " as written, the others with " + text
	}
	if r.testSizes {
		text = "at its test size or with " + text
	}
	if larger > 0 {
		text += fmt.Sprintf(", except for %d that cannot be that small", larger)
	}
	return text
}

// unfinished sums up Left in one sentence: plans and scenarios are counted, and each reason is given once.
func (r *Report) unfinished() string {
	var what, reasons []string
	counted := map[string]bool{}
	for _, phase := range []struct {
		noun string
		runs []Trial
	}{{"plan", r.Plans}, {"scenario", r.Scenarios}} {
		n := 0
		for i := range phase.runs {
			if run := &phase.runs[i]; run.unfinished {
				n++
				counted[run.leftEntry()] = true
				reasons = append(reasons, run.Why)
			}
		}
		if n > 0 {
			what = append(what, fmt.Sprintf("%d of %s", n, plural.Count(len(phase.runs), phase.noun)))
		}
	}
	for _, entry := range r.Left {
		if !counted[entry] {
			phase, why, _ := strings.Cut(entry, ": ")
			what, reasons = append(what, phase), append(reasons, why)
		}
	}
	slices.Sort(reasons)
	return strings.Join(what, ", ") + ": " + strings.Join(slices.Compact(reasons), "; ")
}

// SweepText summarizes the sweep in a sentence.
func (r *Report) SweepText() string {
	text := fmt.Sprintf("%s: %s; %s behaviours", plural.Count(r.Sweep.Runs, "run"), r.Sweep.TallyText(), results.Integer(r.Sweep.Features))
	if r.Sweep.Runs == 0 {
		text = "no runs"
	}
	if r.Sweep.Repeated > 0 {
		text += fmt.Sprintf("; %d repeated in a second process", r.Sweep.Repeated)
	}
	if missing, judged := r.Sweep.Missing(); judged && len(missing) > 0 {
		text += "; never seen: " + strings.Join(missing, ", ")
	}
	for _, tally := range r.idleInSweep() {
		text += fmt.Sprintf("; %s is %s: %s", tally.Worst().First.Scenario, tally.Outcome(), idleText(tally))
	}
	return text
}

// phaseText summarizes the outcomes of runs in a sentence.
func phaseText(list []Trial) string {
	tally := map[string]int{}
	var parts []string
	for i := range list {
		tally[list[i].label()]++
	}
	for _, w := range []string{"as expected", "known", "older", "vacuous", "unknown", "invalid", "fail", wordCut} {
		if n := tally[w]; n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, w))
		}
	}
	if len(parts) == 0 {
		return "none"
	}
	return fmt.Sprintf("%s: %s", plural.Count(len(list), "run"), strings.Join(parts, ", "))
}

const wordCut = "unfinished"

// label returns a run's outcome as reports show it.
func (run *Trial) label() string {
	switch {
	case run.Outcome == results.Pass:
		return "as expected"
	case run.older:
		return "older"
	case run.Excused():
		return "known"
	case run.unfinished:
		return wordCut
	}
	return string(run.Outcome)
}

func sortedValues(m map[string]string) []string {
	var out []string
	for _, v := range m {
		out = append(out, v)
	}
	slices.Sort(out)
	return out
}
