package search

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

// ChangedExpression is a changed condition or value, with what no run has shown of it.
type ChangedExpression struct {
	Line int
	Text string // of the old expression, if it was deleted

	Condition, Deleted bool

	NeverTrue, NeverFalse, NeverDiffered bool
	Uncompared                           string // why the old expression was not evaluated, as in "that may have side effects"
}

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
}

// withExpressions returns the changed files, with what the runs so far have shown of their expressions. A file that only uses a
// changed constant has no changed line, but may have expressions.
func (d *Director) withExpressions(files []ChangedFile) []ChangedFile {
	files = slices.Clone(files)
	never := func(block int) bool { return block != change.NoBlock && !d.ran[block] }
	for _, e := range d.change.Expressions {
		i, found := slices.BinarySearchFunc(files, e.File, func(f ChangedFile, name string) int { return strings.Compare(f.Name, name) })
		if !found {
			files = slices.Insert(files, i, ChangedFile{Name: e.File})
		}
		files[i].Expressions = append(files[i].Expressions, ChangedExpression{
			Line: e.Line, Text: e.Text, Condition: e.Condition, Deleted: e.Deleted,
			NeverTrue: never(e.True), NeverFalse: never(e.False), NeverDiffered: never(e.Differs), Uncompared: e.Uncompared,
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

// Untested returns those of all files. The ones whose only gap is that they could not be compared are last.
func (s *DirectedSummary) Untested() (list []Untested) {
	for _, f := range s.Files {
		list = append(list, UntestedIn(f, func(line int) bool {
			return slices.ContainsFunc(s.Unreached, func(r LineRange) bool { return r.File == f.Name && r.First <= line && line <= r.Last })
		})...)
	}
	rank := func(u Untested) int {
		if u.NeverTrue || u.NeverFalse || u.NeverDiffered {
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
		list = append(list, "and "+plural.Count(more, "more expression"))
	}
	return list
}
