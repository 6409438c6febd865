//go:build !lean

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// unreachedName is the file in which a sweep lists all that it never reached.
const unreachedName = "unreached.txt"

// longSweep is the number of runs from which a sweep names every property that never decided a case.
const longSweep = 500

// reportReach prints how many requests, properties and pairs of features a sweep has reached, and lists the others in a file.
// The file also lists the coverage goals that generated runs never reached, and the properties that skipped more cases than they checked.
func (f *sweepFlags) reportReach(p *printer, s *search.SweepSummary) error {
	var list strings.Builder
	for _, r := range s.Reach {
		examples := 3
		if r.What == search.ReachOfProperties && s.Runs >= longSweep {
			examples = len(r.Never)
		}
		text := fmt.Sprintf("%s of %s %s", results.Integer(uint64(r.Total-len(r.Never))), results.Integer(uint64(r.Total)), r.What)
		if len(r.Never) > 0 {
			text += "; unreached: " + strings.Join(r.Never[:min(len(r.Never), examples)], ", ")
		}
		if len(r.Never) > examples {
			text += fmt.Sprintf(" and %s more", results.Integer(uint64(len(r.Never)-examples)))
		}
		p.row("reached ", text)
		for _, name := range r.Never {
			fmt.Fprintf(&list, "%s\t%s\n", r.What, name)
		}
	}
	if slices.Contains(s.Key.Names, "drawn") {
		goals, _ := s.Missing()
		for _, name := range goals {
			fmt.Fprintf(&list, "coverage goals\t%s\n", name)
		}
	}
	for _, id := range s.Cases.MostlySkipped() {
		fmt.Fprintf(&list, "mostly skipped\t%s\t%s\n", id, skippedText(s.Cases[id]))
	}
	file := filepath.Join(f.out, unreachedName)
	err := os.WriteFile(file, []byte(list.String()), 0o644)
	if err != nil {
		return fmt.Errorf("--out: %w", err)
	}
	fmt.Fprintln(p, "unreached "+file)
	return nil
}

// skippedText describes a property's cases, as in "75.0 %: 1 checked, 3 skipped (host down)".
func skippedText(c search.Cases) string {
	p := results.Property{Checked: c.Checked}
	for _, reason := range c.Reasons() {
		p.Skipped = append(p.Skipped, results.Skip{Reason: reason, Count: c.Skipped[reason]})
	}
	return fmt.Sprintf("%.1f %%: %s", 100*c.SkippedShare(), p.Counts())
}
