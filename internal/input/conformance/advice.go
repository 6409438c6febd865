package conformance

import (
	"fmt"
	"strings"
)

const adviceStart = ". No promise "

// Advice returns the sentences that follow the violation of a rule in a run that broke no promise. cut says that the run was stopped
// early, and so might still have broken one.
func Advice(rule string, cut bool) string {
	state := "failed"
	if cut {
		state = "had failed when the run was stopped"
	}
	if ProtectsUsers(rule) {
		state += ", but this rule protects users too"
	}
	return fmt.Sprintf(`%s%s. If the node is meant to work this way, add the line "%s: REASON" to %s and build again, `+
		"or list the rule under waive in the scenario", adviceStart, state, rule, WaiversFile)
}

// WithoutAdvice returns the text of a failure without its Advice.
func WithoutAdvice(why string) string {
	before, _, _ := strings.Cut(why, adviceStart)
	return before
}
