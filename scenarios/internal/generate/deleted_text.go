package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// erasureTail outlasts the deadline of a text that is deleted during the last fault, under a short retention.
const erasureTail = 4 * time.Minute

// supplyErasureTail lets the deadlines of deleted texts pass, in small runs with checkpoints and a short retention.
func supplyErasureTail(s *spec.Scenario) {
	deletes := func(w spec.Work) bool {
		apps, isApps := w.Spec.(*workload.Apps)
		return isApps && apps.Tokens
	}
	isShort := func(c spec.Charter) bool { return c.Retention > 0 && c.Retention <= time.Minute }
	if len(s.Placements) > 0 && affordsGaps(s) && slices.ContainsFunc(s.Work, deletes) && slices.ContainsFunc(s.Charters, isShort) {
		s.Tail = max(s.Tail, erasureTail)
	}
}
