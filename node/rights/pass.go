package rights

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A pass is a grant with terms, or a delegation: "she speaks for me" (Lampson, Abadi, Burrows and Wobber, TOCS 1992). It makes its holder
// a guest or a member, never more, so that no verdict on a grant or a revoke depends on one. A delegation is good for what its issuer may
// do and its own terms allow, which is attenuation. An identity that delegates to others is a group; one that is kept in a drawer and
// delegates to a key for daily use can rotate that key, and recover from its loss or theft.
//
// A pass ends as a role does by a revoke: for all that the end does not follow. So an operation counts as written in time only if most
// timekeepers had it before they attested the hour, whatever its author's clock says (I21).

// claim is a role that somebody wants to have by her passes.
type claim struct {
	role    Role
	past    bitset // the rules that may give it
	all     bitset // and those that may take it
	verdict *verdict

	deed    func() *op.Deed          // that policies must permit; nil is any
	later   func(r *rule) bool       // follows the deed, and does not touch it; nil where none does
	doomed  func(*rule, uint32) bool // a pass of a holder ends by what is not learned yet; nil where none does
	visited bitset
	read    *op.Deed // what deed gave
}

// claimIn is a claim by a set of rules, if it is all there is.
func (s *space) claimIn(set uint32, role Role) *claim {
	return &claim{role: role, past: s.sets.all[set], all: s.sets.all[set], verdict: s.within(set)}
}

// holds tells whether x has a pass for a claim. It searches the graph of delegations depth first.
func (s *space) holds(x uint32, c *claim) bool {
	if int(x) >= len(s.people) || len(s.people[x].passes) == 0 || c.visited.has(x) {
		return false
	}
	c.visited.set(x)
	return slices.ContainsFunc(s.people[x].passes, func(k uint32) bool {
		p := &s.rules[k]
		if !c.past.has(k) || p.roles[0] < c.role || c.verdict.stands(k) != yes || s.survives(x, c.past, s.sets.all[p.past], c.verdict) != yes ||
			s.lapsed(&p.terms, c) || c.doomed != nil && c.doomed(p, x) || !c.permits(p) {
			return false
		}
		if p.deed == grants {
			return true
		}
		if s.recalled(k, x, c) || s.removed(p.author, c) {
			return false
		}
		own, _ := s.role(p.author, c.past, c.verdict)
		return own >= c.role || s.holds(p.author, c)
	})
}

// permits also keeps delegates from computing: a quorum counts identities, and anybody can delegate to as many as she likes.
func (c *claim) permits(p *rule) bool {
	if c.deed == nil {
		return true
	}
	if c.read == nil {
		c.read = c.deed()
	}
	d := c.read
	return (p.deed == grants || !strings.HasPrefix(d.Kind, "compute.")) && (p.terms.Policy == nil || p.terms.Policy.Permits(d))
}

// touches tells whether a rule counts against a claim.
func (s *space) touches(k uint32, c *claim) bool {
	return c.all.has(k) && (c.past.has(k) || c.later == nil || !c.later(&s.rules[k]))
}

// removed tells whether a revoke binds x of which the claim knows nothing.
func (s *space) removed(x uint32, c *claim) bool {
	return slices.ContainsFunc(s.people[x].revokes, func(r uint32) bool {
		return !c.past.has(r) && c.verdict.binds(removal{r, x}) == yes && s.touches(r, c)
	})
}

// recalled tells whether the issuer of a delegation to x has taken it back. Of two that know nothing of each other, the recall wins.
func (s *space) recalled(pass, x uint32, c *claim) bool {
	return slices.ContainsFunc(s.people[x].recalls, func(r uint32) bool { return s.recalls(r, pass) && s.touches(r, c) })
}

// recalls tells whether a recall is aimed at a pass of somebody whom both name.
func (s *space) recalls(recall, pass uint32) bool {
	p := &s.rules[pass]
	return p.deed == delegates && p.author == s.rules[recall].author && !s.sets.all[p.past].has(recall)
}

// stripped are those whom a recall names, and who have a pass that it is aimed at. Anybody can sign one, also who was removed.
func (s *space) stripped(recall uint32) []uint32 {
	return slices.DeleteFunc(slices.Clone(s.rules[recall].named), func(x uint32) bool {
		return !slices.ContainsFunc(s.people[x].passes, func(k uint32) bool { return s.effect.verdict.stands(k) == yes && s.recalls(recall, k) })
	})
}

// lapsed tells whether an owner has begun the epoch of some terms, or the median of the timekeepers' clocks has reached their time. Of
// 2f+1 timekeepers f can neither hasten that nor hold it up.
func (s *space) lapsed(t *op.Terms, c *claim) bool { return s.witnesses(t, c) != nil }

// witnesses are the first ticks by which terms have lapsed; nil if they have not.
func (s *space) witnesses(t *op.Terms, c *claim) (ticks []uint32) {
	for _, k := range s.ticks {
		switch r := &s.rules[k]; {
		case !r.reaches(t) || !s.touches(k, c):
		case r.deed == begins:
			return []uint32{k}
		case !slices.ContainsFunc(ticks, func(j uint32) bool { return s.rules[j].author == r.author }):
			if ticks = append(ticks, k); len(ticks) > len(s.charter.Timekeepers)/2 {
				return ticks
			}
		}
	}
	return nil
}

// reaches tells whether a tick is at the end of some terms, or beyond it.
func (o *statement) reaches(t *op.Terms) bool {
	end := t.Until
	if o.deed == begins {
		end = t.Epoch
	}
	return end != 0 && uint64(o.tick) >= end
}

// roleBy is the greatest role that x can claim, by grants or by passes.
func (s *space) roleBy(x uint32, c claim) Role {
	own, _ := s.role(x, c.past, c.verdict)
	for c.role = Member; c.role > own; c.role-- {
		if c.visited = nil; s.holds(x, &c) {
			return c.role
		}
	}
	return own
}

// delegates are some people, and all to whom they have delegated, at first hand or not.
func (s *space) delegates(people []uint32) []uint32 {
	var all []uint32
	var met bitset
	for todo := slices.Clone(people); len(todo) > 0; todo = todo[1:] {
		if x := todo[0]; !met.has(x) {
			met.set(x)
			all, todo = append(all, x), append(todo, s.people[x].delegates...)
		}
	}
	return all
}

// expiring are the holders of the passes that a tick may end.
func (s *space) expiring(tick *rule) (people []uint32) {
	for _, k := range s.timed {
		if p := &s.rules[k]; tick.reaches(&p.terms) {
			people = append(people, p.named...)
		}
	}
	return people
}
