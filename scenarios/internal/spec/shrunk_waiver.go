package spec

import "strings"

// shrunkPrefix begins the reason of a shrunk plan's waivers. The plans of releases store it too, so it must not change.
const shrunkPrefix = "shrunk to what makes "

// ShrunkWaiver lets a checker have nothing to check in a plan that was shrunk to a failure of the checker failed.
func ShrunkWaiver(checker, failed string) Waiver {
	return Waiver{Checker: checker, Why: shrunkPrefix + failed + " fail"}
}

// ShownReason returns a waiver's reason as a run reports it. It rewords that of a shrunk plan, which would read as a
// failure in a run that passes.
func ShownReason(w Waiver) string {
	switch {
	case w.Why == ShrunkWaiver(w.Checker, w.Checker).Why:
		return "the plan was shrunk for a failure of this checker"
	case strings.HasPrefix(w.Why, shrunkPrefix):
		return "the plan was shrunk for another checker"
	}
	return w.Why
}
