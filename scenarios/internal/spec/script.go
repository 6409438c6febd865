package spec

import (
	"errors"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// ScriptEnv returns what a scenario's steps and assertions can refer to, as far as that is known before a run.
func ScriptEnv(s *Scenario) *script.Env {
	env := &script.Env{Duration: s.Duration, Groups: GroupNames(s), Roles: Roles(), MetricSources: script.FaultKinds(s.Steps)}
	env.External = External(s)
	for _, name := range s.Spaces {
		sealed := slices.ContainsFunc(s.Charters, func(c Charter) bool { return c.Space == name && c.Sealed != "" })
		env.Spaces = append(env.Spaces, script.Space{Name: name, Sealed: sealed})
	}
	for _, f := range s.Faults {
		if f.Spec != nil {
			env.MetricSources = append(env.MetricSources, f.Kind())
		}
	}
	for _, c := range s.Extensions().Checkers {
		env.MetricSources = append(env.MetricSources, c.Name)
	}
	return env
}

// HasFaults reports whether a scenario injects any fault, under faults or as a step.
func HasFaults(s *Scenario) bool { return len(s.Faults)+len(script.FaultKinds(s.Steps)) > 0 }

// placeScript gives the steps and assertions of a file their lines and default times.
func placeScript(s *Scenario, doc *yamlfile.Document) {
	next := script.FirstStepAt
	for i := range s.Steps {
		step, path := &s.Steps[i], itemPath("steps", i)
		if !doc.Has(path + ".at") {
			step.At = next
		}
		step.Line, next = doc.Line(path), step.At+script.StepInterval
	}
	for i := range s.Assert {
		s.Assert[i].Line = doc.Line(itemPath("assert", i))
	}
}

// checkScript validates the steps and assertions of a file.
func checkScript(s *Scenario) error {
	var added []string
	for _, c := range s.Extensions().Checkers {
		added = append(added, c.Name)
	}
	return errors.Join(script.Validate(ScriptEnv(s), s.Steps, s.Assert), script.CheckBounds(s.Assert, added))
}

// withoutLines returns the scenario without the lines of the file that it was read from.
func withoutLines(s Scenario) Scenario {
	s.Steps, s.Assert = slices.Clone(s.Steps), slices.Clone(s.Assert)
	for i := range s.Steps {
		s.Steps[i].Line = 0
	}
	for i := range s.Assert {
		s.Assert[i].Line = 0
	}
	return s
}

// NamedAssertions returns the scenario's assertions, each with the name of its property.
func (s *Scenario) NamedAssertions() []script.Assertion { return script.Named(s.Assert) }
