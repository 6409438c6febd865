// Package shrunk holds what shrinking and explaining must agree on: how a shrunk plan is recognized, and how the stability of
// a failure is measured.
package shrunk

import (
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const aboutPrefix = "Shrunk from a run that failed with "

// About returns the description of a plan that was shrunk for a failure. why starts with the property or the checker.
func About(why string) string { return aboutPrefix + conformance.WithoutAdvice(why) }

// For returns the property or checker for whose failure a plan was shrunk, or "" if it was not shrunk.
func For(p *scenarios.PlanFile) string {
	why, isShrunk := strings.CutPrefix(p.Scenario.About, aboutPrefix)
	if !isShrunk {
		return ""
	}
	name, _, _ := strings.Cut(why, ":")
	return name
}
