package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// effectState holds the second decision: which admitted operations are void, given everything admitted so far.
type effectState struct {
	done       int         // number of operations evaluated
	all        uint32      // handle of the set of rights operations evaluated
	resolution *resolution // over that set
	forked     bitset      // grants and delegations in a fork
	hasFork    bool        // some chain has forked
	revision   uint64      // how often the resolution was computed
	stale      bool        // all or forked has grown since the resolution was computed
	voided     bitset      // void operations
	overQuota  bitset      // the void writes that exceed the quota; only a checkpoint can undo this
	accounts   []account   // by identity, under a quota
	chains     []chainState
	extra      map[uint32][]uint32 // by forked chain; see chain
	branches   map[uint32][]uint32 // by identity: the chains that another began, and that it has forked at seq 1
	changed    []uint32            // operations whose status the current call changed
	roleMemo   map[uint64]Role
	roles      []byte // cached result of Inspect; nil once the resolution changes
	final      finalState
}

// chain holds the operations of one (device, incarnation). Below fork it is linear: each operation precedes the next.
type chain struct {
	line  []uint32 // by seq-1: the first operation to arrive; the evaluated prefix of the source's line
	extra []uint32 // further operations with a seq that line already has
	fork  uint32   // the lowest seq with two operations; 0 if there is none
}

// chainState is what a space stores of every chain.
type chainState struct {
	length, fork uint32 // see chain
	previous     uint32 // 1 + the chain that its author began before, or 0
}

// chain returns the evaluated part of a chain.
func (s *space) chain(n uint32) chain {
	c := s.effect.chains[n]
	return chain{line: s.source.line(n)[:c.length], extra: s.effect.extra[n], fork: c.fork}
}

// chainsOf returns the chains that contain the evaluated operations of an identity.
func (s *space) chainsOf(x uint32) (all []uint32) {
	for n := s.identity(x).lastChain; n != 0; n = s.effect.chains[n-1].previous {
		all = append(all, n-1)
	}
	slices.Reverse(all)
	return append(all, s.effect.branches[x]...)
}

func newEffectState() effectState {
	return effectState{resolution: &resolution{}, roleMemo: map[uint64]Role{}, extra: map[uint32][]uint32{}, branches: map[uint32][]uint32{}}
}

// precedes reports whether operation a is in the causal past of b.
type precedes func(a, b uint32) bool

// evaluate processes the indexed operations up to and including n, one at a time. It returns, in ascending order, those
// that became void or took effect again, which may include n.
func (s *space) evaluate(n uint32, before precedes) []uint32 {
	f := &s.effect
	f.changed = nil
	for f.done <= int(n) {
		i := uint32(f.done)
		f.done++
		o := s.opInfo(i)
		counted := f.all
		if k := o.rightsOp; k != 0 {
			f.all, f.stale = s.sets.add(f.all, k-1), true
		}
		s.addToChain(i, &o)
		if f.stale {
			s.reevaluate(s.sets.all[counted], before)
		}
		if s.isCertificate(i) {
			s.applyCertificate(i, before)
			continue
		}
		if o.rightsOp == 0 && s.voidOnArrival(i, &o, before) {
			f.mark(i, true)
		}
		if o.rightsOp == 0 && s.hasQuota(o.author, o.set) {
			s.charge(i, &o)
		}
	}
	slices.Sort(f.changed)
	return slices.Compact(f.changed)
}

// mark records whether an operation is void.
func (f *effectState) mark(i uint32, void bool) {
	if f.voided.has(i) == void {
		return
	}
	if f.changed = append(f.changed, i); void {
		f.voided.set(i)
	} else {
		f.voided.unset(i)
	}
}

// addToChain adds an operation to its chain. If that forks the chain, everything from the fork onward is void.
func (s *space) addToChain(i uint32, o *opInfo) {
	f := &s.effect
	f.chains = grow(f.chains, o.chain)
	c, p := &f.chains[o.chain], s.identity(o.author)
	if c.length == 0 {
		c.previous, p.lastChain = p.lastChain, o.chain+1
	} else if o.seq == 1 && !slices.Contains(s.chainsOf(o.author), o.chain) {
		f.branches[o.author] = append(f.branches[o.author], o.chain)
	}
	duplicate := o.seq <= c.length
	if duplicate {
		f.extra[o.chain] = append(f.extra[o.chain], i)
	} else {
		c.length = o.seq // parents are admitted first, so seq is the next one
	}
	if c.fork != 0 && o.seq >= c.fork {
		s.voidForked(i)
		return
	}
	if !duplicate {
		return
	}
	c.fork = o.seq
	f.hasFork = true
	s.voidBranches(s.chain(o.chain))
}

// voidBranches voids a chain from its fork onward.
func (s *space) voidBranches(c chain) {
	for _, j := range c.line[c.fork-1:] {
		s.voidForked(j)
	}
	for _, j := range c.extra {
		s.voidForked(j)
	}
}

// voidForked voids an operation in a fork. The genesis and operations that end rights stay valid; otherwise their
// author could silently undo them by forking.
func (s *space) voidForked(i uint32) {
	if s.isCertificate(i) {
		return
	}
	f, k := &s.effect, s.runs.of(i).rightsOp
	if k == 0 {
		if !s.isFinal(i) {
			f.mark(i, true)
		}
		return
	}
	r := &s.rightsOps[k-1]
	if r.kind != kindGrant && r.kind != kindDelegate {
		return
	}
	if r.appoints() {
		return // the space may have been handed over
	}
	f.forked.set(k - 1)
	f.stale = true
}

// voidOnArrival reports whether a newly admitted write is void from the start, ignoring forks.
func (s *space) voidOnArrival(i uint32, o *opInfo, before precedes) bool {
	p := s.identity(o.author)
	past := s.sets.all[o.set]
	for _, r := range p.revokes {
		concurrent := s.rightsOps[r].at < i && !past.has(r) // it arrived earlier, so it cannot follow the write
		if concurrent && s.rightsOps[r].keeps == None && s.effect.resolution.effective(removal{r, o.author}) == yes {
			return true
		}
	}
	return len(p.grants)+len(p.revokes)+len(p.scopedGrants) > 0 && s.unauthorized(i, o, before)
}

// reevaluate recomputes the resolution. It then reviews the writes of every identity for which the result differs from
// the previous one, which covered the rights operations in counted.
func (s *space) reevaluate(counted bitset, before precedes) {
	f := &s.effect
	was, all := f.resolution, s.sets.all[f.all]
	if len(f.forked) == 0 {
		f.resolution = s.resolutionOf(f.all)
	} else {
		f.resolution = s.decide(all, f.forked, f.final.resolution)
	}
	f.stale, f.roles = false, nil
	f.revision++
	clear(f.roleMemo)
	all.each(func(k uint32) {
		switch r := &s.rightsOps[k]; r.kind {
		case kindGrant, kindDelegate:
			if counted.has(k) && was.valid(k) != f.resolution.valid(k) {
				for _, x := range s.withDelegates(r.targets) {
					s.reviewWrites(x, func(i uint32) bool { return i < r.at && !s.renewable(x) }, before)
				}
			}
			if !counted.has(k) {
				s.reviewRenewed(k, before)
			}
			f.mark(r.at, f.resolution.valid(k) == no)
		case kindRevoke:
			void := true
			for _, x := range r.targets {
				binds := f.resolution.effective(removal{k, x}) == yes
				if void = void && !binds; binds != (counted.has(k) && was.effective(removal{k, x}) == yes) {
					s.reviewEnded(r, []uint32{x}, before)
				}
			}
			f.mark(r.at, void)
		case kindRecall:
			if !counted.has(k) {
				s.reviewEnded(r, s.recalledHolders(k), before)
			}
		case kindTime, kindEpoch:
			if !counted.has(k) || was.valid(k) != f.resolution.valid(k) {
				s.reviewEnded(r, s.expiringHolders(r), before)
			}
			f.mark(r.at, f.resolution.valid(k) == no)
		}
	})
}

// reviewEnded reviews the writes of the given identities and their delegates that are not in the causal past of r.
func (s *space) reviewEnded(r *rightsOp, identities []uint32, before precedes) {
	for _, x := range s.withDelegates(identities) {
		s.reviewWrites(x, func(i uint32) bool { return before(i, r.at) }, before)
	}
}

// reviewWrites re-evaluates the writes of x, walking each of its chains backward to the first unaffected operation. A
// revoke therefore costs in proportion to what it voids.
func (s *space) reviewWrites(x uint32, unaffected func(i uint32) bool, before precedes) {
	s.review(x, s.writesOf(x, unaffected), before)
}

// writesOf returns the writes of x that are neither in a fork nor over the quota, from the end of each chain back to its
// last operation that is unaffected or final.
func (s *space) writesOf(x uint32, unaffected func(i uint32) bool) (writes []uint32) {
	f := &s.effect
	for _, n := range s.chainsOf(x) {
		c := s.chain(n)
		line := c.line
		if c.fork != 0 {
			line = line[:c.fork-1]
		}
		for _, i := range slices.Backward(line) {
			if unaffected(i) {
				break
			}
			if s.isFinal(i) {
				break
			}
			if s.runs.of(i).rightsOp == 0 && !f.overQuota.has(i) && !s.isCertificate(i) {
				writes = append(writes, i)
			}
		}
	}
	return writes
}

// review re-evaluates some results of writesOf.
func (s *space) review(x uint32, writes []uint32, before precedes) {
	f, p := &s.effect, s.identity(x)
	for _, r := range p.revokes { // one revoke at a time, because ancestor queries are cheapest in that order
		if !s.sets.all[f.all].has(r) || s.rightsOps[r].keeps != None || f.resolution.effective(removal{r, x}) == no {
			continue
		}
		writes = slices.DeleteFunc(writes, func(i uint32) bool {
			concurrent := !s.sets.all[s.runs.of(i).set].has(r) && !before(i, s.rightsOps[r].at)
			if !concurrent || !s.decisive(i).has(r) {
				return false
			}
			f.mark(i, true)
			return true
		})
	}
	for _, i := range writes {
		o := s.opInfo(i)
		f.mark(i, s.unauthorized(i, &o, before))
	}
}

// unauthorized reports whether, under the current resolution, neither the author's role in the write's causal past nor
// a scoped grant allows the write. Its callers have dealt with the concurrent revokes that leave nothing.
func (s *space) unauthorized(i uint32, o *opInfo, before precedes) bool {
	key := uint64(o.set)<<32 | uint64(o.author)
	role, ok := s.effect.roleMemo[key]
	if !ok {
		role, _ = s.role(o.author, s.sets.all[o.set], s.effect.resolution)
		s.effect.roleMemo[key] = role
	}
	isDevice := len(s.identities[o.author].acceptances) > 0 && s.linkAt(o.author, o.set).binds(o.author)
	if role >= Member && !s.identities[o.author].demoted && !isDevice {
		return false
	}
	c := s.claimFor(i, o, before)
	return !s.hasScopedGrant(o.author, &c) && (s.underV1(i) || !s.renewed(o.author, &c))
}

// claimFor returns the claim that an evaluated write needs.
func (s *space) claimFor(i uint32, o *opInfo, before precedes) claim {
	c := s.claimNow()
	c.role, c.past = Member, s.sets.all[o.set]
	c.all = s.decisive(i)
	c.link = s.linkAt(o.author, o.set)
	c.deed = func() *op.Deed { return s.source.deed(i) }
	c.followsWrite = func(r *rightsOp) bool { return r.at > i && before(i, r.at) }
	return c
}

// claimNow returns a claim based on all evaluated operations.
func (s *space) claimNow() claim {
	all := s.sets.all[s.effect.all]
	return claim{past: all, all: all, resolution: s.effect.resolution}
}

// roleNow returns the role of an identity according to all evaluated operations that are not void.
func (s *space) roleNow(x uint32) Role { return s.roleBy(x, s.claimNow()) }
