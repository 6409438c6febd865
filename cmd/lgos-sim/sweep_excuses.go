//go:build !lean

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/excuses"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// excusesName is the file in which a sweep lists all excuses that hid violations.
const excusesName = "excuses.txt"

// printedExcuses is how many of them it prints without -v.
const printedExcuses = 3

// reportExcuses prints the excuses that hid violations in the most runs, each with a command that fails without it.
func (f *sweepFlags) reportExcuses(p *printer, s *search.SweepSummary, args []string) error {
	if len(s.Excuses) == 0 {
		return nil
	}
	var list strings.Builder
	for i, use := range s.Excuses.ByFrequency() {
		excuse, err := excuses.Find(use.ID)
		if err != nil { // an extension's checker, which no flag reaches
			continue
		}
		without := *f
		without.noExcuse = append(slices.Clone(f.noExcuse), use.ID)
		command := "lgos-sim " + shell.Join(without.replayArgs(args, use.Example))
		runs, cases := plural(use.Runs, "run"), plural(use.Cases, "case")
		fmt.Fprintf(&list, "%s\t%s\t%s\t%s\t%s\n", use.ID, runs, cases, excuse.Reason, command)
		if i < printedExcuses || p.verbose {
			p.row("excused ", fmt.Sprintf("%s, %s in %s: %s", use.ID, cases, runs, excuse.Reason))
			fmt.Fprintln(p, "        "+command)
		}
	}
	file := filepath.Join(f.out, excusesName)
	err := os.WriteFile(file, []byte(list.String()), 0o644)
	if err != nil {
		return fmt.Errorf("--out: %w", err)
	}
	fmt.Fprintf(p, "excuses %d in all: %s\n", len(s.Excuses), file)
	return nil
}
