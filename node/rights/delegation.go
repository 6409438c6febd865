package rights

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A scoped grant is a grant with terms, or a delegation (the "speaks for" relation of Lampson, Abadi, Burrows and
// Wobber, TOCS 1992). It makes its holder at most a member, so the validity of a grant or revoke never depends on one.
// A delegation is attenuated: it allows only what both its issuer may do and its own terms permit. An identity that
// delegates to others acts as a group. An offline identity that delegates to a key for daily use can rotate that key
// and recover from its loss or theft.
//
// A scoped grant ends as a revoked role does: for every operation that is not in the causal past of the ending. An
// operation therefore counts as written in time only if a majority of timekeepers had it before they attested the
// expiry time, whatever its author's clock says (I21).

// claim is a query: does an identity hold this role, on whatever terms?
type claim struct {
	role       Role
	past       bitset // rights operations that may give the role
	all        bitset // rights operations that may take it away
	resolution *resolution
	link       link // if the claimant is a linked device

	deed         func() *op.Deed              // the write that policies must permit; nil skips policies
	followsWrite func(r *rightsOp) bool       // whether r follows the write and so cannot affect it; may be nil
	endsPending  func(*rightsOp, uint32) bool // whether a pending operation ends a holder's grant; may be nil
	pendingRoles map[uint32]Role              // those that pending operations give; may be nil
	blame        func(Reason, uint32)         // is told of the rights operations that defeat a grant; may be nil
	visited      bitset
	cachedDeed   *op.Deed // the result of deed
}

// claimIn returns a claim based only on the given set of rights operations.
func (s *space) claimIn(set uint32, role Role) *claim {
	return &claim{role: role, past: s.sets.all[set], all: s.sets.all[set], resolution: s.resolutionOf(set)}
}

// holds reports whether any grant or delegation to x satisfies the claim.
func (s *space) holds(x uint32, c *claim) bool {
	if role, isPending := c.pendingRoles[x]; isPending && role >= c.role {
		return true
	}
	return s.hasPlainGrant(x, c) || s.hasScopedGrant(x, c)
}

// hasPlainGrant reports whether the genesis or a grant without terms gives x what is claimed.
func (s *space) hasPlainGrant(x uint32, c *claim) bool {
	if c.link.binds(x) {
		return false
	}
	p := &s.identities[x]
	if p.founder >= c.role && s.outlasts(x, 0, c) {
		return true
	}
	return slices.ContainsFunc(p.grants, func(g roleGrant) bool {
		return c.past.has(g.op) && g.role >= c.role && c.valid(g.op) && s.outlasts(x, g.op, c)
	})
}

// hasScopedGrant reports whether x has a scoped grant that satisfies the claim, or the remainder of a grant after a
// demotion. It searches the delegation graph depth first.
func (s *space) hasScopedGrant(x uint32, c *claim) bool {
	if int(x) >= len(s.identities) || !s.identities[x].scoped() || c.visited.has(x) {
		return false
	}
	c.visited.set(x)
	if s.identities[x].demoted && s.hasPlainGrant(x, c) {
		return true
	}
	return slices.ContainsFunc(s.identities[x].scopedGrants, func(k uint32) bool {
		p := &s.rightsOps[k]
		if c.link.excludes(x, p) {
			return false
		}
		if !c.past.has(k) || p.roles[0] < c.role || !c.permits(p) || !c.valid(k) || !s.outlasts(x, k, c) || !s.current(p, x, c) {
			return false
		}
		return p.kind == kindGrant || !s.recalled(k, x, c) && s.holds(p.author, c)
	})
}

// valid reports whether a grant or a delegation is valid.
func (c *claim) valid(grant uint32) bool {
	valid := c.resolution.valid(grant) == yes
	if !valid {
		c.defeatedBy(GrantInvalidated, grant)
	}
	return valid
}

func (c *claim) defeatedBy(reason Reason, rightsOps ...uint32) {
	if c.blame == nil {
		return
	}
	for _, k := range rightsOps {
		c.blame(reason, k)
	}
}

// current reports whether the terms of a rights operation still apply to holder x.
func (s *space) current(p *rightsOp, x uint32, c *claim) bool {
	ticks := s.expiryTicks(&p.terms, c)
	c.defeatedBy(Expired, ticks...)
	return ticks == nil && (c.endsPending == nil || !c.endsPending(p, x))
}

// permits reports whether the terms of p allow the claim's write. Delegations never allow compute operations: a quorum
// counts identities, and anyone can delegate to any number of them.
func (c *claim) permits(p *rightsOp) bool {
	if c.deed == nil {
		return true
	}
	if c.cachedDeed == nil {
		c.cachedDeed = c.deed()
	}
	d := c.cachedDeed
	return (p.kind != kindDelegate || !strings.HasPrefix(d.Kind, "compute.")) && (p.terms.Policy == nil || p.terms.Policy.Permits(d))
}

// countsAgainst reports whether rights operation k can end the right that is claimed.
func (s *space) countsAgainst(k uint32, c *claim) bool {
	return c.all.has(k) && (c.past.has(k) || c.followsWrite == nil || !c.followsWrite(&s.rightsOps[k]))
}

// outlasts reports whether a grant to x still satisfies the claim after the effective revokes of x that it does not follow.
func (s *space) outlasts(x, grant uint32, c *claim) bool {
	past := s.sets.all[s.rightsOps[grant].past]
	return !slices.ContainsFunc(s.identities[x].revokes, func(r uint32) bool {
		return !past.has(r) && c.resolution.effective(removal{r, x}) == yes && s.withdraws(r, x, c)
	})
}

// recalled reports whether the issuer of a delegation to x has recalled what is claimed. A recall wins over a concurrent
// delegation.
func (s *space) recalled(grant, x uint32, c *claim) bool {
	return slices.ContainsFunc(s.identities[x].recalls, func(r uint32) bool { return s.recallTargets(r, grant) && s.withdraws(r, x, c) })
}

// recallTargets reports whether a recall applies to a scoped grant, given that both name the same holder.
func (s *space) recallTargets(recall, grant uint32) bool {
	p := &s.rightsOps[grant]
	return p.kind == kindDelegate && p.author == s.rightsOps[recall].author && !s.sets.all[p.past].has(recall)
}

// recalledHolders returns the identities that a recall names and that hold a delegation to which it applies. Anyone can
// sign a recall, even a removed member.
func (s *space) recalledHolders(recall uint32) []uint32 {
	return slices.DeleteFunc(slices.Clone(s.rightsOps[recall].targets), func(x uint32) bool {
		return !slices.ContainsFunc(s.identities[x].scopedGrants, func(k uint32) bool { return s.effect.resolution.valid(k) == yes && s.recallTargets(recall, k) })
	})
}

// expired reports whether an owner has begun the epoch in the terms, or the median of the timekeepers' clocks has
// reached their expiry time. Of 2f+1 timekeepers, f can neither hasten nor delay expiry.
func (s *space) expired(t *op.Terms, c *claim) bool { return s.expiryTicks(t, c) != nil }

// expiryTicks returns the first ticks that prove that the terms have expired, or nil if they have not.
func (s *space) expiryTicks(t *op.Terms, c *claim) (ticks []uint32) {
	if t.Until == 0 && t.Epoch == 0 {
		return nil
	}
	for _, k := range s.ticks {
		switch r := &s.rightsOps[k]; {
		case !r.reaches(t) || !s.countsAgainst(k, c) || c.resolution.valid(k) == no:
		case r.kind == kindEpoch:
			return []uint32{k}
		case !slices.ContainsFunc(ticks, func(j uint32) bool { return s.rightsOps[j].author == r.author }):
			if ticks = append(ticks, k); len(ticks) > len(s.charter.Timekeepers)/2 {
				return ticks
			}
		}
	}
	return nil
}

// reaches reports whether this tick is at or after the end of the terms.
func (o *opSummary) reaches(t *op.Terms) bool {
	end := t.Until
	if o.kind == kindEpoch {
		end = t.Epoch
	}
	return end != 0 && uint64(o.tick) >= end
}

// roleBy returns the highest role that x can claim through plain or scoped grants.
func (s *space) roleBy(x uint32, c claim) Role {
	own, _ := s.role(x, c.past, c.resolution)
	c.link = s.linkIn(x, c.past, c.resolution)
	for c.role = Member; c.role > own; c.role-- {
		if c.visited = nil; s.hasScopedGrant(x, &c) {
			return c.role
		}
	}
	return own
}

// withDelegates returns the given identities and all their direct and indirect delegates.
func (s *space) withDelegates(identities []uint32) []uint32 {
	var all []uint32
	var seen bitset
	for todo := slices.Clone(identities); len(todo) > 0; todo = todo[1:] {
		if x := todo[0]; !seen.has(x) {
			seen.set(x)
			all, todo = append(all, x), append(todo, s.identities[x].delegates...)
		}
	}
	return all
}

// expiringHolders returns the identities whose rights a tick may end.
func (s *space) expiringHolders(tick *rightsOp) (identities []uint32) {
	for _, k := range s.timed {
		if p := &s.rightsOps[k]; tick.reaches(&p.terms) {
			identities = append(identities, p.targets...)
		}
	}
	return identities
}
