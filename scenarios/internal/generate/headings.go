package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// headingsTheme has links to the blocks of a document that its users rework, and the erasure of what they remove.
func headingsTheme() theme {
	return theme{name: "headings", since: 7, add: (*focusedDraft).headings}
}

func (x *focusedDraft) headings() {
	inApplication("headings")(x)
	if x.OneIn("no checkpoints", 3) {
		return
	}
	x.Require(needs.Beacons)
	x.then(func(s *spec.Scenario) {
		s.Charters[0].Retention = 15 * time.Second
		s.Tail = erasureTail
	})
}
