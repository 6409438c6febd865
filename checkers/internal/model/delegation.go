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
// author, unless that is a former owner. An acceptance ends those of its author that its user did not issue.
func (r *RightsOp) EndsGrants() bool {
	return r.Kind == RecallKind || r.Kind == TimeKind || r.Kind == EpochKind || r.Kind == AcceptKind
}

// GrantUse is what a scoped grant is needed for. The zero value is anything that some policy may permit.
type GrantUse struct {
	write    *Operation // or nil; policies must permit it, and rights operations after it do not affect it
	Computes bool       // a compute operation, which no delegate may write
	Wary     bool       // assume that no policy permits it

	asOf *RightsOp // if not nil, only the endings in its causal past count

	key, user decode.Key // if they differ, a linked device makes the use

	inside *plaintext // if not nil, policies must permit this instead of the write
}

func useOf(o *Operation) GrantUse {
	return GrantUse{write: o, Computes: o.Computes()}.throughUser(o.Author, o.User)
}

// Computes reports whether the operation is of a compute kind, as far as admission sees: it cannot look into a box.
func (o *Operation) Computes() bool { return o.Sealed == nil && strings.HasPrefix(o.Kind, "compute.") }

// appliesTo reports whether a rights operation is in the set and can count against a use.
func (v *AuthzResult) appliesTo(r *RightsOp, u GrantUse) bool {
	if u.asOf != nil && !u.asOf.Op.RightsPast.Has(r.Number) {
		return false
	}
	return v.RightsOps.Has(r.Number) && (u.write == nil || u.write.Index < 0 || !r.past.Has(u.write.Index))
}

// scopedRoles returns the roles that the scoped grants in a causal past give for a use, and those that demotions leave.
// It propagates them along delegations to a fixpoint.
func (v *AuthzResult) scopedRoles(past container.Bitset, u GrantUse) map[decode.Key]int {
	if len(v.space.demoted)+len(v.space.ScopedGrants) == 0 {
		return nil
	}
	roles := map[decode.Key]int{}
	for _, who := range v.space.demoted {
		roles[who] = v.ownRole(who, past, u)
	}
	for changed := true; changed; {
		changed = false
		for _, p := range v.space.ScopedGrants {
			if !past.Has(p.Number) || p.Kind == DelegateKind && u.Computes {
				continue
			}
			mayRaise := slices.ContainsFunc(p.Named, func(who decode.Key) bool { return roles[who] < p.Roles[who] })
			if !mayRaise || !v.termsAllow(&p.Terms, u) {
				continue
			}
			most := RoleMember
			if p.Kind == DelegateKind {
				most = max(v.ownRole(p.Op.Author, past, u), roles[p.Op.Author])
			}
			for _, who := range p.Named {
				role := min(most, v.roleLeft(p, who, past, u))
				if role > roles[who] {
					roles[who] = role
					changed = true
				}
			}
		}
	}
	return roles
}

// ownRole returns the role for a use that is left of an identity's grants without terms in a causal past.
func (v *AuthzResult) ownRole(who decode.Key, past container.Bitset, u GrantUse) (role int) {
	for _, g := range v.space.grants[who] {
		role = max(role, v.roleLeft(g, who, past, u))
	}
	return role
}

// termsAllow reports whether terms have not ended for a use, and their policy permits it.
func (v *AuthzResult) termsAllow(t *GrantTerms, u GrantUse) bool {
	if u.inside != nil {
		return !v.Expired(t, u) && t.permitsPlaintext(u.inside)
	}
	return !v.Expired(t, u) && !(u.Wary && len(t.Policy) > 0) && (u.write == nil || t.Permits(u.write))
}

// roleLeft returns what its withdrawals leave, for a use, of the role that a grant or a delegation in a causal past gives
// an identity. It ignores the terms of the grant itself, and the rights of a delegation's issuer.
func (v *AuthzResult) roleLeft(p *RightsOp, who decode.Key, past container.Bitset, u GrantUse) int {
	if !past.Has(p.Number) || !v.standing.Has(p.Number) || u.ignores(p, who) {
		return 0
	}
	role := p.Roles[who]
	for _, r := range v.withdrawals(p, who, past, u) {
		if !v.termsAllow(&r.Remainder.Terms, u) {
			return 0
		}
		role = min(role, r.Remainder.Role)
	}
	return role
}

// withdrawals returns the binding revocations of an identity, and the recalls by a delegation's issuer, that count
// against a use of a grant. None affects a grant that follows it. Without a write, only the revocations in a causal past
// count.
func (v *AuthzResult) withdrawals(p *RightsOp, who decode.Key, past container.Bitset, u GrantUse) (all []*RightsOp) {
	counts := func(r *RightsOp) bool { return !p.Op.RightsPast.Has(r.Number) && v.appliesTo(r, u) }
	for _, r := range v.space.revokesSince(p.Op, who) {
		if (u.write != nil || past.Has(r.Number)) && counts(r) && v.binds(r, who) {
			all = append(all, r)
		}
	}
	if p.Kind != DelegateKind {
		return all
	}
	for _, r := range v.space.endings {
		if r.Kind == RecallKind && r.Op.Author == p.Op.Author && slices.Contains(r.Named, who) && counts(r) {
			all = append(all, r)
		}
	}
	return all
}

// RoleBy returns the role that one grant or delegation gives an identity over the whole set, or 0. role gives the roles
// over that set.
func (v *AuthzResult) RoleBy(p *RightsOp, who decode.Key, role func(decode.Key) int) int {
	if p.Roles[who] == 0 || v.Expired(&p.Terms, GrantUse{}) {
		return 0
	}
	left := v.roleLeft(p, who, v.RightsOps, GrantUse{}.throughUser(who, v.UserOf(who)))
	if p.Kind == DelegateKind {
		return min(left, role(p.Op.Author))
	}
	return left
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
		case !v.appliesTo(r, u) || v.lapsed.Has(r.Number):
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
	moot := func(t *GrantTerms) bool {
		return t.Until > 0 && len(v.space.RightsOps[0].Timekeepers) == 0 || v.Expired(t, GrantUse{})
	}
	return r != nil && (moot(&r.Terms) || moot(&r.Remainder.Terms))
}

// WithIssuers returns an identity, and then all that have ever delegated to it, directly or not.
func (s *Space) WithIssuers(who decode.Key) []decode.Key {
	all := []decode.Key{who}
	for i := 0; i < len(all); i++ {
		for _, g := range s.ScopedGrants {
			if g.Kind == DelegateKind && g.Roles[all[i]] > 0 && !slices.Contains(all, g.Op.Author) {
				all = append(all, g.Op.Author)
			}
		}
	}
	return all
}
