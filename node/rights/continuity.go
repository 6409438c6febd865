package rights

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// From op.CharterV2 on, a write keeps its effect if its author was allowed to make it throughout. Two rules provide that.
//
// A revoke or a recall may leave a remainder: a role up to Member, on terms. Such a demotion, or narrowing, grants
// nothing. It caps each grant that does not follow it, and so voids only the concurrent writes that the remainder does
// not permit. Of concurrent demotions the strictest counts, and a concurrent revoke still wins.
//
// A grant outside a write's causal past counts for the write if the author still had the right according to the endings
// in that grant's past. Its signer then knew of no gap. A grant that follows the end of the right is no renewal: nobody
// can tell a write from before the end from one that was back-dated during the gap.

// withdraws reports whether a revoke or a recall of x counts against a claim, and leaves less than is claimed.
func (s *space) withdraws(k, x uint32, c *claim) bool {
	if !s.countsAgainst(k, c) {
		return false
	}
	r := &s.rightsOps[k]
	if r.keeps < c.role || !c.permits(r) {
		c.defeatedBy(r.reason(), k)
		return true
	}
	return !s.current(r, x, c)
}

// concurrentDemotion returns the strictest effective demotion of an evaluated operation's author that is concurrent
// with it, or nil.
func (b *index) concurrentDemotion(i uint32) (strictest *rightsOp) {
	o := b.opInfo(i)
	p := &b.identities[o.author]
	if !p.demoted {
		return nil
	}
	c := b.claimFor(i, &o, b.log.Before)
	for _, k := range p.revokes {
		r := &b.rightsOps[k]
		if r.keeps == None || c.past.has(k) || c.resolution.effective(removal{k, o.author}) != yes || !b.countsAgainst(k, &c) {
			continue
		}
		if strictest == nil || cmp.Or(cmp.Compare(r.keeps, strictest.keeps), r.compare(strictest)) < 0 {
			strictest = r
		}
	}
	return strictest
}

// compare orders rights operations by clock and id.
func (r *rightsOp) compare(other *rightsOp) int {
	return cmp.Or(cmp.Compare(r.clock, other.clock), r.id.Compare(other.id))
}

// remainder returns what all evaluated revokes and recalls leave of a role that rights operation k granted to x. The
// terms have the earliest ends and the newest policy, although every policy applies.
func (s *space) remainder(x, k uint32, role Role) (Role, op.Terms) {
	now := s.claimNow()
	grant := &s.rightsOps[k]
	terms := grant.terms
	var newest *rightsOp // of those with a policy
	limit := func(r *rightsOp) {
		role = min(role, r.keeps)
		terms.Until = earlierEnd(terms.Until, r.terms.Until)
		terms.Epoch = earlierEnd(terms.Epoch, r.terms.Epoch)
		if r.terms.Policy != nil && (newest == nil || r.compare(newest) > 0) {
			newest = r
			terms.Policy = r.terms.Policy
		}
	}
	for _, r := range s.identities[x].revokes {
		if now.all.has(r) && !s.sets.all[grant.past].has(r) && now.resolution.effective(removal{r, x}) == yes {
			limit(&s.rightsOps[r])
		}
	}
	for _, r := range s.identities[x].recalls {
		if now.all.has(r) && s.recallTargets(r, k) {
			limit(&s.rightsOps[r])
		}
	}
	return role, terms
}

// earlierEnd returns the earlier of two times or epochs, of which 0 means never.
func earlierEnd(a, b uint64) uint64 {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}

// renewable reports whether a grant outside the causal past of a write by x can matter for it.
func (s *space) renewable(x uint32) bool {
	return !s.stillV1() && s.identities[x].scoped()
}

// renewed reports whether renewals satisfy a claim that the grants in its past do not. It adds them to that past. The
// result is a least fixed point, and so does not depend on the order of arrival.
func (s *space) renewed(x uint32, c *claim) bool {
	if !s.renewable(x) {
		return false
	}
	candidates := s.renewalsFor(x, c)
	c.past = slices.Clone(c.past)
	for {
		var late []uint32 // the candidates that follow a gap, as far as is known
		for _, k := range candidates {
			known := s.sets.all[s.rightsOps[k].past]
			if !slices.ContainsFunc(late, known.has) && s.heldGiven(x, known, c) {
				c.past.set(k)
			} else {
				late = append(late, k)
			}
		}
		if len(late) == len(candidates) {
			return false
		}
		c.visited = nil
		if s.holds(x, c) {
			return true
		}
		candidates = late
	}
}

// heldGiven reports whether x would satisfy a claim if the only endings were those in a set.
func (s *space) heldGiven(x uint32, endings bitset, c *claim) bool {
	then := *c
	then.all = endings
	then.visited = nil
	then.blame = nil
	held := s.holds(x, &then)
	c.cachedDeed = then.cachedDeed
	return held
}

// renewalsFor returns, parents first, the valid grants and delegations outside a claim's past that name x or one of its
// direct or indirect issuers.
func (s *space) renewalsFor(x uint32, c *claim) (grants []uint32) {
	var seen, found bitset
	consider := func(k uint32) bool {
		usable := c.all.has(k) && c.resolution.valid(k) == yes && s.rightsOps[k].roles[0] >= c.role
		if usable && !c.past.has(k) {
			found.set(k)
		}
		return usable
	}
	for todo := []uint32{x}; len(todo) > 0; todo = todo[1:] {
		if seen.has(todo[0]) {
			continue
		}
		seen.set(todo[0])
		holder := &s.identities[todo[0]]
		for _, g := range holder.grants {
			consider(g.op)
		}
		for _, k := range holder.scopedGrants {
			usable := consider(k)
			if usable && s.rightsOps[k].kind == kindDelegate {
				todo = append(todo, s.rightsOps[k].author)
			}
		}
	}
	found.each(func(k uint32) { grants = append(grants, k) })
	return grants
}

// reviewRenewed reviews the void writes that a new grant or delegation may restore.
func (s *space) reviewRenewed(k uint32, before precedes) {
	f := &s.effect
	if s.stillV1() || len(f.voided) == 0 || f.resolution.valid(k) != yes {
		return
	}
	for _, x := range s.withDelegates(s.rightsOps[k].targets) {
		if !s.renewable(x) {
			continue
		}
		writes := s.writesOf(x, func(uint32) bool { return false })
		s.review(x, slices.DeleteFunc(writes, func(i uint32) bool { return !f.voided.has(i) }), before)
	}
}
