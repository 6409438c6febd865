package ci

import (
	"bytes"
	"fmt"
	"path/filepath"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// This file chooses the conformance rules that fail ci's runs, and reports the violations of the others.

var builtInPlans = sync.OnceValue(func() map[string][]byte {
	_, plans, _ := scenarios.Kept() // ReadPlans reports the error
	return plans
})

// isBuiltIn reports whether the plan is one of the repository's regression plans. A user's own keeps its verdict.
func (p Plan) isBuiltIn() bool {
	text, found := builtInPlans()[p.File]
	return found && bytes.Equal(text, p.Text)
}

// enforceSetting returns the settings with which generated runs enforce the rules of Options.Enforce.
func (o *Options) enforceSetting() map[string]string {
	if o.Enforce == "" {
		return nil
	}
	return map[string]string{conformance.Key: o.Enforce}
}

// chooseRules sets the rules that a regression plan enforces. It returns the command that replays the plan under them.
func (o *Options) chooseRules(p Plan, file *scenarios.PlanFile) (command string) {
	command = replayCommand(p.File)
	switch {
	case scenarios.IsExternal(file.Scenario): // no rule applies to its nodes
	case o.Enforce != "":
		if file.Settings.Set == nil {
			file.Settings.Set = map[string]string{}
		}
		file.Settings.Set[conformance.Key] = o.Enforce
		return conformance.Enforcing(command, o.Enforce)
	case p.isBuiltIn() && len(file.Scenario.Enforce) == 0:
		file.Scenario.WarnByDefault()
		return conformance.Enforcing(command, conformance.None)
	}
	return command
}

// addDirectedWarnings adds the warnings of the directed search to the report.
func (r *runner) addDirectedWarnings() {
	s := r.director.Summary()
	dirOf := func(rule string) string { return filepath.Join(r.Out, findsName, "warning-"+rule+r.Shard.suffix()) }
	err := r.report.coverage.AddDirectedWarnings(&s, r.DirectedLine, dirOf)
	if err != nil {
		r.say("the plan of a warning was not saved: " + err.Error())
	}
}

func (r *Report) writeWarnings(b *strings.Builder) {
	for i, w := range r.coverage.WarningsByFrequency() {
		if i == 0 {
			b.WriteString("\n## Warnings\n\nThe node departs from these conformance rules. In generated runs and regression plans, that fails nothing.\n\n")
			b.WriteString("| rule | runs | violations | fails with |\n|---|---|---|---|\n")
		}
		command := ""
		if w.Command != "" {
			command = strings.ReplaceAll(codeSpan(w.Command), "|", `\|`)
		}
		fmt.Fprintf(b, "| %s | %s | %s | %s |\n", cell(w.Rule), results.Integer(w.Runs), results.Integer(w.Cases), command)
	}
}

func (r *Report) warningAnnotations() (list []Annotation) {
	for _, w := range r.coverage.WarningsByFrequency() {
		text := strings.TrimSpace(w.String() + "\n" + w.Statement() + "\n" + w.Command)
		list = append(list, Annotation{Level: "warning", Title: "the node departs from " + w.Rule, Text: text})
	}
	return list
}
