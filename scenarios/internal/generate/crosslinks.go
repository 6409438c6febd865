package generate

import (
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

var crosslinksKind = (&workload.Crosslinks{}).Kind()

// crosslinksVersion is the first version of the generator whose users link spaces.
const crosslinksVersion = 6

// addCrosslinks has users link the spaces of half of the runs that have two.
func (x *draft) addCrosslinks() {
	if x.Version >= crosslinksVersion && x.Has(needs.TwoSpaces) && x.OneIn("links between spaces", 2) {
		x.try(func(x *draft) { x.addWork(crosslinksKind) })
	}
}

// links has users link elements, and in half of the runs also across two spaces. Those are often sealed, so that the targets' titles
// have an audience.
func (x *focusedDraft) links() {
	inApplication("links", "links", "chat")(x)
	if x.OneIn("links between spaces", 2) {
		x.RequireWork(crosslinksKind)
		x.sometimes(needs.Sealed, 2)
	}
}
