package mutants

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/excerpt"
	"github.com/lifegraph-os/lgos-sim/results"
)

// AutoScore is the mutation score of one package.
type AutoScore struct {
	Package    string  `json:"package"`
	Sites      int     `json:"sites"` // all that the operators find, including those that do not compile
	Drawn      int     `json:"drawn"` // sampled edits, all of which type-check
	Tests      int     `json:"killed_by_tests"`
	Scenarios  int     `json:"killed_by_scenarios"`
	Hung       int     `json:"hung"`
	Equivalent int     `json:"equivalent"` // explained
	Survived   int     `json:"survived"`
	Broken     int     `json:"broken"`
	Undone     int     `json:"undone"`
	Score      float64 `json:"score_percent"` // percent killed or hung, excluding equivalent, broken and untested edits
}

// AutoReport is the result of AutoMutants.
type AutoReport struct {
	Sample      int             `json:"sample"`
	Seed        uint64          `json:"seed"`
	Score       float64         `json:"score_asked"`
	Packages    []AutoScore     `json:"packages"`
	Edits       []AutoFate      `json:"edits"`
	DryRun      bool            `json:"dry_run"`
	Interrupted bool            `json:"interrupted"`
	Took        results.Seconds `json:"took_s"`
}

// score computes each package's counts and score.
func (r *AutoReport) score() {
	for i := range r.Packages {
		s := &r.Packages[i]
		for k := range r.Edits {
			f := &r.Edits[k]
			if f.Package != s.Package {
				continue
			}
			s.Drawn++
			switch {
			case f.Status == Killed && slices.Equal(f.By, []string{UnitTests}):
				s.Tests++
			case f.Status == Killed:
				s.Scenarios++
			case f.Status == Hung:
				s.Hung++
			case f.Status == Equivalent:
				s.Equivalent++
			case f.Status == Survived:
				s.Survived++
			case f.Status == Broken:
				s.Broken++
			default:
				s.Undone++
			}
		}
		if noticed := s.Tests + s.Scenarios + s.Hung; noticed+s.Survived > 0 {
			s.Score = math.Round(1000*float64(noticed)/float64(noticed+s.Survived)) / 10
		}
	}
}

// ExitCode is 0 if every package reached the score, 1 if one did not, and 2 if the run was interrupted or had no edits.
func (r *AutoReport) ExitCode() int {
	switch {
	case r.DryRun && len(r.Edits) > 0:
		return 0
	case r.Interrupted || len(r.Edits) == 0:
		return 2
	}
	for _, s := range r.Packages {
		if s.Score < r.Score && s.Tests+s.Scenarios+s.Hung+s.Survived > 0 {
			return 1
		}
	}
	return 0
}

// JSON returns the report in its file format.
func (r *AutoReport) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(r, "", "  ")
	return append(b, '\n'), err
}

// Text returns a table of at most 100 columns with a row per package, followed by the surviving edits.
func (r *AutoReport) Text() string {
	var b strings.Builder
	fmt.Fprintf(&b, "generated mutants · up to %d per package, seed %d\n", r.Sample, r.Seed)
	if r.DryRun {
		for i := range r.Edits {
			editLines(&b, &r.Edits[i])
		}
		fmt.Fprintf(&b, "%d edits\n", len(r.Edits))
		return b.String()
	}
	fmt.Fprintf(&b, "%-14s %6s %6s %6s %9s %6s %11s %9s %7s\n", "package", "sites", "sample", "tests", "scenarios", "hung", "equivalent", "survived", "score")
	for _, s := range r.Packages {
		fmt.Fprintf(&b, "%-14s %6d %6d %6d %9d %6d %11d %9d %5.1f %%\n", excerpt.Clip(s.Package, 14), s.Sites, s.Drawn, s.Tests, s.Scenarios, s.Hung, s.Equivalent, s.Survived, s.Score)
		if s.Broken+s.Undone > 0 {
			fmt.Fprintf(&b, "%-14s %d rejected by the go command, %d not fully tested\n", "", s.Broken, s.Undone)
		}
	}
	for i := range r.Edits {
		if r.Edits[i].Status == Survived {
			editLines(&b, &r.Edits[i])
		}
	}
	fmt.Fprintf(&b, "in %.0f s\n", float64(r.Took)/1e9)
	if r.Interrupted {
		b.WriteString("interrupted: run the same command to resume\n")
	}
	return b.String()
}

// editLines writes an edit's position and source line.
func editLines(b *strings.Builder, f *AutoFate) {
	b.WriteString(excerpt.Clip(strings.TrimSpace(string(f.Status)+" "+f.Site.String()), results.Columns) + "\n")
	b.WriteString("    " + excerpt.Clip(f.Text, results.Columns-4) + "\n")
}
