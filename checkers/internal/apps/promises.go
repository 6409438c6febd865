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

// Promised reports whether a host is checked, in a boot, for the promises that PromiseSchema added.
func Promised(h *truth.Host, life uint32) bool {
	return truth.SchemaIn(h, life) >= PromiseSchema || precedesPromises(truth.ReleaseIn(h, life))
}

// checkInvariant checks the i-th invariant for a request. broken says how it is broken, after "host N ", or returns "".
// missed is as for Blame, or nil if the request is no view.
func (o *ProjectionOracle) checkInvariant(i int, r *model.Request, where report.Violation, missed func() *model.Operation, broken func() string) {
	p := o.invariants[i]
	if o.spec.Invariants[i].AddedLater && !Promised(o.history.Truth.Host(r.Host), r.Life) {
		p.Skip(SkipNotPromised)
		return
	}
	p.Check()
	if why := broken(); why != "" {
		p.Fail(o.withCause(where, i, r, missed), "host %d %s (request %d, %s)", r.Host, why, r.ID, r.Kind)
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
