package authz

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// Each function here returns the known defect of a release that explains a violation, or nil.

// domainRuleDefect explains a forbidden operation that took effect on a replica. It does not cover what honest hosts write
// through an application: if today's rules forbid that, they are incompatible.
func (p *Policy) domainRuleDefect(k model.Replica, o *model.Operation) *truth.KnownGap {
	generic := o.Kind == "graph.edit" || o.Kind == "text.edit" || o.Kind == "structure.edit"
	if o.Honest && !generic && !p.History.HasByzantine && k.Space.AlwaysForbidden(o) {
		return nil
	}
	return truth.GapOf(k.Release, truth.NoDomainRules)
}

// subtreeDefect explains a write beyond a policy, if it begins with a creation.
func (p *Policy) subtreeDefect(o *model.Operation) *truth.KnownGap {
	if o.Changes()[0].Code > model.CreateRelation {
		return nil
	}
	return truth.GapIn(p.History.Truth.Host(o.Host), o.Life, truth.WritesBeyondSubtree)
}

// revocationDefect explains a revocation that leaves out a linked device.
func (p *Policy) revocationDefect(r *model.Request) *truth.KnownGap {
	return truth.GapIn(p.History.Truth.Host(r.Host), r.Life, truth.DevicesReturn)
}

// departureDefect explains a departure that does not follow a durable write of its user.
func (p *Policy) departureDefect(r *model.Request) *truth.KnownGap {
	return truth.GapIn(p.History.Truth.Host(r.Host), r.Life, truth.LeavesUnsynced)
}

// denialDefect explains a denial that no rights justify.
func (c *requestChecker) denialDefect(r *model.Request) *truth.KnownGap {
	defect := cmp.Or(c.history.DefectWhileResigning(r), c.history.DefectAmongManyHeads(r))
	changesDelegations := r.Kind == "delegate" || r.Kind == "recall" || r.Kind == "narrow"
	if defect == nil && changesDelegations && c.history.IsResigningDuring(r) {
		return truth.GapIn(c.history.Truth.Host(r.Host), r.Life, truth.DeniesDelegations)
	}
	return defect
}
