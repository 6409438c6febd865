package model

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/simple"
	"gonum.org/v1/gonum/graph/topo"
)

// MutualRevocation is a revoke, and a rule of somebody whom it names, that know nothing of each other.
type MutualRevocation struct{ by, against *RightsOp }

// resolve decrees on every cycle of undecided rules that depends on no other. Low and high bound what stands; high supposes the fewest
// revokes to bind, low the most.
func (v *AuthzResult) resolve(low, high *AuthzResult) {
	undecided := func(r *RightsOp) bool { return high.standing.Has(r.Number) && !low.standing.Has(r.Number) }
	depends := simple.NewDirectedGraph()
	depend := func(r, on *RightsOp) { depends.SetEdge(depends.NewEdge(simple.Node(r.Number), simple.Node(on.Number))) }
	duels := map[int64][]MutualRevocation{}
	for _, r := range v.space.RightsOps {
		if !undecided(r) {
			continue
		}
		o, doubted := r.Op, !low.entitled(r.Op)
		for _, by := range v.space.Revokes[o.Author] {
			if _, decreed := v.decrees[expulsion{by, o.Author}]; decreed || !undecided(by) {
				continue
			}
			if by.crosses(o) {
				duels[int64(r.Number)] = append(duels[int64(r.Number)], MutualRevocation{by, r})
			}
			if by.crosses(o) || doubted && o.RightsPast.Has(by.Number) {
				depend(r, by)
			}
		}
		for _, g := range v.space.Grants[o.Author] {
			if doubted && undecided(g) && o.RightsPast.Has(g.Number) && g.Roles[o.Author] >= o.needs() {
				depend(r, g)
			}
		}
	}
	for _, cycle := range topo.TarjanSCC(depends) {
		var within []MutualRevocation
		closed := true
		for _, n := range cycle {
			within = append(within, duels[n.ID()]...)
			for _, on := range graph.NodesOf(depends.From(n.ID())) {
				closed = closed && slices.Contains(cycle, on)
			}
		}
		if closed {
			v.decree(within)
		}
	}
}

// decree breaks one cycle. By strong removal all its expulsions bind; by seniority none of the one who goes first; by power those of the
// revoke that goes first.
func (v *AuthzResult) decree(duels []MutualRevocation) {
	v.Cycles = append(v.Cycles, duels)
	resolver, best := v.space.RightsOps[0].Charter.Resolver, slices.MinFunc(duels, v.precedence)
	for _, d := range duels {
		if who := d.against.Op.Author; resolver == StrongRemovalResolver || resolver == SeniorityResolver && who == best.against.Op.Author || resolver == PowerResolver && d.by == best.by {
			v.decrees[expulsion{d.by, who}] = resolver != SeniorityResolver
		}
	}
}

// precedence is by seniority that of who is to be removed: admin longest, then by her key. By power it is that of the revoke: its author
// nearest to an owner, then by (clock, id).
func (v *AuthzResult) precedence(a, b MutualRevocation) int {
	if v.space.RightsOps[0].Charter.Resolver == SeniorityResolver {
		return cmp.Or(cmp.Compare(a.against.adminSince(), b.against.adminSince()), bytes.Compare(a.against.Op.Author[:], b.against.Op.Author[:]))
	}
	x, y := a.by.Op, b.by.Op
	return cmp.Or(cmp.Compare(a.by.depth(), b.by.depth()), cmp.Compare(x.Header.Clock, y.Header.Clock), bytes.Compare(x.ID[:], y.ID[:]))
}

// appointments are the grants by which the author of a rule is admin or owner, if its past is all there is.
func (r *RightsOp) appointments() (grants []*RightsOp) {
	o := r.Op
	then := o.Space.Authorize(o.RightsPast, nil)
	for _, g := range o.Space.Grants[o.Author] {
		if g.Roles[o.Author] >= RoleAdmin && then.holds(g, o.Author, o.RightsPast) {
			grants = append(grants, g)
		}
	}
	return grants
}

// adminSince is the clock of the first appointment of a rule's author.
func (r *RightsOp) adminSince() uint64 {
	since := uint64(math.MaxUint64)
	for _, g := range r.appointments() {
		since = min(since, g.Op.Header.Clock)
	}
	return since
}

// depth counts the appointments between an owner and the author of a rule, by the shortest way.
func (r *RightsOp) depth() int {
	if r.deep == nil {
		least := math.MaxInt
		for _, g := range r.appointments() {
			if g.Genesis {
				least = min(least, RoleOwner-g.Roles[r.Op.Author])
			} else {
				least = min(least, g.depth()+1)
			}
		}
		r.deep = &least
	}
	return *r.deep
}
