package checkers

import (
	"fmt"
	"slices"
)

// ruling is the verdict over one set: which operations of it take no effect. It depends on the rights operations and the
// forks in the set alone, so sets that agree on these share it, but for what a quota voids (over).
type ruling struct {
	space    *space
	rules    bitset
	forks    map[chain]uint64 // the least seq of which the set holds two operations
	standing bitset           // of the rules
	binding  bitset           // the revokes among these bind, where nothing else is decreed
	decrees  map[expulsion]bool
	cycles   [][]duel // that the resolver broke
	memo     []int8   // by operation: 0 not asked yet, 1 takes effect, -1 void
	layout   []byte   // of the roles, once asked

	excess bitset         // the writes beyond a quota, by index
	spent  map[key]uint64 // bytes that count against it
}

// expulsion is a revoke as far as it concerns one person.
type expulsion struct {
	by  *rule
	who key
}

// fork says that a set holds two operations of one chain and seq; number is the fork's place among the chains known to fork.
type fork struct {
	chain  chain
	number int
	seq    uint64
}

// ruling returns the verdict over a set with these rights operations and forks.
func (s *space) ruling(rules bitset, forks []fork) *ruling {
	k := rules.appendKey(nil)
	k = append(k, '/')
	for _, f := range forks {
		k = append(k, fmt.Sprintf("%d:%d,", f.number, f.seq)...)
	}
	v := s.rulings[string(k)]
	if v == nil {
		v = &ruling{space: s, rules: slices.Clone(rules), forks: map[chain]uint64{}, decrees: map[expulsion]bool{}}
		for _, f := range forks {
			v.forks[f.chain] = f.seq
		}
		v.settle()
		s.rulings[string(k)] = v
	}
	return v
}

// settle finds the rules that stand by the alternating fixpoint (Van Gelder, 1989): what stands though all revokes bind that may,
// stands surely; what falls though only the sure ones bind, falls. Where the two bounds do not meet, the resolver speaks.
func (v *ruling) settle() {
	sure, possible := &ruling{}, &ruling{standing: v.rules}
	for {
		low := v.supposing(possible.standing)
		high := v.supposing(low.standing)
		if low.standing.covers(high.standing) {
			v.standing, v.binding = low.standing, low.standing
			return
		}
		if sure.standing.covers(low.standing) && high.standing.covers(possible.standing) {
			v.resolve(low, high)
		}
		sure, possible = low, high
	}
}

// supposing is the ruling that would follow if the revokes among some rules did bind.
func (v *ruling) supposing(binding bitset) *ruling {
	w := &ruling{space: v.space, rules: v.rules, forks: v.forks, decrees: v.decrees, binding: binding}
	for _, n := range v.rules.members() { // causes first
		r := v.space.rules[n]
		if r.genesis || r.firm() || (r.revoke || !w.forked(r.op)) && !w.overtaken(r.op) && w.entitled(r.op) {
			w.standing.add(n)
		}
	}
	return w
}

// harshest is the ruling if every revoke did bind. What takes effect by it does so in every part of the set, and so did at every host.
func (v *ruling) harshest() *ruling {
	w := (&ruling{space: v.space, rules: v.rules, forks: v.forks}).supposing(v.rules)
	w.excess = v.excess
	return w
}

// void tells whether an operation of the set takes no effect in it.
func (v *ruling) void(o *operation) bool {
	for len(v.memo) <= o.index {
		v.memo = append(v.memo, 0)
	}
	if v.memo[o.index] == 0 {
		v.memo[o.index] = 1
		if v.judge(o) {
			v.memo[o.index] = -1
		}
	}
	return v.memo[o.index] < 0
}

func (v *ruling) judge(o *operation) bool {
	switch r := o.rule; {
	case r == nil:
		return v.forked(o) || v.overtaken(o) || !v.entitled(o) || v.excess.has(o.index)
	case r.revoke:
		return !slices.ContainsFunc(r.named, func(who key) bool { return v.binds(r, who) })
	}
	return !v.standing.has(o.rule.number)
}

func (v *ruling) binds(r *rule, who key) bool {
	if binds, decreed := v.decrees[expulsion{r, who}]; decreed {
		return binds
	}
	return v.binding.has(r.number)
}

func (v *ruling) forked(o *operation) bool {
	seq, forked := v.forks[o.chain]
	return forked && o.head.Seq >= seq
}

// overtaken tells whether a revoke binds the author that is concurrent with the operation.
func (v *ruling) overtaken(o *operation) bool {
	return slices.ContainsFunc(v.space.revokes[o.author], func(r *rule) bool { return r.crosses(o) && v.binds(r, o.author) })
}

// crosses tells whether a rule and an operation know nothing of each other.
func (r *rule) crosses(o *operation) bool {
	return r.op != o && !o.past.has(r.number) && !r.past.has(o.index)
}

// entitled tells whether the author's role in the operation's past allows it. Whom it reaches for was judged at admission.
func (v *ruling) entitled(o *operation) bool {
	return v.granted(o.past)(o.author) >= o.needs() || o.rule == nil && v.space.passed(o.author) && v.passes(o.past, useOf(o))[o.author] >= member
}

// needs is the least role that may write an admissible operation.
func (o *operation) needs() int {
	switch r := o.rule; {
	case r == nil:
		return member
	case o.space.multiplies(r):
		return admin
	case r.kind == delegateKind || r.firm():
		return 0
	case r.roles[r.named[0]] > o.space.reach(admin):
		return owner
	}
	return admin
}

// roleIn gives roles by the rights operations of a past within the set, without those that are void in the set.
func (v *ruling) roleIn(past bitset) func(key) int { return v.roleFor(past, use{}) }

// roleFor is the same with those passes alone that are good for a use.
func (v *ruling) roleFor(past bitset, u use) func(key) int {
	granted, passes := v.granted(past), v.passes(past, u)
	return func(who key) int { return max(granted(who), passes[who]) }
}

// granted is the same without passes.
func (v *ruling) granted(past bitset) func(key) int {
	return func(who key) int {
		best := 0
		for _, g := range v.space.grants[who] {
			if g.roles[who] > best && v.holds(g, who, past) {
				best = g.roles[who]
			}
		}
		return best
	}
}

// holds tells whether a grant of a past stands, and follows every revoke there that binds somebody. A concurrent one wins.
func (v *ruling) holds(g *rule, who key, past bitset) bool {
	return past.has(g.number) && v.standing.has(g.number) && !slices.ContainsFunc(v.space.revokes[who], func(r *rule) bool {
		return past.has(r.number) && !g.op.past.has(r.number) && v.binds(r, who)
	})
}

// rights are the roles over the whole set, as the answer to InspectRights lays them out.
func (v *ruling) rights() []byte {
	if v.layout != nil {
		return v.layout
	}
	all := map[key]int{}
	role := v.roleIn(v.rules)
	for _, who := range v.space.people() {
		if n := role(who); n > 0 {
			all[who] = n
		}
	}
	people := sortedKeys(all)
	v.layout = appendHead(nil, 5, uint64(len(people)))
	for _, who := range people {
		v.layout = append(appendHead(v.layout, 2, 32), who[:]...)
		v.layout = appendHead(v.layout, 0, uint64(all[who]))
	}
	return v.layout
}
