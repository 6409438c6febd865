package triage

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pmezard/go-difflib/difflib"

	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// File is a changed file of the node.
type File struct {
	search.ChangedFile
	Unreached []int // those of Lines that no run executed
}

// FilesOf returns the changed files of a directed search.
func FilesOf(s *search.DirectedSummary) (files []File) {
	unreached := map[string][]int{}
	for _, r := range s.Unreached {
		for line := r.First; line <= r.Last; line++ {
			unreached[r.File] = append(unreached[r.File], line)
		}
	}
	for _, f := range s.Files {
		files = append(files, File{f, unreached[f.Name]})
	}
	return files
}

// add merges what another shard's runs have shown of the same file.
func (f *File) add(other File) {
	f.Unreached = intersection(f.Unreached, other.Unreached)
	f.Expressions = slices.Clone(f.Expressions)
	for i := range min(len(f.Expressions), len(other.Expressions)) {
		f.Expressions[i].Merge(other.Expressions[i])
	}
}

// untested returns the changed expressions of which the runs have left something untested.
func untested(files []File) (list []search.Untested) {
	for _, f := range files {
		list = append(list, search.UntestedIn(f.ChangedFile, func(line int) bool { return slices.Contains(f.Unreached, line) })...)
	}
	return list
}

// Ran returns how many of the file's changed lines a run has executed.
func (f *File) Ran() int { return len(f.Lines) - len(f.Unreached) }

const (
	contextLines = 3
	maxDiffRows  = 4000 // of a page; the files beyond them only list their unreached lines
)

// diffRow is a line of a unified diff, or a gap between two hunks.
type diffRow struct {
	Old, New    int // line numbers; 0 if that version lacks the line
	Text        string
	Ran, NotRun bool // both are false if the line has no probe
	Gap         bool
}

// Class returns the style of the row.
func (r diffRow) Class() string {
	switch {
	case r.Old == 0:
		return "added"
	case r.New == 0:
		return "removed"
	}
	return "context"
}

// fileDiff is a file as the page shows it.
type fileDiff struct {
	*File
	Rows []diffRow // none if the page has no room for them
}

// diffs returns the files that have unreached lines, and then the others.
func diffs(files []File) (list []fileDiff) {
	for i := range files {
		if len(files[i].Lines) > 0 { // or else it only uses a changed constant
			list = append(list, fileDiff{File: &files[i]})
		}
	}
	slices.SortFunc(list, func(a, b fileDiff) int {
		return cmp.Or(min(len(b.Unreached), 1)-min(len(a.Unreached), 1), cmp.Compare(a.Name, b.Name))
	})
	room := maxDiffRows
	for i := 0; i < len(list) && room > 0; i++ {
		list[i].Rows = hunks(list[i].allRows())
		room -= len(list[i].Rows)
	}
	return list
}

// allRows returns every line of both versions.
func (f *File) allRows() (rows []diffRow) {
	before, after := linesOf(f.Before), linesOf(f.After)
	probed, unreached := setOf(f.Lines), setOf(f.Unreached)
	for _, op := range difflib.NewMatcher(before, after).GetOpCodes() {
		isEqual := op.Tag == 'e'
		for i := op.I1; i < op.I2 && !isEqual; i++ {
			rows = append(rows, diffRow{Old: i + 1, Text: before[i]})
		}
		for j := op.J1; j < op.J2; j++ {
			row := diffRow{New: j + 1, Text: after[j], Ran: probed[j+1] && !unreached[j+1], NotRun: unreached[j+1]}
			if isEqual {
				row.Old = op.I1 + j - op.J1 + 1
			}
			rows = append(rows, row)
		}
	}
	return rows
}

func linesOf(text string) (lines []string) {
	for line := range strings.Lines(text) {
		lines = append(lines, strings.TrimRight(line, "\r\n"))
	}
	return lines
}

// hunks keeps the rows near an edit or a probe. A probed line need not be edited: it may follow a deletion, or be a
// constant whose iota has changed.
func hunks(rows []diffRow) (kept []diffRow) {
	matters := func(r diffRow) bool { return r.Old == 0 || r.New == 0 || r.Ran || r.NotRun }
	previous := -1
	for i, row := range rows {
		near := rows[max(i-contextLines, 0):min(i+contextLines+1, len(rows))]
		if !slices.ContainsFunc(near, matters) {
			continue
		}
		if len(kept) > 0 && previous != i-1 {
			kept = append(kept, diffRow{Gap: true})
		}
		kept = append(kept, row)
		previous = i
	}
	return kept
}
