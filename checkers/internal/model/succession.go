package model

import (
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

// Under charter version 3, appointments of owners and departures are replayed by clock and id before anything else is
// decided. An appointment stands if its author is an owner then, and a departure if somebody else is.

// Appoints reports whether a rights operation grants the role of owner.
func (r *RightsOp) Appoints() bool {
	return r.Kind == "rights.grant" && r.Roles[r.Named[0]] == RoleOwner
}

// IsSuccession reports whether a rights operation is an appointment or a departure.
func (r *RightsOp) IsSuccession() bool { return r.Departs || r.Appoints() }

// decodeDeparture marks a revocation that names only its author and leaves nothing, or the role of admin. The role and
// the terms are its arguments, and may be nil.
func (b *History) decodeDeparture(r *RightsOp, role, terms cbor.RawMessage) {
	o := r.Op
	if !r.Revoke || o.Space == nil || o.BeforeUpgrade() || r.Remainder.Role != 0 || !slices.Equal(r.Named, []decode.Key{o.Author}) {
		return
	}
	r.Departs = true
	asMember := b.decodeRemainder(cbor.RawMessage{RoleMember}, terms)
	if role != nil && role[0] == RoleAdmin && asMember.Role != 0 && !asMember.Terms.Narrow() {
		r.Remainder.Role = RoleAdmin
	}
}

// successionError is DenialReason for an appointment or a departure.
func (s *Space) successionError(author decode.Key, r *RightsOp, role func(decode.Key) int) string {
	own := role(author)
	isOtherOwner := func(who decode.Key) bool { return who != author && role(who) == RoleOwner }
	switch {
	case own == 0, own < RoleOwner && (r.Appoints() || r.Remainder.Role > 0):
		return fmt.Sprintf("its author is %s in its causal past", RoleName(own))
	case r.Departs && own == RoleOwner && !slices.ContainsFunc(s.everOwners(), isOtherOwner):
		return "its author is the last owner"
	}
	return ""
}

// AppointmentError returns why some rights operations do not let the users of an appointment become owners, or "". v must be
// the result for just those.
func (v *AuthzResult) AppointmentError(r *RightsOp) string {
	for _, who := range r.Named {
		role := v.Granted(v.RightsOps)(who)
		if role == 0 || role == RoleOwner {
			return fmt.Sprintf("it appoints %s, who is %s without terms", decode.ShortID(who), RoleName(role))
		}
	}
	return ""
}

// everOwners returns those whom the genesis or any appointment names as owners. One may occur several times.
func (s *Space) everOwners() (all []decode.Key) {
	for _, r := range append([]*RightsOp{s.RightsOps[0]}, s.successions...) {
		for _, who := range r.Named {
			if r.Roles[who] == RoleOwner {
				all = append(all, who)
			}
		}
	}
	return all
}

// alwaysOwner reports whether an identity is an owner at every replica, at all times.
func (s *Space) alwaysOwner(who decode.Key) bool {
	return s.RightsOps[0].Roles[who] == RoleOwner && len(s.revokes[who]) == 0
}

// Owners returns the owners over the whole set, ascending.
func (v *AuthzResult) Owners() []decode.Key {
	owners := map[decode.Key]bool{}
	for _, who := range v.space.everOwners() {
		if v.Granted(v.RightsOps)(who) == RoleOwner {
			owners[who] = true
		}
	}
	return decode.SortedKeys(owners)
}

// replaySuccession decides the set's appointments and departures that are not fixed. The other revocations that are not
// fixed then lose against the resulting owners.
func (v *AuthzResult) replaySuccession() {
	s := v.space
	if len(s.successions) == 0 {
		return
	}
	isOpen := func(r *RightsOp) bool { return v.RightsOps.Has(r.Number) && !v.isFixed(r) }
	open := slices.DeleteFunc(slices.Clone(s.successions), func(r *RightsOp) bool { return !isOpen(r) })
	slices.SortFunc(open, func(a, b *RightsOp) int { return compareClocks(a.Op, b.Op) })
	candidates := s.everOwners()
	v.replayed = map[*RightsOp]bool{}
	for _, r := range open {
		v.replayed[r] = slices.ContainsFunc(candidates, func(who decode.Key) bool {
			return (who == r.Op.Author) == r.Appoints() && v.titles(who) != nil
		})
	}
	for _, who := range candidates {
		for _, title := range v.titles(who) {
			for _, r := range s.revokes[who] {
				if isOpen(r) && !r.Departs && !title.Op.RightsPast.Has(r.Number) {
					v.resolutions[removal{r, who}] = false
				}
			}
		}
	}
}

// titles returns the genesis or the appointments that make an identity an owner, by what is fixed or has been replayed.
func (v *AuthzResult) titles(who decode.Key) (all []*RightsOp) {
	for _, g := range v.space.grants[who] {
		stands := g.Genesis || v.replayed[g] || v.isFixed(g) && v.fixed.standing.Has(g.Number)
		ends := func(r *RightsOp) bool {
			return !g.Op.RightsPast.Has(r.Number) && (v.replayed[r] || v.isFixed(r) && v.binds(r, who))
		}
		if g.Roles[who] == RoleOwner && stands && !slices.ContainsFunc(v.space.revokes[who], ends) {
			all = append(all, g)
		}
	}
	return all
}

// LosesToSuccession reports whether an invalidated rights operation is an appointment, a departure or an epoch, or a revocation of
// somebody who has been an owner.
func (s *Space) LosesToSuccession(r *RightsOp) bool {
	owners := s.everOwners()
	return r.IsSuccession() || r.Kind == EpochKind || r.Revoke && slices.ContainsFunc(r.Named, func(who decode.Key) bool { return slices.Contains(owners, who) })
}

// RightsDenial is DenialReason with all that a causal past decides. v must be the result for just that past.
func (v *AuthzResult) RightsDenial(o *Operation, r *RightsOp, use GrantUse) string {
	why := v.space.DenialReason(o, r, v.RoleFor(v.RightsOps, use))
	switch {
	case why != "" || r == nil:
		return why
	case r.Kind == AcceptKind:
		return v.AcceptanceError(o.Author, r.LinksTo)
	case r.Appoints():
		return v.AppointmentError(r)
	}
	return ""
}

// ChangeIn is RightsChange with what the request means in its space: under charter version 3 it may be a departure, or
// the acceptance of a link.
func (r *Request) ChangeIn(s *Space) *RightsOp {
	if r.Kind == "accept_link" {
		return &RightsOp{Kind: AcceptKind, LinksTo: r.LinksTo()}
	}
	c := r.RightsChange()
	lowersOnlySelf := c != nil && c.Kind == "rights.revoke" && !slices.ContainsFunc(c.Named, func(who decode.Key) bool { return who != r.Identity })
	if lowersOnlySelf && feature.Succession.InCharter(s.CharterVersion()) {
		c.Departs = c.Remainder.Role == 0 || c.Remainder.Role == RoleAdmin
	}
	return c
}
