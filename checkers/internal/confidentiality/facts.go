package confidentiality

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// withRoomRemoval adds to a violation the last removal of a key's holder from the room of a write, if the writer knew of one.
func (c *Checker) withRoomRemoval(v report.Violation, s *spaceAtEnd, w *roomWrite, holder decode.Key) report.Violation {
	if w.room == nil {
		return v
	}
	for _, x := range slices.Backward(w.room.changes) {
		if !x.add && s.ActsFor(holder, x.user, truth.Forever) != model.No && c.knewOf(w, x.op) {
			return v.Fact(x.op.ID, "removes %s from the room", decode.ShortID(x.user))
		}
	}
	return v
}

// withRevocation adds to a violation the last valid revocation of a key's holder in an operation's causal past, if there is one.
func withRevocation(v report.Violation, o *model.Operation, holder decode.Key) report.Violation {
	past := o.Space.PastOf(o)
	for _, r := range slices.Backward(o.Space.RightsOps) {
		if r.Revoke && slices.Contains(r.Named, holder) && r.IsValidIn(past) {
			return v.Fact(r.Op.ID, "revokes the role of %s", decode.ShortID(holder))
		}
	}
	return v
}
