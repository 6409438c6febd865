package main

import (
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/run/priority"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// coverage is what a set of records says about the properties. A skipped case is no case.
type coverage struct {
	records   int
	scenarios map[string]bool           // those that have a record
	checkedIn map[string]string         // by property: a scenario in which it had a case
	skipped   map[string]map[string]int // by property and reason
	runs      map[string]priority.Entry // by scenario: its last record, with the properties of all
}

// readCoverage reads every record under a folder, apart from those of the ignored scenarios.
func readCoverage(folder string, ignored []string) (*coverage, error) {
	c := &coverage{scenarios: map[string]bool{}, checkedIn: map[string]string{}, skipped: map[string]map[string]int{}, runs: map[string]priority.Entry{}}
	// The separator makes WalkDir enter a folder that is a symbolic link.
	err := filepath.WalkDir(folder+string(filepath.Separator), func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || d.Name() != results.FileName {
			return err
		}
		r, err := results.Load(path)
		if err == nil && !slices.Contains(ignored, r.Scenario) {
			c.add(r)
		}
		return err
	})
	if err == nil && c.records == 0 {
		err = fmt.Errorf("%s has no %s that counts; run the scenarios with --out %[1]s first", folder, results.FileName)
	}
	return c, err
}

func (c *coverage) add(r *results.Record) {
	c.records++
	c.scenarios[r.Scenario] = true
	run := priority.Entry{Scenario: r.Scenario, Nodes: r.Nodes, Cost: time.Duration(r.Cost.Wall), Properties: c.runs[r.Scenario].Properties}
	for _, v := range r.Verdicts {
		for _, p := range v.Properties {
			if p.Checked > 0 {
				c.checkedIn[p.ID] = r.Scenario
				run.Properties = append(run.Properties, p.ID)
			}
			for _, skip := range p.Skipped {
				if c.skipped[p.ID] == nil {
					c.skipped[p.ID] = map[string]int{}
				}
				c.skipped[p.ID][skip.Reason] += skip.Count
			}
		}
	}
	slices.Sort(run.Properties)
	run.Properties = slices.Compact(run.Properties)
	c.runs[r.Scenario] = run
}

// idle returns a line for each property that has neither a case nor an exemption, and then the remedy.
func (c *coverage) idle(s suite, exemptions []exemption) (lines []string) {
	for _, id := range s.properties {
		if c.checkedIn[id] == "" && !isExempt(exemptions, id) && !slices.Contains(s.waived, id) {
			lines = append(lines, id+": no case in "+plural.Count(c.records, "record")+c.skips(id))
		}
	}
	if len(lines) == 0 {
		return nil
	}
	if advice := c.incomplete(s); advice != nil {
		return append(lines, advice...)
	}
	return append(lines, "Make a built-in scenario that needs no pretrained model reach each of these, at seed 1 and the size "+
		"at which make test runs it. If none can, give the reason in "+exemptionsFile+".")
}

// incomplete returns a line with the remedy if a scenario has no record.
func (c *coverage) incomplete(s suite) []string {
	absent := slices.DeleteFunc(slices.Clone(s.scenarios), func(name string) bool { return c.scenarios[name] })
	if len(absent) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("The folder lacks the records of %s, such as %s. Run every scenario first: make test STAGES=scenarios WIDE=1",
		plural.Count(len(absent), "scenario"), absent[0])}
}

// skips describes the cases of a property that were left undecided, or returns "".
func (c *coverage) skips(id string) string {
	var reasons []string
	for _, reason := range slices.Sorted(maps.Keys(c.skipped[id])) {
		reasons = append(reasons, reason+": "+results.Integer(c.skipped[id][reason]))
	}
	if len(reasons) == 0 {
		return ""
	}
	return ", apart from skipped ones (" + strings.Join(reasons, "; ") + ")"
}

// stale returns a line for each exemption whose property has a case or does not exist.
func (c *coverage) stale(s suite, exemptions []exemption) (lines []string) {
	for _, e := range exemptions {
		switch {
		case !slices.Contains(s.properties, e.Property):
			lines = append(lines, fmt.Sprintf("%s: no checker declares it; correct or remove its entry in %s%s",
				e.Property, exemptionsFile, suggest.Hint(e.Property, s.properties)))
		case c.checkedIn[e.Property] != "":
			lines = append(lines, fmt.Sprintf("%s: has a case in %s; remove its entry from %s",
				e.Property, c.checkedIn[e.Property], exemptionsFile))
		}
	}
	return lines
}
