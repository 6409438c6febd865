// Package priority orders scenarios so that the first few cover most properties, for a ci whose budget is short. The
// table of the built-in scenarios also has their test sizes. It is made from their records by internal/repotest/propertycheck, which
// also checks it.
package priority

import (
	"cmp"
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// File is the path of the table in the module.
const File = "internal/run/priority/scenarios.txt"

//go:embed scenarios.txt
var committed string

// Entry is a scenario with its cost and the properties that have a case in it.
type Entry struct {
	Scenario   string
	Nodes      int           // its test size: make test runs it with this many nodes
	Cost       time.Duration // wall time of one run with Nodes; only the ratios matter
	Properties []string
}

// CostAt estimates the cost of a run with another number of nodes.
func (e Entry) CostAt(nodes int) time.Duration {
	return e.Cost * time.Duration(nodes) / time.Duration(max(e.Nodes, 1))
}

// Order sorts entries by greedy set cover: each next one adds the most new properties for its cost. In the result, an
// entry has only the properties that it adds. Those that add none come last, the most costly first.
func Order(entries []Entry) (ordered []Entry) {
	rest := slices.Clone(entries)
	covered := map[string]bool{}
	for len(rest) > 0 {
		for i := range rest {
			rest[i].Properties = slices.DeleteFunc(slices.Clone(rest[i].Properties), func(id string) bool { return covered[id] })
		}
		best := 0
		for i := range rest {
			if yield(rest[i]) > yield(rest[best]) {
				best = i
			}
		}
		if len(rest[best].Properties) == 0 {
			break
		}
		for _, id := range rest[best].Properties {
			covered[id] = true
		}
		ordered = append(ordered, rest[best])
		rest = slices.Delete(rest, best, best+1)
	}
	slices.SortStableFunc(rest, func(a, b Entry) int { return cmp.Compare(b.Cost, a.Cost) })
	return append(ordered, rest...)
}

// yield returns an entry's properties per second.
func yield(e Entry) float64 {
	return float64(len(e.Properties)) / max(e.Cost, time.Millisecond).Seconds()
}

// BuiltIn returns the table of the built-in scenarios, as Order left it.
func BuiltIn() []Entry {
	entries, err := Parse(committed)
	if err != nil {
		panic(err) // a test reads the table
	}
	return entries
}

// TestSize returns the number of nodes with which make test runs a scenario, and whether the table lists the scenario.
func TestSize(table []Entry, scenario string) (nodes int, listed bool) {
	i := slices.IndexFunc(table, func(e Entry) bool { return e.Scenario == scenario })
	if i < 0 {
		return 0, false
	}
	return table[i].Nodes, true
}

const header = `# The order in which lgos-sim ci runs the built-in scenarios. Generated: go run ./internal/repotest/propertycheck -update FOLDER
# A scenario has its test size and its wall time. The properties that no scenario before it covers follow, indented.
# The test size is the number of nodes with which make test runs the scenario. You may edit it, and -update keeps it.
`

// Format prints a table.
func Format(entries []Entry) string {
	var b strings.Builder
	b.WriteString(header)
	for _, e := range entries {
		fmt.Fprintf(&b, "%s %d %v\n", e.Scenario, e.Nodes, e.Cost.Round(time.Millisecond))
		for _, id := range e.Properties {
			fmt.Fprintf(&b, "\t%s\n", id)
		}
	}
	return b.String()
}

// Parse reads what Format prints.
func Parse(text string) (entries []Entry, err error) {
	for i, line := range strings.Split(text, "\n") {
		fields := strings.Fields(line)
		switch {
		case len(fields) == 0 || line[0] == '#':
		case line[0] == '\t' && len(fields) == 1 && len(entries) > 0:
			last := &entries[len(entries)-1]
			last.Properties = append(last.Properties, fields[0])
		case len(fields) == 3:
			nodes, nodesErr := strconv.Atoi(fields[1])
			cost, costErr := time.ParseDuration(fields[2])
			if nodesErr != nil || costErr != nil {
				return nil, fmt.Errorf("%s:%d: %w", File, i+1, cmp.Or(nodesErr, costErr))
			}
			entries = append(entries, Entry{Scenario: fields[0], Nodes: nodes, Cost: cost})
		default:
			return nil, fmt.Errorf("%s:%d: want SCENARIO NODES TIME, or a tab and a property", File, i+1)
		}
	}
	return entries, nil
}
