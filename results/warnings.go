package results

import "strings"

// AboutScript reports whether a run's warning concerns the scenario's steps or assertions, which its author can fix.
func AboutScript(warning string) bool {
	return strings.HasPrefix(warning, "assertions/") || strings.HasPrefix(warning, "steps/")
}

// ScriptWarnings returns the warnings about the scenario's steps and assertions.
func (r *Record) ScriptWarnings() (warnings []string) {
	for _, w := range r.Warnings {
		if AboutScript(w) {
			warnings = append(warnings, w)
		}
	}
	return warnings
}

// StrictError says why Strict keeps the run from passing. It is empty if it does not.
func (r *Record) StrictError() string {
	warnings := r.ScriptWarnings()
	if !r.Strict || len(warnings) == 0 {
		return ""
	}
	return "--strict allows no warning about steps or assertions, and the run has " + Integer(len(warnings)) +
		"; correct the scenario"
}
