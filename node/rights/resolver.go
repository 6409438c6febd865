package rights

import (
	"cmp"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// clash is a removal that is concurrent with a rule of the one whom it removes.
type clash struct {
	removal
	victim uint32 // that rule
}

// resolve breaks a cycle by decreeing on some of its removals. The resolvers differ in nothing else.
//
//   - Strong removal (p2panda-auth): they all bind. Who removes each other is out, all of them.
//   - Seniority (localfirst/auth): none binds the one who has been admin longest; founders go by their keys.
//   - Power (Matrix, state resolution v2): the revoke of the one nearest to an owner binds, among equals the first by (clock, id).
//
// Everybody's standing is read from the past of her own operation, which no adversary chooses for her.
func (s *space) resolve(cycle []uint32, set bitset, v *verdict) {
	var clashes []clash
	for _, i := range cycle {
		whom := s.rules[i].author
		for _, r := range s.person(whom).revokes {
			if x := (removal{r, whom}); set.has(r) && s.concurrent(r, i) && v.binds(x) == maybe {
				clashes = append(clashes, clash{x, i})
			}
		}
	}
	decree := yes
	switch s.charter.Resolver {
	case op.Seniority:
		senior := slices.MinFunc(clashes, func(a, b clash) int {
			return cmp.Or(cmp.Compare(s.standing(a.victim).since, s.standing(b.victim).since), s.people[a.whom].key.Compare(s.people[b.whom].key))
		})
		clashes, decree = slices.DeleteFunc(clashes, func(c clash) bool { return c.whom != senior.whom }), no
	case op.Power:
		first := slices.MinFunc(clashes, func(a, b clash) int {
			x, y := &s.rules[a.rule], &s.rules[b.rule]
			return cmp.Or(cmp.Compare(s.standing(a.rule).depth, s.standing(b.rule).depth), cmp.Compare(x.clock, y.clock), x.id.Compare(y.id))
		})
		clashes = slices.DeleteFunc(clashes, func(c clash) bool { return c.rule != first.rule })
	}
	if v.decrees == nil {
		v.decrees = map[removal]truth{}
	}
	for _, c := range clashes {
		v.decrees[c.removal] = decree
	}
}

// standing is how the author of a rule came by her role.
type standing struct {
	since uint64 // the least clock of what makes her admin
	depth uint32 // 1 for an owner; one more than that of who made her admin, the least of these
}

// standing goes by the grants that hold in the rule's past. It was admitted, so that there is one.
func (s *space) standing(i uint32) standing {
	r := &s.rules[i]
	if r.standing != (standing{}) {
		return r.standing
	}
	p, past, v := s.person(r.author), s.sets.all[r.past], s.within(r.past)
	best := standing{math.MaxUint64, math.MaxUint32}
	if p.founder >= Admin && s.survives(r.author, past, nil, v) == yes {
		best = standing{s.rules[0].clock, uint32(1 + Owner - p.founder)}
	}
	for _, g := range p.gifts {
		if x := &s.rules[g.rule]; g.role == Admin && past.has(g.rule) && min(v.stands(g.rule), s.survives(r.author, past, s.sets.all[x.past], v)) == yes {
			best = standing{min(best.since, x.clock), min(best.depth, s.standing(g.rule).depth+1)}
		}
	}
	r.standing = best
	return best
}
