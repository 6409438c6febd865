package triage

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/excuses"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Coverage says what some runs have checked, excused and reached. The zero value is that of no run.
type Coverage struct {
	Cases   search.CaseTally
	Excuses map[string]Excuse // by id
	Reach   []search.Reach    // what only a sweep observes; the properties follow from Cases

	Warnings map[string]RuleWarning // by rule
}

// Excuse counts the violations that one excuse hid.
type Excuse struct {
	ID          string
	Runs, Cases int
	Command     string // repeats one of the runs without the excuse; may be empty
}

// Reason returns the circumstance in which a checker accepts the violation.
func (e Excuse) Reason() string {
	declared, _ := excuses.Find(e.ID) // that of an extension's checker is unknown
	return declared.Reason
}

// withoutExcuse returns a command line with an excuse turned off, or "" if there is no such command.
func withoutExcuse(command, id string) string {
	_, err := excuses.Find(id)
	if command == "" || err != nil {
		return ""
	}
	return command + " --" + excuses.Key + " " + id
}

// CoverageOfRun returns the coverage of one run, which the command repeats.
func CoverageOfRun(rec *results.Record, command string) Coverage {
	c := Coverage{Cases: search.CasesOf(rec), Excuses: map[string]Excuse{}}
	for _, w := range c.Cases.Warnings() {
		c.AddWarning(w, command)
	}
	if rec.Grade().Outcome != results.Pass { // the command would not show what the excuse hides
		command = ""
	}
	for _, cases := range c.Cases {
		for id, n := range cases.Excused { // several properties may share an excuse
			c.Excuses[id] = Excuse{ID: id, Runs: 1, Cases: c.Excuses[id].Cases + n, Command: withoutExcuse(command, id)}
		}
	}
	return c
}

// CoverageOfSweep returns the coverage of a sweep. command returns the command line that repeats one of its runs.
func CoverageOfSweep(s *search.SweepSummary, command func(search.Recipe) string) Coverage {
	c := Coverage{Cases: s.Cases, Excuses: map[string]Excuse{}}
	for id, use := range s.Excuses {
		c.Excuses[id] = Excuse{ID: id, Runs: use.Runs, Cases: use.Cases, Command: withoutExcuse(command(use.Example), id)}
	}
	for _, w := range s.Warnings {
		c.AddWarning(w.Warning, command(w.Example))
	}
	generated := slices.Contains(s.Key.Names, "drawn")
	c.Reach = slices.DeleteFunc(slices.Clone(s.Reach), func(r search.Reach) bool {
		return r.What == search.ReachOfProperties || r.What == search.ReachOfPairs && !generated
	})
	if generated {
		goals, _ := s.Missing()
		c.Reach = append(c.Reach, search.Reach{What: "coverage goals", Total: len(s.Moments), Never: goals})
	}
	return c
}

// Add adds the coverage of other runs. The result does not depend on the order of the calls.
func (c *Coverage) Add(other Coverage) {
	c.Cases.Add(other.Cases)
	if c.Excuses == nil {
		c.Excuses = map[string]Excuse{}
	}
	for id, x := range other.Excuses {
		sum := c.Excuses[id]
		sum.ID = id
		sum.Runs += x.Runs
		sum.Cases += x.Cases
		if sum.Command == "" || x.Command != "" && x.Command < sum.Command {
			sum.Command = x.Command
		}
		c.Excuses[id] = sum
	}
	for _, w := range other.Warnings {
		c.addWarning(w)
	}
	for _, r := range other.Reach {
		sum := entry(&c.Reach, r, func(known search.Reach) bool { return known.What == r.What })
		sum.Never = intersection(sum.Never, r.Never)
	}
}

// excusesByFrequency returns the excuses by their runs and then their cases, the most first.
func (c *Coverage) excusesByFrequency() []Excuse {
	return slices.SortedFunc(maps.Values(c.Excuses), func(a, b Excuse) int {
		return cmp.Or(cmp.Compare(b.Runs, a.Runs), cmp.Compare(b.Cases, a.Cases), cmp.Compare(a.ID, b.ID))
	})
}

var properties = sync.OnceValue(checkers.Properties)

// property returns the declaration of a property, or the zero value if no built-in checker has it.
func property(id string) sim.Property {
	i := slices.IndexFunc(properties(), func(p sim.Property) bool { return p.ID == id })
	if i < 0 {
		return sim.Property{}
	}
	return properties()[i]
}

// undecided returns the properties that had no checked case.
func (c *Coverage) undecided() []sim.Property {
	return slices.DeleteFunc(slices.Clone(properties()), func(p sim.Property) bool { return c.Cases[p.ID].Checked > 0 })
}

// skippedProperty is a property that skipped more cases than it checked.
type skippedProperty struct {
	ID string
	search.Cases
}

func (c *Coverage) mostlySkipped() (list []skippedProperty) {
	for _, id := range c.Cases.MostlySkipped() {
		list = append(list, skippedProperty{id, c.Cases[id]})
	}
	return list
}
