package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// HasRole answers whether an identity has had at least a role up to a time: Yes if it has at every host since the genesis, and No
// if it never has at any. Otherwise that depends on what a host has applied; see Applied.HasRole. What an honest host signed counts from
// then on, even if it is never stored. A Byzantine operation counts from the start, once a sample has shown it.
func (s *Space) HasRole(who decode.Key, role int, by time.Duration) Answer {
	isFounder := len(s.RightsOps) > 0 && s.RightsOps[0].Roles[who] >= role
	switch {
	case isFounder && !s.MayBeRevoked(who, by):
		return Yes
	case s.HighestRole(who, by) < role:
		return No
	}
	return Unknown
}

// HasRole answers whether an identity had at least a role at one host and instant. It is Unknown if some operations are.
func (a Applied) HasRole(who decode.Key, role int) Answer { return a.hasRoleFor(GrantUse{}, who, role) }

// HasRightToCompute is HasRole for signing compute operations. A scoped grant counts unless it is delegated or has a policy.
func (a Applied) HasRightToCompute(who decode.Key) Answer {
	return a.hasRoleFor(GrantUse{Computes: true, Wary: true}, who, RoleMember)
}

func (a Applied) hasRoleFor(use GrantUse, who decode.Key, role int) Answer {
	set := a.OpSet()
	if set == nil {
		return Unknown
	}
	if v := set.Space.AuthorizeSet(set.Members); v.RoleFor(v.RightsOps, use)(who) < role {
		return No
	}
	return Yes
}

// MayWrite is Space.HasRole for the right to write, which a quota may also end.
func (s *Space) MayWrite(who decode.Key, by time.Duration) Answer {
	isMember := s.HasRole(who, RoleMember, by)
	if isMember == Yes && s.HasQuota(who) {
		return Unknown
	}
	return isMember
}

// HighestRole returns the highest role that an identity may have been granted or delegated by a time.
func (s *Space) HighestRole(who decode.Key, by time.Duration) (role int) {
	for _, g := range slices.Concat(s.grants[who], s.ScopedGrants) {
		if g.Op.mayExistBy(by) {
			role = max(role, g.Roles[who])
		}
	}
	for _, r := range s.signedChanges(who, by, "grant", "delegate") {
		role = max(role, r.Role)
	}
	return role
}

// MayBeRevoked reports whether somebody may have signed an identity's revocation or demotion by a time.
func (s *Space) MayBeRevoked(who decode.Key, by time.Duration) bool {
	exists := func(r *RightsOp) bool { return r.Op.mayExistBy(by) }
	return slices.ContainsFunc(s.revokes[who], exists) || s.signedChanges(who, by, "revoke", "demote") != nil
}

// MayLoseRights reports whether a host that has an identity's grant may ever deny it the right to write.
func (s *Space) MayLoseRights(who decode.Key) bool {
	return s.MayWrite(who, truth.Forever) != Yes && (s.MayBeRevoked(who, truth.Forever) || s.possiblyVoidAuthors()[who])
}

// Removes reports whether a revocation certainly leaves an identity that it names unable to write, at every host that has it.
func (s *Space) Removes(r *Operation, who decode.Key) bool {
	isUnseen := func(g *RightsOp) bool { return !r.RightsPast.Has(g.Number) }
	endsWriting := r.Rights != nil && r.Rights.Remainder.Role < RoleMember
	return endsWriting && !s.MayLoseRights(r.Author) && !s.HasScopedGrant(who) && !slices.ContainsFunc(s.grants[who], isUnseen)
}

// RevocationsUnseenBy returns the revocations and demotions of an identity that are not in an operation's causal past.
func (s *Space) RevocationsUnseenBy(o *Operation, who decode.Key) []*RightsOp {
	return slices.DeleteFunc(slices.Clone(s.revokes[who]), func(r *RightsOp) bool { return o.RightsPast.Has(r.Number) })
}

// RemovalsUnseenBy is RevocationsUnseenBy, with the recalls of the identity's delegations too.
func (s *Space) RemovalsUnseenBy(o *Operation, who decode.Key) []*RightsOp {
	removals := s.RevocationsUnseenBy(o, who)
	for _, r := range s.endings {
		if r.Kind == RecallKind && slices.Contains(r.Named, who) && !o.RightsPast.Has(r.Number) {
			removals = append(removals, r)
		}
	}
	return removals
}

// IsValidIn reports whether a set of operations, such as a causal past, has a rights operation and does not invalidate it.
func (r *RightsOp) IsValidIn(set container.Bitset) bool {
	return set.Has(r.Op.Index) && !r.Op.Space.AuthorizeSet(set).IsVoid(r.Op)
}

func (o *Operation) mayExistBy(at time.Duration) bool { return !o.Honest || o.At <= at }

// signedChanges returns the requests of some kinds that concern an identity, and were signed by a time. Their operations are not
// in the space yet, since an ancestor is unknown.
func (s *Space) signedChanges(who decode.Key, by time.Duration, kinds ...string) (all []*Request) {
	for _, o := range s.history.unresolved {
		r := s.history.RequestOf(o)
		if r == nil || r.Space != s.ID {
			continue
		}
		concerns := slices.Contains(r.Named, who) || r.Kind == "accept_link" && r.Identity == who
		if concerns && o.At <= by && slices.Contains(kinds, r.Kind) {
			all = append(all, r)
		}
	}
	return all
}
