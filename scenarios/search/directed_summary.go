package search

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// DirectedSummary says what a Director has done, and which changed lines its runs have executed.
type DirectedSummary struct {
	Runs      int // of its search
	Tally     map[results.Outcome]int
	Reaching  int           // runs that reached the change
	Differing int           // runs in which a changed expression had another value than the old one
	Indexed   int           // runs that it added to the corpus
	Wall, CPU time.Duration // of its search, and of planning and making its runs

	IndexedBefore int // runs of the same seed that the corpus had, and has kept

	Compared bool               // a changed expression is compared with the old one
	Effort   map[string]float64 // the estimated cost of its search, by kind of run

	Lines     int // changed lines that a run can execute
	Unreached []LineRange
	Files     []ChangedFile // those with such lines or with changed expressions, by name

	Warnings []DirectedWarning // of its search, in the order of their first runs

	Differs string // the first run that differed between the probed build and this binary, if any did
}

// ChangedFile is a file of the module in which code has changed.
type ChangedFile struct {
	Name          string
	Before, After string // its text; Before is empty if the file is new
	Lines         []int  // the changed lines of After that a run can execute

	Expressions []ChangedExpression
}

// changedFiles groups the lines of a change by file.
func changedFiles(c *change.Change) (files []ChangedFile) {
	for _, line := range c.Lines {
		if len(files) == 0 || files[len(files)-1].Name != line.File {
			files = append(files, ChangedFile{Name: line.File, Before: string(c.Before[line.File]), After: string(c.After[line.File])})
		}
		last := &files[len(files)-1]
		last.Lines = append(last.Lines, line.Number)
	}
	return files
}

// LineRange is a sequence of changed lines in a file of the module.
type LineRange struct {
	File        string
	First, Last int
}

func (r LineRange) String() string {
	if r.First == r.Last {
		return fmt.Sprintf("%s:%d", r.File, r.First)
	}
	return fmt.Sprintf("%s:%d-%d", r.File, r.First, r.Last)
}

// Summary returns the summary so far.
func (d *Director) Summary() DirectedSummary {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := d.sum
	s.Tally = maps.Clone(s.Tally)
	s.Effort = maps.Clone(s.Effort)
	s.Files = d.withExpressions(s.Files)
	s.Lines = len(d.change.Lines)
	for i, line := range d.change.Lines {
		last := len(s.Unreached) - 1
		switch {
		case d.lineRuns[i] > 0:
		case last >= 0 && s.Unreached[last].File == line.File && s.Unreached[last].Last == line.Number-1:
			s.Unreached[last].Last++
		default:
			s.Unreached = append(s.Unreached, LineRange{line.File, line.Number, line.Number})
		}
	}
	return s
}

// cpu returns the CPU of Summary, at less cost.
func (d *Director) cpu() time.Duration {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.sum.CPU
}

// countReach notes the blocks and lines that a run has executed. The caller holds the lock.
func (d *Director) countReach(r *probed.Result) {
	runs := make([]int, len(d.ran)) // by block
	for _, reach := range r.Reached {
		d.ran[reach.Block], runs[reach.Block] = true, 1
	}
	for _, block := range r.Setup { // it may run only once in a process, and yet take effect in all its runs
		d.ran[block], runs[block] = true, enoughRuns
	}
	for i, line := range d.change.Lines {
		d.lineRuns[i] += runs[slices.MaxFunc(line.Blocks, func(a, b int) int { return runs[a] - runs[b] })]
	}
}

// count adds a run to the summary.
func (d *Director) count(t *directedTrial, outcome results.Outcome) {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := &d.sum
	s.Runs++
	s.Tally[outcome]++
	if t.err != nil {
		return
	}
	s.countWarnings(t)
	s.Effort[t.source.name] += runCost(t.result.Record.Events, t.result.Record.Nodes)
	if len(t.result.Reached) > 0 {
		s.Reaching++
	}
	if slices.ContainsFunc(t.result.Reached, func(r probed.Reach) bool { return d.change.Blocks[r.Block].Kind == change.Difference }) {
		s.Differing++
	}
}

// LinesRun returns how many of the changed lines some run has executed.
func (s *DirectedSummary) LinesRun() int {
	n := s.Lines
	for _, r := range s.Unreached {
		n -= r.Last - r.First + 1
	}
	return n
}

// LinesText says how much of the change has run.
func (s *DirectedSummary) LinesText() string {
	return fmt.Sprintf("%d of %s of the node ran", s.LinesRun(), plural.Count(s.Lines, "changed line"))
}

// RunsText summarizes the search in a sentence.
func (s *DirectedSummary) RunsText() string {
	if s.Runs == 0 {
		return "no runs"
	}
	text := plural.Count(s.Runs, "run") + ": " + tallyText(s.Tally)
	if s.Lines == 0 {
		text += fmt.Sprintf("; %d added to the corpus", s.Indexed)
		if s.IndexedBefore > 0 {
			text += fmt.Sprintf(", after %d of this seed that it had", s.IndexedBefore)
		}
		return text
	}
	text += fmt.Sprintf("; %d reached the change", s.Reaching)
	if s.Compared {
		text += fmt.Sprintf(", and %d made a difference there", s.Differing)
	}
	return text
}

// SharesText says which kinds of runs had most of the search's effort, or returns "" if there were none.
func (s *DirectedSummary) SharesText() string {
	const most = 5
	var total float64
	for _, effort := range s.Effort {
		total += effort
	}
	if total == 0 || s.Lines == 0 {
		return ""
	}
	names := slices.SortedFunc(maps.Keys(s.Effort), func(a, b string) int { return cmp.Or(cmp.Compare(s.Effort[b], s.Effort[a]), cmp.Compare(a, b)) })
	var parts []string
	left := total
	percent := func(effort float64) string { return fmt.Sprintf("%.0f %%", 100*effort/total) }
	for _, name := range names[:min(most, len(names))] {
		parts = append(parts, name+" "+percent(s.Effort[name]))
		left -= s.Effort[name]
	}
	if len(names) > most {
		parts = append(parts, "the others "+percent(left))
	}
	return strings.Join(parts, ", ")
}

// UnreachedText lists the first of the lines that no run has executed, and counts the other places.
func (s *DirectedSummary) UnreachedText(most int) (list []string) {
	for _, r := range s.Unreached[:min(most, len(s.Unreached))] {
		list = append(list, r.String())
	}
	if more := len(s.Unreached) - most; more > 0 {
		list = append(list, "and "+plural.Count(more, "more place"))
	}
	return list
}
