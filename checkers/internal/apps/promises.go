package apps

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// SkipNotPromised is the reason to skip a promise that a host's release does not make.
const SkipNotPromised = "not promised before node release 5"

// StayInCall is the kind of operation with which a node renews its user's presence in a call, without a request.
const StayInCall = "stay_in_call"

// Promised reports whether a host is checked, in a boot, for a promise that a gap describes. A released build that has the
// gap is checked too, and known is then its defect. This build, acting as an older release, is not.
func Promised(h *truth.Host, life uint32, gap truth.Gap) (known *truth.KnownGap, checked bool) {
	known = truth.GapIn(h, life, gap)
	return known, gap == "" || known != nil || truth.SchemaIn(h, life) >= PromiseSchema
}

// checkInvariant checks the i-th invariant for a request. broken says how it is broken, after "host N ", or returns "".
// missed is as for Blame, or nil if the request is no view.
func (o *ProjectionOracle) checkInvariant(i int, r *model.Request, where report.Violation, missed func() *model.Operation, broken func() string) {
	p := o.invariants[i]
	known, checked := Promised(o.history.Truth.Host(r.Host), r.Life, o.spec.Invariants[i].Gap)
	if !checked {
		p.Skip(SkipNotPromised)
		return
	}
	p.Check()
	why := broken()
	if why != "" && missed != nil && known == nil {
		where = Blame(p, where, missed)
	}
	if why != "" {
		p.Fail(where.Known(known), "host %d %s (request %d, %s)", r.Host, why, r.ID, r.Kind)
	}
}

// checkWriteInvariants checks the promises about a write that was accepted or denied in a scene. It reports whether one of
// them calls for a denial.
func (o *ProjectionOracle) checkWriteInvariants(r *model.Request, s *Scene, accepted bool) (mustDeny bool) {
	for i, x := range o.spec.Invariants {
		if !slices.Contains(x.Writes, r.Kind) {
			continue
		}
		why := x.Broken(s, As[Values](r.Body))
		mustDeny = mustDeny || why != "" && s.Schema() >= PromiseSchema
		o.checkInvariant(i, r, OnRequest(r.At, r).Space(r.Space), nil, func() string {
			if !accepted || why == "" {
				return ""
			}
			return "accepted a request, but " + why
		})
	}
	return mustDeny
}
