package convergence

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Each defectOf function returns the known defect of a released build that explains a violation, or nil.

// defectOfLostWrite explains why an acknowledged operation, which may be unknown, is missing at the end.
func (c *Checker) defectOfLostWrite(o *model.Operation, stranded *model.Stranded) *truth.KnownGap {
	return cmp.Or(c.History.DiscardedByRollback(o), stranded.Defect(o))
}

// defectOfReference explains a reference outside an operation's causal past or version. The target may be unknown.
func (c *Checker) defectOfReference(o, target *model.Operation) *truth.KnownGap {
	if o.Kind != "text.edit" || target == nil || !o.Space.HasFork(target.Chain) {
		return nil
	}
	return truth.GapIn(c.History.Truth.Host(o.Host), o.Life, truth.VersionsMixForks)
}

// defectOfTypedMark explains why the text of an edit got the wrong mark. hasEqualAtEnd says that the text ends with it, and that
// a mark of its left neighbour that does not grow has an equal that covers the end.
func (c *Checker) defectOfTypedMark(o *model.Operation, hasEqualAtEnd bool) *truth.KnownGap {
	host := c.History.Truth.Host(o.Host)
	if known := truth.GapIn(host, o.Life, truth.ExtendsMarksAtEnd); known != nil && hasEqualAtEnd {
		return known
	}
	return truth.GapIn(host, o.Life, truth.LinksSwallowText)
}

// defectOfUpdates explains wrong updates of a text, given the operations involved. Only a wrong order has two.
func (c *Checker) defectOfUpdates(r *model.Request, ops [][32]byte) *truth.KnownGap {
	if len(ops) != 2 || !c.History.SpaceByID[r.Space].Sealed() {
		return nil
	}
	return truth.GapIn(c.History.Truth.Host(r.Host), r.Life, truth.ReordersLateEdits)
}

// defectOfWriteOnDenial explains why an operation was signed for a denied request.
func (v *requestValidator) defectOfWriteOnDenial(r *model.Request) *truth.KnownGap {
	switch {
	case r.DenialCode == step.DenyStorage && r.Signed.IsForce():
		return v.GapFor(r, truth.RefusesOwnForce)
	case r.DenialCode == step.DenyStorage && v.History.IsResigningDuring(r) && v.History.SpaceByID[r.Space].Quota > 0:
		return cmp.Or(v.GapFor(r, truth.ResignsPastQuota), v.History.DefectWhileResigning(r))
	case r.DenialCode == step.DenyStorage && v.History.IsLinkingDuring(r):
		return v.GapFor(r, truth.SignsWhileLinking)
	case r.DenialCode == step.DenyStorage && r.Kind == "grant" && v.History.IsDemotingDuring(r):
		return cmp.Or(v.History.DefectWhileResigning(r), v.GapFor(r, truth.AppointsWhileDemoting))
	case r.DenialCode == step.DenyStorage:
		return v.History.DefectWhileResigning(r)
	case r.DenialCode == step.DenyRights && r.Kind == "create_room" && v.History.SpaceByID[r.Space].Quota > 0:
		return v.GapFor(r, truth.UntitledRooms)
	}
	return nil
}

// defectOfIgnoredPrecondition explains why the current request was not denied. Its application's precondition has named the defect.
func (v *requestValidator) defectOfIgnoredPrecondition() *truth.KnownGap { return v.KnownDefect }

// forgetAttribution clears what the precondition of the previous request has named.
func (v *requestValidator) forgetAttribution() { v.KnownDefect = nil }
