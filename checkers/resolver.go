package checkers

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/simple"
	"gonum.org/v1/gonum/graph/topo"
)

// duel is a revoke, and a rule of somebody whom it names, that know nothing of each other.
type duel struct{ by, against *rule }

// resolve decrees on every cycle of undecided rules that depends on no other. Low and high bound what stands; high supposes the fewest
// revokes to bind, low the most.
func (v *ruling) resolve(low, high *ruling) {
	undecided := func(r *rule) bool { return high.standing.has(r.number) && !low.standing.has(r.number) }
	depends := simple.NewDirectedGraph()
	depend := func(r, on *rule) { depends.SetEdge(depends.NewEdge(simple.Node(r.number), simple.Node(on.number))) }
	duels := map[int64][]duel{}
	for _, r := range v.space.rules {
		if !undecided(r) {
			continue
		}
		o, doubted := r.op, !low.entitled(r.op)
		for _, by := range v.space.revokes[o.author] {
			if _, decreed := v.decrees[expulsion{by, o.author}]; decreed || !undecided(by) {
				continue
			}
			if by.crosses(o) {
				duels[int64(r.number)] = append(duels[int64(r.number)], duel{by, r})
			}
			if by.crosses(o) || doubted && o.past.has(by.number) {
				depend(r, by)
			}
		}
		for _, g := range v.space.grants[o.author] {
			if doubted && undecided(g) && o.past.has(g.number) && g.roles[o.author] >= o.needs() {
				depend(r, g)
			}
		}
	}
	for _, cycle := range topo.TarjanSCC(depends) {
		var within []duel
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
func (v *ruling) decree(duels []duel) {
	v.cycles = append(v.cycles, duels)
	resolver, best := v.space.rules[0].charter.Resolver, slices.MinFunc(duels, v.precedence)
	for _, d := range duels {
		if who := d.against.op.author; resolver == strongRemoval || resolver == seniority && who == best.against.op.author || resolver == power && d.by == best.by {
			v.decrees[expulsion{d.by, who}] = resolver != seniority
		}
	}
}

// precedence is by seniority that of who is to be removed: admin longest, then by her key. By power it is that of the revoke: its author
// nearest to an owner, then by (clock, id).
func (v *ruling) precedence(a, b duel) int {
	if v.space.rules[0].charter.Resolver == seniority {
		return cmp.Or(cmp.Compare(a.against.adminSince(), b.against.adminSince()), bytes.Compare(a.against.op.author[:], b.against.op.author[:]))
	}
	x, y := a.by.op, b.by.op
	return cmp.Or(cmp.Compare(a.by.depth(), b.by.depth()), cmp.Compare(x.head.Clock, y.head.Clock), bytes.Compare(x.id[:], y.id[:]))
}

// appointments are the grants by which the author of a rule is admin or owner, if its past is all there is.
func (r *rule) appointments() (grants []*rule) {
	o := r.op
	then := o.space.ruling(o.past, nil)
	for _, g := range o.space.grants[o.author] {
		if g.roles[o.author] >= admin && then.holds(g, o.author, o.past) {
			grants = append(grants, g)
		}
	}
	return grants
}

// adminSince is the clock of the first appointment of a rule's author.
func (r *rule) adminSince() uint64 {
	since := uint64(math.MaxUint64)
	for _, g := range r.appointments() {
		since = min(since, g.op.head.Clock)
	}
	return since
}

// depth counts the appointments between an owner and the author of a rule, by the shortest way.
func (r *rule) depth() int {
	if r.deep == nil {
		least := math.MaxInt
		for _, g := range r.appointments() {
			if g.genesis {
				least = min(least, owner-g.roles[r.op.author])
			} else {
				least = min(least, g.depth()+1)
			}
		}
		r.deep = &least
	}
	return *r.deep
}

// resolutions tells what became of revokes in the sets that the hosts hold together; nothing where all bind and none met another.
func (p *policy) resolutions(union []bitset) (told string) {
	void, spared := 0, 0
	var cycles, out [power + 1]int
	for n, s := range p.spaces {
		if len(s.revokes) == 0 {
			continue
		}
		v, resolver := s.whole(union[n]), s.rules[0].charter.Resolver
		harsh := v.harshest()
		for _, i := range union[n].members() {
			if o := s.ops[i]; o.rule != nil && o.rule.revoke && v.void(o) {
				void++
			} else if harsh.void(o) && !v.void(o) {
				spared++
			}
		}
		cycles[resolver] += len(v.cycles)
		for _, who := range sortedKeys(s.revokes) {
			if len(v.cycles) > 0 && v.roleIn(v.rules)(who) == 0 {
				out[resolver]++
			}
		}
	}
	if void > 0 {
		p.metric("revokes void", float64(void), "")
		p.metric("operations that void revokes spared", float64(spared), "")
		told = ", " + counts(void, "revokes void", spared, "operations spared by that")
	}
	for resolver, name := range [...]string{strongRemoval: "strong removal", seniority: "seniority", power: "power"} {
		if cycles[resolver] > 0 {
			p.metric("cycles broken by "+name, float64(cycles[resolver]), "")
			p.metric("people out under "+name, float64(out[resolver]), "")
			told += "; by " + name + " " + counts(cycles[resolver], "cycles broken", out[resolver], "people out")
		}
	}
	return told
}
