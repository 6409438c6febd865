package model

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Kinds of the operations that delegate rights or end scoped grants.
const (
	DelegateKind = "rights.delegate"
	RecallKind   = "rights.recall"
	TimeKind     = "rights.time"
	EpochKind    = "rights.epoch"
)

// isScoped reports whether a rights operation is a scoped grant: a delegation, or a grant with terms.
func (r *RightsOp) isScoped() bool { return r.Kind == DelegateKind || r.Terms.Narrow() }

// EndsGrants reports whether a rights operation ends scoped grants. It then takes effect whatever happens to its
// author.
func (r *RightsOp) EndsGrants() bool {
	return r.Kind == RecallKind || r.Kind == TimeKind || r.Kind == EpochKind
}

// GrantUse is what a scoped grant is needed for. The zero value is anything that some policy may permit.
type GrantUse struct {
	write    *Operation // or nil; policies must permit it, and rights operations after it do not affect it
	Computes bool       // a compute operation, which no delegate may write
	Wary     bool       // assume that no policy permits it
}

func useOf(o *Operation) GrantUse {
	return GrantUse{write: o, Computes: o.Sealed == nil && strings.HasPrefix(o.Kind, "compute.")} // admission cannot see into a box
}

// appliesTo reports whether a rights operation is in the set and can count against a use.
func (v *AuthzResult) appliesTo(r *RightsOp, u GrantUse) bool {
	return v.RightsOps.Has(r.Number) && (u.write == nil || u.write.Index < 0 || !r.past.Has(u.write.Index))
}

// scopedRoles returns the roles that the scoped grants in a causal past give for a use. It propagates them along
// delegations to a fixpoint.
func (v *AuthzResult) scopedRoles(past container.Bitset, u GrantUse) map[decode.Key]int {
	roles, granted := map[decode.Key]int{}, v.Granted(past)
	for changed := true; changed; {
		changed = false
		for _, p := range v.space.ScopedGrants {
			if !past.Has(p.Number) || v.Expired(&p.Terms, u) || u.Wary && len(p.Terms.Policy) > 0 ||
				u.write != nil && !p.Terms.permits(u.write) {
				continue
			}
			issuer, delegated := p.Op.Author, p.Kind == DelegateKind
			role := p.Roles[p.Named[0]]
			if delegated {
				role = min(role, max(granted(issuer), roles[issuer]))
			}
			revokesIssuer := func(r *RightsOp) bool { return !past.Has(r.Number) && v.appliesTo(r, u) && v.binds(r, issuer) }
			if delegated && (u.Computes || u.write != nil && slices.ContainsFunc(v.space.Revokes[issuer], revokesIssuer)) {
				continue
			}
			for _, who := range p.Named {
				if role > roles[who] && v.grantHolds(p, who, past) && !(delegated && v.recalled(p, who, u)) {
					roles[who], changed = role, true
				}
			}
		}
	}
	return roles
}

// RoleBy returns the role that one grant or delegation gives an identity over the whole set, or 0. role gives the roles
// over that set.
func (v *AuthzResult) RoleBy(p *RightsOp, who decode.Key, role func(decode.Key) int) int {
	switch {
	case p.Roles[who] == 0 || !v.grantHolds(p, who, v.RightsOps) || v.Expired(&p.Terms, GrantUse{}):
		return 0
	case p.Kind != DelegateKind:
		return p.Roles[who]
	case v.recalled(p, who, GrantUse{}):
		return 0
	}
	return min(p.Roles[who], role(p.Op.Author))
}

// recalled reports whether the issuer of a delegation recalled it from an identity. A recall does not affect a
// delegation that follows it.
func (v *AuthzResult) recalled(p *RightsOp, who decode.Key, u GrantUse) bool {
	return slices.ContainsFunc(v.space.endings, func(r *RightsOp) bool {
		return r.Kind == RecallKind && r.Op.Author == p.Op.Author && slices.Contains(r.Named, who) &&
			!p.Op.RightsPast.Has(r.Number) && v.appliesTo(r, u)
	})
}

// Expired reports whether terms have ended for a use, by the newest epoch or by the median of the timekeepers' latest
// attestations (I21).
func (v *AuthzResult) Expired(t *GrantTerms, u GrantUse) bool {
	if t.Until == 0 && t.Epoch == 0 {
		return false
	}
	keepers, epoch := v.space.RightsOps[0].Timekeepers, uint64(0)
	clocks := make([]uint64, max(len(keepers), 1))
	for _, r := range v.space.endings {
		switch {
		case !v.appliesTo(r, u):
		case r.Kind == EpochKind:
			epoch = max(epoch, r.Tick)
		case r.Kind == TimeKind:
			i := slices.Index(keepers, r.Op.Author)
			clocks[i] = max(clocks[i], r.Tick)
		}
	}
	slices.Sort(clocks)
	return t.Epoch > 0 && epoch >= t.Epoch || t.Until > 0 && clocks[(len(clocks)-1)/2] >= t.Until
}

// Moot reports whether the terms of a rights operation can never end, or have already ended.
func (v *AuthzResult) Moot(r *RightsOp) bool {
	return r != nil && (r.Terms.Until > 0 && len(v.space.RightsOps[0].Timekeepers) == 0 || v.Expired(&r.Terms, GrantUse{}))
}
