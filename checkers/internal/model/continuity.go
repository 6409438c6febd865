package model

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Remainder is what a revocation or a recall leaves under a charter of version 2: at most a role, on terms. A Role of 0
// is nothing.
type Remainder struct {
	Role  int
	Terms GrantTerms
}

// decodeRemainder decodes a role and terms, each of which may be nil. Invalid ones leave nothing.
func (b *History) decodeRemainder(role, terms cbor.RawMessage) (r Remainder) {
	valid := validator{cbor: b.CBOR}
	if role == nil || role[0] < RoleGuest || role[0] > RoleMember {
		return Remainder{}
	}
	if terms != nil && (!valid.validTerms(terms) || b.CBOR.Unmarshal(terms, &r.Terms) != nil) {
		return Remainder{}
	}
	r.Role = int(role[0])
	return r
}

// allows reports whether some grants let the author of a use's write make it.
func (v *AuthzResult) allows(grants container.Bitset, u GrantUse) bool {
	author := u.write.Author
	return v.ownRole(author, grants, u) >= RoleMember || v.scopedRoles(grants, u)[author] >= RoleMember
}

// renewalAllows reports whether a write is allowed once the renewals count too. A grant is a renewal if, by the endings
// that its signer knew of, the write was still allowed by its own causal past and the other renewals.
func (v *AuthzResult) renewalAllows(o *Operation) bool { return v.renewalAllowsUse(useOf(o)) }

func (v *AuthzResult) renewalAllowsUse(use GrantUse) bool {
	if v.noRenewals || use.write.CharterVersion() == 1 || !v.allows(v.RightsOps, use) {
		return false
	}
	grants := use.write.RightsPast
	for grown := true; grown; {
		grown = false
		for _, n := range v.RightsOps.Members() {
			asOf := use
			asOf.asOf = v.space.RightsOps[n]
			if !grants.Has(n) && !asOf.asOf.Revoke && !asOf.asOf.EndsGrants() && v.allows(grants, asOf) {
				grants = grants.With(n)
				grown = true
			}
		}
	}
	return v.allows(grants, use)
}

// KeptByRenewal reports whether a write takes effect only thanks to a grant outside its causal past.
func (v *AuthzResult) KeptByRenewal(o *Operation) bool {
	v = v.deciding(o)
	return o.Rights == nil && v.space.HasScopedGrant(o.Author) && !v.IsVoid(o) && !v.allows(o.RightsPast, useOf(o))
}

// ConcurrentDemotions returns the binding demotions of an operation's author that are concurrent with it.
func (v *AuthzResult) ConcurrentDemotions(o *Operation) (all []*RightsOp) {
	v = v.deciding(o)
	for _, r := range v.space.revokesSince(o, o.Author) {
		if r.Remainder.Role > 0 && v.RightsOps.Has(r.Number) && r.concurrentWith(o) && v.binds(r, o.Author) {
			all = append(all, r)
		}
	}
	return all
}

// AuthorRole returns the role by which domain rules treat an operation: that of the grants without terms in its causal
// past, unless a concurrent demotion leaves less.
func (v *AuthzResult) AuthorRole(o *Operation) int {
	role := v.Granted(o.RightsPast)(o.Author)
	for _, r := range v.ConcurrentDemotions(o) {
		role = min(role, r.Remainder.Role)
	}
	return role
}

// Follows reports whether an operation is in the causal past of a rights operation.
func (r *RightsOp) Follows(o *Operation) bool { return r.Op != o && r.past.Has(o.Index) }

// TermsLeft returns the terms of a grant as views show them after demotions and narrowings: the earliest ends, and the
// policy of the newest that has one.
func (v *AuthzResult) TermsLeft(p *RightsOp, who decode.Key) GrantTerms {
	limits := v.withdrawals(p, who, v.RightsOps, GrantUse{})
	slices.SortFunc(limits, func(a, b *RightsOp) int {
		return cmp.Or(cmp.Compare(a.Op.Header.Clock, b.Op.Header.Clock), bytes.Compare(a.Op.ID[:], b.Op.ID[:]))
	})
	terms := p.Terms
	for _, r := range limits {
		left := r.Remainder.Terms
		terms.Until = min(cmp.Or(terms.Until, left.Until), cmp.Or(left.Until, terms.Until))
		terms.Epoch = min(cmp.Or(terms.Epoch, left.Epoch), cmp.Or(left.Epoch, terms.Epoch))
		if len(left.Policy) > 0 {
			terms.Policy = left.Policy
		}
	}
	return terms
}
