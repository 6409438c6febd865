package apps

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// attribution is the part of Facts that labels a violation by the current request.
type attribution struct {
	KnownDefect *truth.KnownGap // of a released build that ignores the request's failed precondition, if any
}

// GapFor is truth.GapIn for the host and the boot of a request.
func (f *Facts) GapFor(r *model.Request, g truth.Gap) *truth.KnownGap {
	return truth.GapIn(f.History.Truth.Host(r.Host), r.Life, g)
}

// NoteForbiddenEdit records that a request is invalid because an application's rules forbid its mutation.
func (f *Facts) NoteForbiddenEdit(r *model.Request) { f.KnownDefect = f.GapFor(r, truth.NoDomainRules) }

// NoteArchivedChannel records that a request is invalid because its channel is archived.
func (f *Facts) NoteArchivedChannel(r *model.Request) {
	f.KnownDefect = f.GapFor(r, truth.WritesIntoArchive)
}

// NoteDeletedRoom records that a request is invalid because its channel's room is deleted.
func (f *Facts) NoteDeletedRoom(r *model.Request) {
	f.KnownDefect = f.GapFor(r, truth.KeepsDeletedRooms)
}

// withCause adds to the violation of the i-th invariant the known defect of the request's host, or else the operation that the
// view has missed. missed is as for Blame, or nil if the request is no view.
func (o *ProjectionOracle) withCause(v report.Violation, i int, r *model.Request, missed func() *model.Operation) report.Violation {
	property := "convergence/" + o.spec.Invariants[i].Name
	for _, g := range []truth.Gap{truth.DeletionsSpread, truth.FalseNotifications} {
		defect := truth.GapIn(o.history.Truth.Host(r.Host), r.Life, g)
		if defect != nil && slices.Contains(defect.Properties, property) {
			return v.Known(defect)
		}
	}
	if missed == nil {
		return v
	}
	return Blame(o.invariants[i], v, missed)
}

// StateDefect returns the known defect by which the host's release may read what a request names in another way, or nil.
type StateDefect func(s *Scene, f Values) *truth.KnownGap

// defectOfState returns the known defect by which a request's host may derive another state from a scene's operations, or nil.
func (o *ProjectionOracle) defectOfState(r *model.Request, s *Scene) *truth.KnownGap {
	defect := o.history.DefectOfSecondCopies(r.Host, r.Life, r.Space)
	if defect != nil || o.spec.Defect == nil {
		return defect
	}
	return o.spec.Defect(s, As[Values](r.Body))
}

// EffectDefect returns the known defect of the host's release that explains the wrong effect of a write, or nil.
type EffectDefect func(before, after *Scene, f Values, o *model.Operation) *truth.KnownGap

// defectOfEffect returns the known defect that explains why a signed operation does not do what its request asks, or nil.
func (o *ProjectionOracle) defectOfEffect(r *model.Request, before, after *Scene, signed *model.Operation) *truth.KnownGap {
	defect := o.defectOfState(r, before)
	find := o.spec.Writes[r.Kind].Defect
	if defect != nil || find == nil {
		return defect
	}
	return find(before, after, As[Values](r.Body), signed)
}

// deniedForLostWrite returns the known defect of a released build whose denial would have been right if its uncommitted writes
// had been stored, or nil.
func (o *ProjectionOracle) deniedForLostWrite(r *model.Request, s Scene) *truth.KnownGap {
	s.countsLost = true
	w, f := o.spec.Writes[r.Kind], As[Values](r.Body)
	forbids := func(x Invariant) bool { return slices.Contains(x.Writes, r.Kind) && x.Broken(&s, f) != "" }
	if w.denial(&s, f) == "" && !slices.ContainsFunc(o.spec.Invariants, forbids) {
		return nil
	}
	return truth.GapIn(o.history.Truth.Host(r.Host), r.Life, truth.TrustsPendingWrites)
}
