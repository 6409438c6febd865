package main

import (
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/priority"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

const updateAdvice = "Run go run ./internal/repotest/propertycheck -update FOLDER at the root of the module, to make " + priority.File + " anew."

// maxUnlisted is the share of the scenarios that the table may lack. ci assumes an average cost for them.
const maxUnlisted = 0.1

// ordered returns the table in which ci finds the order of the scenarios. It holds only declared properties.
func (c *coverage) ordered(s suite) []priority.Entry {
	var entries []priority.Entry
	for _, name := range slices.Sorted(maps.Keys(c.runs)) {
		e := c.runs[name]
		e.Properties = slices.DeleteFunc(slices.Clone(e.Properties), func(id string) bool { return !slices.Contains(s.properties, id) })
		if slices.Contains(s.scenarios, name) {
			entries = append(entries, e)
		}
	}
	return priority.Order(entries)
}

// resized returns a line for each scenario that did not run at its test size, and then the remedy.
func (c *coverage) resized(s suite) (lines []string) {
	for _, name := range slices.Sorted(maps.Keys(c.runs)) {
		size, listed := priority.TestSize(s.table, name)
		if ran := c.runs[name].Nodes; listed && ran != size {
			lines = append(lines, fmt.Sprintf("%s: ran with %d nodes, but its test size in %s is %d", name, ran, priority.File, size))
		}
	}
	if len(lines) > 0 {
		lines = append(lines, "Make the records with make test STAGES=scenarios WIDE=1, or change the test size.")
	}
	return lines
}

// outdated returns a line for each way in which the table no longer fits the records, and then the remedy: the scenarios
// that it puts first must cover every property that any scenario does.
func (c *coverage) outdated(s suite) (lines []string) {
	covered := map[string]bool{}
	listed := 0
	for _, e := range s.table {
		if !slices.Contains(s.scenarios, e.Scenario) {
			lines = append(lines, fmt.Sprintf("%s: %s lists it, and there is no such scenario", e.Scenario, priority.File))
			continue
		}
		listed++
		if len(e.Properties) > 0 {
			for _, id := range c.runs[e.Scenario].Properties {
				covered[id] = true
			}
		}
	}
	for _, id := range s.properties {
		if c.checkedIn[id] != "" && !covered[id] && !slices.Contains(s.waived, id) {
			lines = append(lines, fmt.Sprintf("%s: has a case in %s, but in no scenario that ci runs first", id, c.checkedIn[id]))
		}
	}
	unlisted := len(s.scenarios) - listed
	if float64(unlisted) > maxUnlisted*float64(len(s.scenarios)) {
		lines = append(lines, priority.File+" lacks "+plural.Count(unlisted, "scenario"))
	}
	if len(lines) > 0 {
		lines = append(lines, updateAdvice)
	}
	return lines
}
