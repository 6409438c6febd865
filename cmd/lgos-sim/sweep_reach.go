//go:build !lean

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// unreachedName is the file in which a sweep lists all that it never reached.
const unreachedName = "unreached.txt"

// reportReach prints how many requests, properties and pairs of features a sweep has reached, and lists the others in a file.
func (f *sweepFlags) reportReach(p *printer, s *search.SweepSummary) error {
	const examples = 3
	var list strings.Builder
	for _, r := range s.Reach {
		text := fmt.Sprintf("%s of %s %s", results.Integer(uint64(r.Total-len(r.Never))), results.Integer(uint64(r.Total)), r.What)
		if len(r.Never) > 0 {
			text += "; never: " + strings.Join(r.Never[:min(len(r.Never), examples)], ", ")
		}
		if len(r.Never) > examples {
			text += fmt.Sprintf(" and %s more", results.Integer(uint64(len(r.Never)-examples)))
		}
		p.row("reached ", text)
		for _, name := range r.Never {
			fmt.Fprintf(&list, "%s\t%s\n", r.What, name)
		}
	}
	file := filepath.Join(f.out, unreachedName)
	err := os.WriteFile(file, []byte(list.String()), 0o644)
	if err != nil {
		return fmt.Errorf("--out: %w", err)
	}
	fmt.Fprintln(p, "never   "+file)
	return nil
}
