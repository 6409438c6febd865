package triage

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/text/logtext"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// RuleWarning counts the violations of a conformance rule that failed no run.
type RuleWarning struct {
	search.Warning
	Command string // fails with one of them; may be empty
}

// Statement returns what the rule demands.
func (w RuleWarning) Statement() string { return property(w.Rule).Statement }

// AddWarning adds a warning of some runs. command repeats one of them, and may be empty.
func (c *Coverage) AddWarning(w search.Warning, command string) {
	c.addWarning(RuleWarning{w, conformance.Enforcing(command, w.Rule)})
}

func (c *Coverage) addWarning(w RuleWarning) {
	if c.Warnings == nil {
		c.Warnings = map[string]RuleWarning{}
	}
	sum := c.Warnings[w.Rule]
	sum.Rule = w.Rule
	sum.Runs += w.Runs
	sum.Cases += w.Cases
	if sum.Command == "" || w.Command != "" && w.Command < sum.Command {
		sum.Command = w.Command
	}
	c.Warnings[w.Rule] = sum
}

// AddDirectedWarnings adds the warnings of a directed search. recipeLine returns the command that repeats a run from its recipe, and
// may be nil. Any other example is saved in the folder that dirOf gives for its rule, written as one word.
func (c *Coverage) AddDirectedWarnings(s *search.DirectedSummary, recipeLine func(*search.DirectedRun) string, dirOf func(rule string) string) error {
	for _, w := range s.Warnings {
		if w.Example.Recipe != nil && recipeLine != nil {
			c.AddWarning(w.Warning, recipeLine(w.Example))
			continue
		}
		dir := dirOf(strings.ReplaceAll(w.Rule, "/", "-"))
		err := w.Example.Record.Save(dir, w.Example.Plan)
		if err != nil {
			return err
		}
		c.AddWarning(w.Warning, "lgos-sim replay "+shell.Path(filepath.Join(dir, results.PlanName)))
	}
	return nil
}

// WarningsByFrequency returns the warnings, the most frequent first.
func (c *Coverage) WarningsByFrequency() []RuleWarning {
	return slices.SortedFunc(maps.Values(c.Warnings), func(a, b RuleWarning) int { return a.Compare(b.Warning) })
}

// WarningsText formats the warnings for a terminal.
func (c *Coverage) WarningsText() string {
	var b strings.Builder
	for _, w := range c.WarningsByFrequency() {
		b.WriteString(results.Row("warning ", w.String()))
		if w.Command != "" {
			b.WriteString("        " + logtext.OneLine(w.Command) + "\n")
		}
	}
	return b.String()
}

// WaiverNotes returns a sentence for each rule that this build waives.
func WaiverNotes() (notes []string) {
	waivers, _ := conformance.Waivers() // every run reports the error
	for _, w := range waivers {
		notes = append(notes, "this build waives "+w.String())
	}
	return notes
}
