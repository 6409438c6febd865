package scenarios

import (
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// upgradesCharter reports whether a client may upgrade the charter of a space.
func upgradesCharter(s sim.Script) bool {
	if s.Kind == script.StepKind {
		step, _ := script.ParseStep(s) // a malformed one is reported when its client is made
		return step.Do == "upgrade_space"
	}
	return s.Kind == "upgrade"
}
