package search

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

// enoughRuns is the number of runs below which a changed statement counts as hardly tested.
const enoughRuns = 10

// ChangedExpression is a changed condition, value or statement, with what no run has shown of it.
type ChangedExpression struct {
	Line int
	Text string // of the old expression, if it was deleted

	Condition, Deleted bool

	NeverTrue, NeverFalse, NeverDiffered, NeverSame bool
	Uncompared                                      string // why the old expression was not evaluated, as in "that may have side effects"

	// Only of a statement.
	Runs  int  // that have executed it
	Blind bool // see change.Statement
}

func (e ChangedExpression) isRare() bool { return 0 < e.Runs && e.Runs < enoughRuns }

// Gap says what the runs have left untested, or returns "".
func (e ChangedExpression) Gap() string {
	var gaps []string
	switch {
	case e.NeverTrue && e.NeverFalse:
		return "was never evaluated"
	case e.NeverTrue:
		gaps = append(gaps, "was never true")
	case e.NeverFalse:
		gaps = append(gaps, "was never false")
	case e.isRare():
		gaps = append(gaps, "was reached by only "+plural.Count(e.Runs, "run"))
	}
	what := "value"
	if e.Condition {
		what = "condition"
	}
	switch {
	case e.NeverDiffered && e.Deleted:
		gaps = append(gaps, "is deleted, which never made a difference")
	case e.NeverDiffered:
		gaps = append(gaps, "never differed from the old "+what)
	case e.NeverSame:
		gaps = append(gaps, "differed from the old "+what+" every time, so a difference singles out no run")
	case e.Blind:
		gaps = append(gaps, "is in a function where nothing could be compared with the old code")
	case e.Uncompared != "" && e.Deleted:
		gaps = append(gaps, fmt.Sprintf("is deleted, and was not evaluated, as %s", e.Uncompared))
	case e.Uncompared != "":
		gaps = append(gaps, fmt.Sprintf("was not compared with the old %s, as %s", what, e.Uncompared))
	}
	return strings.Join(gaps, ", and ")
}

// Merge adds what other runs have shown of the same expression.
func (e *ChangedExpression) Merge(other ChangedExpression) {
	e.NeverTrue = e.NeverTrue && other.NeverTrue
	e.NeverFalse = e.NeverFalse && other.NeverFalse
	e.NeverDiffered = e.NeverDiffered && other.NeverDiffered
	e.NeverSame = e.NeverSame && other.NeverSame
	e.Runs += other.Runs
}

// withExpressions returns the changed files, with what the runs so far have shown of their statements and expressions. A file that only
// uses a changed constant has no changed line, but may have expressions.
func (d *Director) withExpressions(files []ChangedFile) []ChangedFile {
	files = slices.Clone(files)
	add := func(file string, e ChangedExpression) {
		i, found := slices.BinarySearchFunc(files, file, func(f ChangedFile, name string) int { return strings.Compare(f.Name, name) })
		if !found {
			files = slices.Insert(files, i, ChangedFile{Name: file})
		}
		files[i].Expressions = append(files[i].Expressions, e)
	}
	for _, s := range d.change.Statements() {
		add(s.File, ChangedExpression{Line: s.Number, Text: s.Text, Runs: d.lineRuns[s.Index], Blind: s.Blind})
	}
	never := func(block int) bool { return block != change.NoBlock && !d.ran[block] }
	for _, e := range d.change.Expressions {
		add(e.File, ChangedExpression{
			Line: e.Line, Text: e.Text, Condition: e.Condition, Deleted: e.Deleted, Uncompared: e.Uncompared,
			NeverTrue: never(e.True), NeverFalse: never(e.False), NeverDiffered: never(e.Differs), NeverSame: never(e.Same()),
		})
	}
	return files
}

// Untested is a changed expression of which the runs have left something untested.
type Untested struct {
	File string
	ChangedExpression
}

// Place returns its file and line.
func (u Untested) Place() string { return fmt.Sprintf("%s:%d", u.File, u.Line) }

// UntestedIn returns such expressions of a file, apart from those on a line that no run has reached.
func UntestedIn(f ChangedFile, unreached func(line int) bool) (list []Untested) {
	for _, e := range f.Expressions {
		if e.Gap() != "" && !unreached(e.Line) {
			list = append(list, Untested{f.Name, e})
		}
	}
	return list
}

// Untested returns those of all files. The ones whose only gap is that a comparison was impossible or said nothing are last.
func (s *DirectedSummary) Untested() (list []Untested) {
	for _, f := range s.Files {
		list = append(list, UntestedIn(f, func(line int) bool {
			return slices.ContainsFunc(s.Unreached, func(r LineRange) bool { return r.File == f.Name && r.First <= line && line <= r.Last })
		})...)
	}
	rank := func(u Untested) int {
		if u.NeverTrue || u.NeverFalse || u.NeverDiffered || u.isRare() {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(list, func(a, b Untested) int { return rank(a) - rank(b) })
	return list
}

// UntestedText describes the first of them for a terminal, and counts the others.
func (s *DirectedSummary) UntestedText(most int) (list []string) {
	all := s.Untested()
	for _, u := range all[:min(most, len(all))] {
		list = append(list, fmt.Sprintf("%s: `%s` %s", u.Place(), u.Text, u.Gap()))
	}
	if more := len(all) - most; more > 0 {
		list = append(list, "and "+plural.Count(more, "more gap"))
	}
	return list
}
