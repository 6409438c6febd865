package rights

import (
	"cmp"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// conflict is a removal that is concurrent with a rights operation by its target.
type conflict struct {
	removal
	victim uint32 // the target's operation
}

// resolve breaks a cycle by overriding some of its removals. This is the only difference between the resolvers.
//
// The resolvers decide as follows:
//   - Strong removal (p2panda-auth): all removals are effective, so admins who remove each other are all removed.
//   - Seniority (localfirst/auth): no removal of the longest-serving admin is effective; founders are ordered by key.
//   - Power (Matrix, state resolution v2): the revoke by the admin nearest to an owner is effective; ties go to the
//     first in (clock, id) order.
//
// An author's rank comes from the causal past of its own operation, which an adversary cannot choose.
func (s *space) resolve(cycle []uint32, set bitset, v *resolution) {
	var conflicts []conflict
	for _, i := range cycle {
		target := s.rightsOps[i].author
		for _, r := range s.identity(target).revokes {
			if x := (removal{r, target}); set.has(r) && s.opposes(r, i) && v.effective(x) == maybe {
				conflicts = append(conflicts, conflict{x, i})
			}
		}
	}
	override := yes
	switch s.charter.Resolver {
	case op.Seniority:
		senior := slices.MinFunc(conflicts, func(a, b conflict) int {
			return cmp.Or(cmp.Compare(s.rank(a.victim).since, s.rank(b.victim).since), s.identities[a.target].key.Compare(s.identities[b.target].key))
		})
		conflicts, override = slices.DeleteFunc(conflicts, func(c conflict) bool { return c.target != senior.target }), no
	case op.Power:
		first := slices.MinFunc(conflicts, func(a, b conflict) int {
			x, y := &s.rightsOps[a.op], &s.rightsOps[b.op]
			return cmp.Or(cmp.Compare(s.rank(a.op).depth, s.rank(b.op).depth), cmp.Compare(x.clock, y.clock), x.id.Compare(y.id))
		})
		conflicts = slices.DeleteFunc(conflicts, func(c conflict) bool { return c.op != first.op })
	}
	if v.overrides == nil {
		v.overrides = map[removal]ternary{}
	}
	for _, c := range conflicts {
		v.overrides[c.removal] = override
	}
}

// rank describes how the author of a rights operation obtained its role.
type rank struct {
	since uint64 // the lowest clock of an operation that makes the author an admin
	depth uint32 // 1 for an owner; otherwise 1 + the lowest depth of those who made the author an admin
}

// rank returns the rank of operation i's author from the valid grants in its past. One exists, since i was admitted.
func (s *space) rank(i uint32) rank {
	r := &s.rightsOps[i]
	if r.rank != (rank{}) {
		return r.rank
	}
	p, past, v := s.identity(r.author), s.sets.all[r.past], s.resolutionOf(r.past)
	best := rank{math.MaxUint64, math.MaxUint32}
	if p.founder >= Admin && s.survives(r.author, Admin, past, nil, v) == yes {
		best = rank{s.rightsOps[0].clock, uint32(1 + Owner - p.founder)}
	}
	for _, g := range p.grants {
		if x := &s.rightsOps[g.op]; g.role >= Admin && past.has(g.op) && min(v.valid(g.op), s.survives(r.author, Admin, past, s.sets.all[x.past], v)) == yes {
			best = rank{min(best.since, x.clock), min(best.depth, s.rank(g.op).depth+1)}
			if g.role == Owner {
				best.depth = 1
			}
		}
	}
	r.rank = best
	return best
}
