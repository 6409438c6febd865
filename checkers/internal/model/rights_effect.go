package model

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// AuthzResult is the verdict over one set: which operations of it take no effect. It depends on the rights operations and the
// forks in the set alone, so sets that agree on these share it, but for what a quota voids (over).
type AuthzResult struct {
	space     *Space
	RightsOps container.Bitset
	forks     map[decode.ChainID]uint64 // the least seq of which the set holds two operations
	standing  container.Bitset          // of the rules
	binding   container.Bitset          // the revokes among these bind, where nothing else is decreed
	decrees   map[expulsion]bool
	Cycles    [][]MutualRevocation // that the resolver broke
	memo      []int8               // by operation: 0 not asked yet, 1 takes effect, -1 void
	layout    []byte               // of the roles, once asked

	OverQuota  container.Bitset      // the writes beyond a quota, by index
	QuotaSpent map[decode.Key]uint64 // bytes that count against it
}

// expulsion is a revoke as far as it concerns one person.
type expulsion struct {
	by  *RightsOp
	who decode.Key
}

// Fork says that a set holds two operations of one chain and seq; number is the fork's place among the chains known to fork.
type Fork struct {
	Chain  decode.ChainID
	number int
	Seq    uint64
}

// Authorize returns the verdict over a set with these rights operations and forks.
func (s *Space) Authorize(rules container.Bitset, forks []Fork) *AuthzResult {
	k := rules.AppendKey(nil)
	k = append(k, '/')
	for _, f := range forks {
		k = append(k, fmt.Sprintf("%d:%d,", f.number, f.Seq)...)
	}
	v := s.rulings[string(k)]
	if v == nil {
		v = &AuthzResult{space: s, RightsOps: slices.Clone(rules), forks: map[decode.ChainID]uint64{}, decrees: map[expulsion]bool{}}
		for _, f := range forks {
			v.forks[f.Chain] = f.Seq
		}
		v.settle()
		s.rulings[string(k)] = v
	}
	return v
}

// settle finds the rules that stand by the alternating fixpoint (Van Gelder, 1989): what stands though all revokes bind that may,
// stands surely; what falls though only the sure ones bind, falls. Where the two bounds do not meet, the resolver speaks.
func (v *AuthzResult) settle() {
	sure, possible := &AuthzResult{}, &AuthzResult{standing: v.RightsOps}
	for {
		low := v.supposing(possible.standing)
		high := v.supposing(low.standing)
		if low.standing.Covers(high.standing) {
			v.standing, v.binding = low.standing, low.standing
			return
		}
		if sure.standing.Covers(low.standing) && high.standing.Covers(possible.standing) {
			v.resolve(low, high)
		}
		sure, possible = low, high
	}
}

// supposing is the ruling that would follow if the revokes among some rules did bind.
func (v *AuthzResult) supposing(binding container.Bitset) *AuthzResult {
	w := &AuthzResult{space: v.space, RightsOps: v.RightsOps, forks: v.forks, decrees: v.decrees, binding: binding}
	for _, n := range v.RightsOps.Members() { // causes first
		r := v.space.RightsOps[n]
		if r.Genesis || r.EndsGrants() || (r.Revoke || !w.Forked(r.Op)) && !w.overtaken(r.Op) && w.entitled(r.Op) {
			w.standing.Add(n)
		}
	}
	return w
}

// Strictest is the ruling if every revoke did bind. What takes effect by it does so in every part of the set, and so did at every host.
func (v *AuthzResult) Strictest() *AuthzResult {
	w := (&AuthzResult{space: v.space, RightsOps: v.RightsOps, forks: v.forks}).supposing(v.RightsOps)
	w.OverQuota = v.OverQuota
	return w
}

// IsVoid tells whether an operation of the set takes no effect in it.
func (v *AuthzResult) IsVoid(o *Operation) bool {
	for len(v.memo) <= o.Index {
		v.memo = append(v.memo, 0)
	}
	if v.memo[o.Index] == 0 {
		v.memo[o.Index] = 1
		if v.judge(o) {
			v.memo[o.Index] = -1
		}
	}
	return v.memo[o.Index] < 0
}

func (v *AuthzResult) judge(o *Operation) bool {
	switch r := o.Rights; {
	case r == nil:
		return v.Forked(o) || v.overtaken(o) || !v.entitled(o) || v.OverQuota.Has(o.Index)
	case r.Revoke:
		return !slices.ContainsFunc(r.Named, func(who decode.Key) bool { return v.binds(r, who) })
	}
	return !v.standing.Has(o.Rights.Number)
}

func (v *AuthzResult) binds(r *RightsOp, who decode.Key) bool {
	if binds, decreed := v.decrees[expulsion{r, who}]; decreed {
		return binds
	}
	return v.binding.Has(r.Number)
}

func (v *AuthzResult) Forked(o *Operation) bool {
	seq, forked := v.forks[o.Chain]
	return forked && o.Header.Seq >= seq
}

// overtaken tells whether a revoke binds the author that is concurrent with the operation.
func (v *AuthzResult) overtaken(o *Operation) bool {
	return slices.ContainsFunc(v.space.Revokes[o.Author], func(r *RightsOp) bool { return r.crosses(o) && v.binds(r, o.Author) })
}

// crosses tells whether a rule and an operation know nothing of each other.
func (r *RightsOp) crosses(o *Operation) bool {
	return r.Op != o && !o.RightsPast.Has(r.Number) && !r.past.Has(o.Index)
}

// entitled tells whether the author's role in the operation's past allows it. Whom it reaches for was judged at admission.
func (v *AuthzResult) entitled(o *Operation) bool {
	return v.Granted(o.RightsPast)(o.Author) >= o.needs() || o.Rights == nil && v.space.HasScopedGrant(o.Author) && v.passes(o.RightsPast, useOf(o))[o.Author] >= RoleMember
}

// needs is the least role that may write an admissible operation.
func (o *Operation) needs() int {
	switch r := o.Rights; {
	case r == nil:
		return RoleMember
	case o.Space.multiplies(r):
		return RoleAdmin
	case r.Kind == DelegateKind || r.EndsGrants():
		return 0
	case r.Roles[r.Named[0]] > o.Space.reach(RoleAdmin):
		return RoleOwner
	}
	return RoleAdmin
}

// RoleIn gives roles by the rights operations of a past within the set, without those that are void in the set.
func (v *AuthzResult) RoleIn(past container.Bitset) func(decode.Key) int {
	return v.RoleFor(past, GrantUse{})
}

// RoleFor is the same with those passes alone that are good for a use.
func (v *AuthzResult) RoleFor(past container.Bitset, u GrantUse) func(decode.Key) int {
	granted, passes := v.Granted(past), v.passes(past, u)
	return func(who decode.Key) int { return max(granted(who), passes[who]) }
}

// Granted is the same without passes.
func (v *AuthzResult) Granted(past container.Bitset) func(decode.Key) int {
	return func(who decode.Key) int {
		best := 0
		for _, g := range v.space.Grants[who] {
			if g.Roles[who] > best && v.holds(g, who, past) {
				best = g.Roles[who]
			}
		}
		return best
	}
}

// holds tells whether a grant of a past stands, and follows every revoke there that binds somebody. A concurrent one wins.
func (v *AuthzResult) holds(g *RightsOp, who decode.Key, past container.Bitset) bool {
	return past.Has(g.Number) && v.standing.Has(g.Number) && !slices.ContainsFunc(v.space.Revokes[who], func(r *RightsOp) bool {
		return past.Has(r.Number) && !g.Op.RightsPast.Has(r.Number) && v.binds(r, who)
	})
}

// EncodeRoles are the roles over the whole set, as the answer to InspectRights lays them out.
func (v *AuthzResult) EncodeRoles() []byte {
	if v.layout != nil {
		return v.layout
	}
	all := map[decode.Key]int{}
	role := v.RoleIn(v.RightsOps)
	for _, who := range v.space.Identities() {
		if n := role(who); n > 0 {
			all[who] = n
		}
	}
	people := decode.SortedKeys(all)
	v.layout = decode.AppendCBORHead(nil, 5, uint64(len(people)))
	for _, who := range people {
		v.layout = append(decode.AppendCBORHead(v.layout, 2, 32), who[:]...)
		v.layout = decode.AppendCBORHead(v.layout, 0, uint64(all[who]))
	}
	return v.layout
}
