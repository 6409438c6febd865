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

// MutualRevocation is a revocation and a concurrent rights operation by an identity that it names.
type MutualRevocation struct{ by, against *RightsOp }

// resolve applies the space's resolver to every cycle of undecided rights operations that depends on no other. Low and
// high bound what stands: high assumes that the fewest revocations bind, low that the most do.
func (v *AuthzResult) resolve(low, high *AuthzResult) {
	undecided := func(r *RightsOp) bool { return high.standing.Has(r.Number) && !low.standing.Has(r.Number) }
	depends := simple.NewDirectedGraph()
	depend := func(r, on *RightsOp) { depends.SetEdge(depends.NewEdge(simple.Node(r.Number), simple.Node(on.Number))) }
	conflicts := map[int64][]MutualRevocation{}
	for _, r := range v.space.RightsOps {
		if !undecided(r) {
			continue
		}
		o, roleInDoubt := r.Op, !low.roleSuffices(r.Op)
		for _, by := range v.space.revokes[o.Author] {
			if _, resolved := v.resolutions[removal{by, o.Author}]; resolved || !undecided(by) {
				continue
			}
			if by.opposes(o) {
				conflicts[int64(r.Number)] = append(conflicts[int64(r.Number)], MutualRevocation{by, r})
			}
			if by.opposes(o) || roleInDoubt && o.RightsPast.Has(by.Number) {
				depend(r, by)
			}
		}
		for _, g := range v.space.grants[o.Author] {
			if roleInDoubt && undecided(g) && o.RightsPast.Has(g.Number) && g.Roles[o.Author] >= o.requiredRole() {
				depend(r, g)
			}
		}
	}
	for _, cycle := range topo.TarjanSCC(depends) {
		var within []MutualRevocation
		closed := true
		for _, n := range cycle {
			within = append(within, conflicts[n.ID()]...)
			for _, on := range graph.NodesOf(depends.From(n.ID())) {
				closed = closed && slices.Contains(cycle, on)
			}
		}
		if closed {
			v.resolveCycle(within)
		}
	}
}

// resolveCycle breaks one cycle. Under strong removal all its removals bind. Under seniority none against the most
// senior identity does. Under power those of the most powerful revocation do.
func (v *AuthzResult) resolveCycle(conflicts []MutualRevocation) {
	v.Cycles = append(v.Cycles, conflicts)
	resolver, best := v.space.RightsOps[0].Charter.Resolver, slices.MinFunc(conflicts, v.precedence)
	for _, d := range conflicts {
		who := d.against.Op.Author
		if resolver == StrongRemovalResolver || resolver == SeniorityResolver && who == best.against.Op.Author ||
			resolver == PowerResolver && d.by == best.by {
			v.resolutions[removal{d.by, who}] = resolver != SeniorityResolver
		}
	}
}

// precedence orders conflicts. Seniority compares the identities to be removed: longest an admin first, then by key.
// Power compares the revocations: the author closest to an owner first, then by (clock, id).
func (v *AuthzResult) precedence(a, b MutualRevocation) int {
	if v.space.RightsOps[0].Charter.Resolver == SeniorityResolver {
		return cmp.Or(cmp.Compare(a.against.adminSince(), b.against.adminSince()),
			bytes.Compare(a.against.Op.Author[:], b.against.Op.Author[:]))
	}
	x, y := a.by.Op, b.by.Op
	return cmp.Or(cmp.Compare(a.by.depth(), b.by.depth()),
		cmp.Compare(x.Header.Clock, y.Header.Clock), bytes.Compare(x.ID[:], y.ID[:]))
}

// adminGrants returns the grants that make the author of a rights operation an admin or an owner, by its causal past
// alone.
func (r *RightsOp) adminGrants() (grants []*RightsOp) {
	o := r.Op
	then := o.Space.admissionOf(o)
	for _, g := range o.Space.grants[o.Author] {
		if then.plainRole(g, o.Author, o.RightsPast) >= RoleAdmin {
			grants = append(grants, g)
		}
	}
	return grants
}

// adminSince returns the clock of the first of those grants.
func (r *RightsOp) adminSince() uint64 {
	since := uint64(math.MaxUint64)
	for _, g := range r.adminGrants() {
		since = min(since, g.Op.Header.Clock)
	}
	return since
}

// depth returns the length of the shortest chain of grants from an owner to the author of a rights operation.
func (r *RightsOp) depth() int {
	if r.cachedDepth == nil {
		least := math.MaxInt
		for _, g := range r.adminGrants() {
			if g.Genesis || g.Appoints() {
				least = min(least, RoleOwner-g.Roles[r.Op.Author])
			} else {
				least = min(least, g.depth()+1)
			}
		}
		r.cachedDepth = &least
	}
	return *r.cachedDepth
}
