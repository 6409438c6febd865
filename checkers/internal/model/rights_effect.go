package model

import (
	"fmt"
	"maps"
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// AuthzResult says which operations of a set are invalidated. It depends only on the set's rights operations and forks,
// so sets that agree on these share it, except for what a quota invalidates (see withQuota) and what checkpoints have
// fixed (see final_verdicts.go).
type AuthzResult struct {
	space        *Space
	Chain        Chain        // the checkpoints that count in the set
	fixed        *AuthzResult // for a subset, whose rights operations keep their verdicts; or nil
	charged      []*Operation // the writes that count against a quota
	set          string       // see authzKey
	RightsOps    container.Bitset
	forks        map[decode.ChainID]uint64 // the lowest seq at which the set has two operations
	standing     container.Bitset          // the rights operations that take effect
	binding      container.Bitset          // the revocations among these bind, unless resolutions says otherwise
	lapsed       container.Bitset          // the epochs of former owners, which end no grant
	resolutions  map[removal]bool
	replayed     map[*RightsOp]bool   // whether each appointment and departure stands that is not fixed
	noRenewals   bool                 // see Strictest
	Cycles       [][]MutualRevocation // that the resolver broke
	memo         []int8               // by operation: 0 not computed yet, 1 takes effect, -1 invalidated
	encodedRoles []byte               // nil until EncodeRoles is called

	OverQuota  container.Bitset      // the writes beyond a quota, by index
	QuotaSpent map[decode.Key]uint64 // by identity: the bytes that count against its quota
}

// removal is a revocation of one of the identities that it names.
type removal struct {
	by  *RightsOp
	who decode.Key
}

// Fork says that a set has two operations with the same chain and seq. Its number is its index in Space.ForkedSeqs.
type Fork struct {
	Chain  decode.ChainID
	number int
	Seq    uint64
}

// authzKey is what a result depends on.
type authzKey struct {
	fixed *AuthzResult
	set   string // its rights operations and forks
}

// Authorize returns the result for a set with these rights operations and forks, and without checkpoints.
func (s *Space) Authorize(rightsOps container.Bitset, forks []Fork) *AuthzResult {
	return s.authorizeAbove(nil, rightsOps, forks)
}

// authorizeAbove is Authorize with the verdicts of a subset's rights operations fixed. That result may be nil.
func (s *Space) authorizeAbove(fixed *AuthzResult, rightsOps container.Bitset, forks []Fork) *AuthzResult {
	k := rightsOps.AppendKey(nil)
	k = append(k, '/')
	for _, f := range forks {
		k = append(k, fmt.Sprintf("%d:%d,", f.number, f.Seq)...)
	}
	key := authzKey{fixed, string(k)}
	if fixed != nil && fixed.set == key.set {
		return fixed
	}
	v := s.authzCache[key]
	if v == nil {
		v = &AuthzResult{
			space: s, fixed: fixed, set: key.set, RightsOps: slices.Clone(rightsOps),
			forks: map[decode.ChainID]uint64{}, resolutions: map[removal]bool{},
		}
		if fixed != nil {
			v.resolutions = maps.Clone(fixed.resolutions)
			v.Cycles = slices.Clone(fixed.Cycles)
		}
		for _, f := range forks {
			v.forks[f.Chain] = f.Seq
		}
		v.solve()
		s.authzCache[key] = v
	}
	return v
}

// solve finds the rights operations that stand, by the alternating fixpoint (Van Gelder, 1989). An operation surely
// stands if it does when every revocation that might bind does, and surely falls if it falls when only the sure ones
// bind. Where the two bounds do not meet, the resolver decides.
func (v *AuthzResult) solve() {
	v.replaySuccession()
	v.findLapsedEpochs()
	sure, possible := &AuthzResult{}, &AuthzResult{standing: v.RightsOps}
	for {
		low := v.assuming(possible.standing)
		high := v.assuming(low.standing)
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

// assuming returns the result that would follow if the revocations among some rights operations were binding.
func (v *AuthzResult) assuming(binding container.Bitset) *AuthzResult {
	w := &AuthzResult{space: v.space, RightsOps: v.RightsOps, forks: v.forks, resolutions: v.resolutions, binding: binding}
	var fixedOps container.Bitset
	if v.fixed != nil {
		fixedOps = v.fixed.RightsOps
		w.fixed = v.fixed
		w.standing = slices.Clone(v.fixed.standing)
	}
	for _, n := range v.RightsOps.MembersNotIn(fixedOps) { // parents first
		r := v.space.RightsOps[n]
		if v.lapsed.Has(n) {
			continue
		}
		stands, replayed := v.replayed[r]
		if replayed {
			if stands {
				w.standing.Add(n)
			}
			continue
		}
		if r.Genesis || r.EndsGrants() ||
			(r.Revoke || !w.Forked(r.Op)) && !w.concurrentlyRevoked(r.Op) && w.roleSuffices(r.Op) {
			w.standing.Add(n)
		}
	}
	return w
}

// Strictest returns the result if every revocation were binding and no renewal had arrived. What takes effect in it does
// so in every subset of the set, and therefore did at every host.
func (v *AuthzResult) Strictest() *AuthzResult {
	w := (&AuthzResult{space: v.space, RightsOps: v.RightsOps, forks: v.forks}).assuming(v.RightsOps)
	w.OverQuota = v.mayExceedQuota()
	w.noRenewals = true
	w.doubtEpochs()
	return w
}

// IsVoid reports whether an operation of the set is invalidated.
func (v *AuthzResult) IsVoid(o *Operation) bool {
	for len(v.memo) <= o.Index {
		v.memo = append(v.memo, 0)
	}
	if v.memo[o.Index] == 0 {
		v.memo[o.Index] = 1
		if v.computeVoid(o) {
			v.memo[o.Index] = -1
		}
	}
	return v.memo[o.Index] < 0
}

func (v *AuthzResult) computeVoid(o *Operation) bool {
	switch r, deciding := o.Rights, v.deciding(o); {
	case o.Certificate != nil:
		return false
	case deciding != v:
		return deciding.IsVoid(o) || v.OverQuota.Has(o.Index)
	case r == nil:
		return v.Forked(o) || v.concurrentlyRevoked(o) || !v.roleSuffices(o) || v.OverQuota.Has(o.Index)
	case r.Revoke:
		return !slices.ContainsFunc(r.Named, func(who decode.Key) bool { return v.binds(r, who) })
	}
	return !v.standing.Has(o.Rights.Number)
}

func (v *AuthzResult) binds(r *RightsOp, who decode.Key) bool {
	if binds, resolved := v.resolutions[removal{r, who}]; resolved {
		return binds
	}
	if v.isFixed(r) {
		return v.fixed.binding.Has(r.Number)
	}
	return v.binding.Has(r.Number)
}

// Forked reports whether an operation is at or after a fork of its chain. For a final operation, only a fork counts
// that its checkpoint covers.
func (v *AuthzResult) Forked(o *Operation) bool {
	seq, forked := v.deciding(o).forks[o.Chain]
	return forked && o.Header.Seq >= seq
}

// concurrentlyRevoked reports whether a revocation that opposes an operation binds its author.
func (v *AuthzResult) concurrentlyRevoked(o *Operation) bool {
	return slices.ContainsFunc(v.space.revokesSince(o, o.Author), func(r *RightsOp) bool {
		return r.opposes(o) && v.binds(r, o.Author)
	})
}

// opposes reports whether a revocation, if binding, invalidates an operation of its target whatever the operation says.
// A demotion does that only to what needs an admin, and a resignation to what needs an owner.
func (r *RightsOp) opposes(o *Operation) bool {
	return r.concurrentWith(o) && (r.Remainder.Role == 0 || o.requiredRole() > max(r.Remainder.Role, RoleMember))
}

// concurrentWith reports whether neither of a rights operation and an operation is in the other's causal past.
func (r *RightsOp) concurrentWith(o *Operation) bool {
	return r.Op != o && !o.RightsPast.Has(r.Number) && !r.past.Has(o.Index)
}

// roleSuffices reports whether the author's role in an operation's causal past allows it. The roles of the identities
// that it names were checked at admission.
func (v *AuthzResult) roleSuffices(o *Operation) bool {
	if o.Rights == nil && (v.space.HasScopedGrant(o.Author) || slices.Contains(v.space.demoted, o.Author)) {
		return v.allows(o.RightsPast, useOf(o)) || v.renewalAllows(o)
	}
	return v.Granted(o.RightsPast)(o.Author) >= o.requiredRole()
}

// requiredRole returns the lowest role that may write an admissible operation.
func (o *Operation) requiredRole() int {
	switch r := o.Rights; {
	case r == nil:
		return RoleMember
	case o.Space.addsQuota(r):
		return RoleAdmin
	case r.Kind == DelegateKind || r.EndsGrants():
		return 0
	case r.Roles[r.Named[0]] > o.Space.maxManagedRole(RoleAdmin):
		return RoleOwner
	}
	return RoleAdmin
}

// RoleIn returns the roles that the rights operations of a causal past give, ignoring those invalidated in the set.
func (v *AuthzResult) RoleIn(past container.Bitset) func(decode.Key) int {
	return v.RoleFor(past, GrantUse{})
}

// RoleFor is like RoleIn, but counts only the scoped grants that allow a use.
func (v *AuthzResult) RoleFor(past container.Bitset, u GrantUse) func(decode.Key) int {
	granted, scoped := v.Granted(past), v.scopedRoles(past, u)
	return func(who decode.Key) int {
		user := v.userIn(who, past)
		if user != who {
			return v.scopedRoles(past, u.throughUser(who, user))[who]
		}
		return max(granted(who), scoped[who])
	}
}

// Granted is like RoleIn, but ignores scoped grants.
func (v *AuthzResult) Granted(past container.Bitset) func(decode.Key) int {
	return func(who decode.Key) int {
		best := 0
		for _, g := range v.unrevokedGrants(who, past) {
			if g.Roles[who] > best {
				best = max(best, v.plainRole(g, who, past))
			}
		}
		return best
	}
}

// unrevokedGrants returns those of an identity's grants that may give it a role in a causal past. Numbers go parents first, so a
// revocation that leaves no role ends all grants with lower ones.
func (v *AuthzResult) unrevokedGrants(who decode.Key, past container.Bitset) []*RightsOp {
	grants := numberedBelow(v.space.grants[who], 64*len(past))
	for _, r := range slices.Backward(numberedBelow(v.space.revokes[who], 64*len(past))) {
		if past.Has(r.Number) && r.Remainder.Role == 0 && v.binds(r, who) {
			return numberedFrom(grants, r.Number)
		}
	}
	return grants
}

// revokesSince returns an identity's revocations from the first rights operation on that an operation does not follow.
func (s *Space) revokesSince(o *Operation, who decode.Key) []*RightsOp {
	return numberedFrom(s.revokes[who], o.RightsPast.NextMissing(0))
}

func numberedBelow(ascending []*RightsOp, number int) []*RightsOp {
	return ascending[:sort.Search(len(ascending), func(i int) bool { return ascending[i].Number >= number })]
}

func numberedFrom(ascending []*RightsOp, number int) []*RightsOp {
	return ascending[len(numberedBelow(ascending, number)):]
}

// plainRole returns the role without terms that a grant of a causal past gives an identity, after the binding
// revocations in that past that it does not follow. A concurrent revocation wins.
func (v *AuthzResult) plainRole(g *RightsOp, who decode.Key, past container.Bitset) int {
	if !past.Has(g.Number) || !v.standing.Has(g.Number) {
		return 0
	}
	role := g.Roles[who]
	for _, r := range numberedBelow(v.space.revokesSince(g.Op, who), 64*len(past)) {
		switch {
		case !past.Has(r.Number) || g.Op.RightsPast.Has(r.Number) || !v.binds(r, who):
		case r.Remainder.Terms.Narrow():
			return 0
		default:
			role = min(role, r.Remainder.Role)
		}
	}
	return role
}

// EncodeRoles returns the roles over the whole set, encoded like the answer to step.InspectRights.
func (v *AuthzResult) EncodeRoles() []byte {
	if v.encodedRoles != nil {
		return v.encodedRoles
	}
	all := map[decode.Key]int{}
	role := v.RoleIn(v.RightsOps)
	for _, who := range v.space.Identities() {
		if n := role(who); n > 0 {
			all[who] = n
		}
	}
	identities := decode.SortedKeys(all)
	v.encodedRoles = decode.AppendCBORHead(nil, 5, uint64(len(identities)))
	for _, who := range identities {
		v.encodedRoles = append(decode.AppendCBORHead(v.encodedRoles, 2, 32), who[:]...)
		v.encodedRoles = decode.AppendCBORHead(v.encodedRoles, 0, uint64(all[who]))
	}
	return v.encodedRoles
}
