package authz

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// measureRevocations adds metrics on invalidated revocations and on revocation cycles in the union of the honest
// replicas, and returns their part of the verdict's sentence. It adds nothing if there are neither.
func (p *Policy) measureRevocations(union []container.Bitset) (summary string) {
	invalidated, spared := 0, 0
	var cycles, removed [model.PowerResolver + 1]int // by resolver
	for n, s := range p.History.Spaces {
		revoked := s.Revoked()
		if len(revoked) == 0 {
			continue
		}
		authz, resolver := s.AuthorizeSet(union[n]), s.RightsOps[0].Charter.Resolver
		strictest := authz.Strictest()
		for _, i := range union[n].Members() {
			if o := s.Ops[i]; o.Rights != nil && o.Rights.Revoke && authz.IsVoid(o) {
				invalidated++
			} else if strictest.IsVoid(o) && !authz.IsVoid(o) && !authz.KeptByRenewal(o) {
				spared++
			}
		}
		cycles[resolver] += len(authz.Cycles)
		for _, id := range revoked {
			if len(authz.Cycles) > 0 && authz.RoleIn(authz.RightsOps)(id) == 0 {
				removed[resolver]++
			}
		}
	}
	if invalidated > 0 {
		p.Metric("revokes void", float64(invalidated), "")
		p.Metric("operations that void revokes spared", float64(spared), "")
		summary = ", " + report.Counts(invalidated, "invalidated revocations", spared, "operations spared as a result")
	}
	for resolver, name := range [...]string{
		model.StrongRemovalResolver: "strong removal", model.SeniorityResolver: "seniority", model.PowerResolver: "power",
	} {
		if cycles[resolver] > 0 {
			p.Metric("cycles broken by "+name, float64(cycles[resolver]), "")
			p.Metric("people out under "+name, float64(removed[resolver]), "")
			summary += "; by " + name + ": " +
				report.Counts(cycles[resolver], "revocation cycles resolved", removed[resolver], "members removed")
		}
	}
	return summary
}
