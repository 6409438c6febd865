package secret

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// excuses are the circumstances in which a text may reach outsiders.
type excuses struct{ byzantine, roomInvalidated, oldWriter, contested, unknownRoom *report.Excuse }

func declareExcuses(t *report.Table) excuses {
	return excuses{
		byzantine:       t.Excuse("byzantine-reader", "a Byzantine user was in its audience"),
		roomInvalidated: t.Excuse("room-invalidated", "its room may have been invalidated"),
		oldWriter:       t.Excuse("old-writer", "its writer's release has no private operations"),
		contested:       t.Excuse("several-rooms", prose.DoubtContested),
		unknownRoom:     t.Excuse("room-unknown", prose.DoubtUnknownRoom),
	}
}

// The reasons for which a text is not evaluated, besides the doubts of package prose.
const (
	skipUnsigned = "its operation reached no replica"
	skipNotFound = "it is not in its operation as it was written"
	skipNoMark   = "it is too common to search for"
	skipRepeated = "a user has repeated it elsewhere"
)

// narrow gives a text the audience of a room that is in doubt, with that doubt as its excuse.
func (a *audit) narrow(t *text) {
	if t.circle.Doubt == "" || a.opOf(t.Request) == nil {
		return
	}
	circle := a.audiences.DespiteDoubt(t.Token)
	if circle.Doubt != "" {
		return
	}
	t.excuse = a.props.excuses.unknownRoom
	if t.circle.Doubt == prose.DoubtContested {
		t.excuse = a.props.excuses.contested
	}
	t.circle, t.skip = circle, ""
}
