package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// effect is the second verdict: which admitted operations take no effect, over all that is admitted.
type effect struct {
	done     int       // operations taken into account
	all      uint32    // handle of the rules taken into account
	verdict  *verdict  // over these
	forked   bitset    // grants in a fork
	stale    bool      // all or forked have grown since the verdict
	struck   bitset    // operations that are void
	beyond   bitset    // writes among these that the quota voids, for ever
	accounts []account // by identity, under a quota
	chains   []chain
	changed  []uint32 // by the running call
	roleMemo map[uint64]Role
	roles    []byte // of all, as Inspect answers; nil once the verdict is another
}

// chain holds the operations of one (device, incarnation). Below fork it is one line, each the next one's past.
type chain struct {
	line  []uint32 // by seq-1: the first that came; the ledger's, as far as taken into account
	extra []uint32 // other operations of a seq that the line has already
	fork  uint32   // the least seq with two operations; 0 while there is none
}

func newEffect() effect { return effect{verdict: &verdict{}, roleMemo: map[uint64]Role{}} }

// before tells whether operation a is in the causal past of b.
type before func(a, b uint32) bool

// settle takes the learned operations up to and including n into account, one by one, and returns those which thereby
// became void or take effect again, ascending; n itself may be among them.
func (s *space) settle(n uint32, before before) []uint32 {
	f := &s.effect
	f.changed = nil
	for f.done <= int(n) {
		i := uint32(f.done)
		f.done++
		o := s.slot(i)
		counted := f.all
		if k := o.rule; k != 0 {
			f.all, f.stale = s.sets.add(f.all, k-1), true
		}
		s.place(i, &o)
		if f.stale {
			s.rejudge(s.sets.all[counted], before)
		}
		if o.rule == 0 && s.lost(i, &o, before) {
			f.mark(i, true)
		}
		if o.rule == 0 && s.rationed(o.author) {
			s.charge(i, &o)
		}
	}
	slices.Sort(f.changed)
	return slices.Compact(f.changed)
}

// mark says whether an operation is void.
func (f *effect) mark(i uint32, void bool) {
	if f.struck.has(i) == void {
		return
	}
	if f.changed = append(f.changed, i); void {
		f.struck.set(i)
	} else {
		f.struck.unset(i)
	}
}

// place puts an operation in its chain. If that forks the chain, all of it from the fork on is void.
func (s *space) place(i uint32, o *slot) {
	f := &s.effect
	f.chains = grow(f.chains, o.chain)
	c, p := &f.chains[o.chain], s.person(o.author)
	if o.seq == 1 && !slices.Contains(p.chains, o.chain) {
		p.chains = append(p.chains, o.chain)
	}
	twin := o.seq <= uint32(len(c.line))
	if twin {
		c.extra = append(c.extra, i)
	} else {
		c.line = s.ledger.line(o.chain)[:o.seq] // a cause is admitted first, so seq is the next one
	}
	if c.fork != 0 && o.seq >= c.fork {
		s.strike(i)
		return
	}
	if !twin {
		return
	}
	c.fork = o.seq
	for _, j := range c.line[c.fork-1:] {
		s.strike(j)
	}
	for _, j := range c.extra {
		s.strike(j)
	}
}

// strike voids an operation in a fork. The genesis stays, and so does whatever takes a right: else its author could undo it unseen.
func (s *space) strike(i uint32) {
	f, k := &s.effect, s.runs.of(i).rule
	if k == 0 {
		f.mark(i, true)
		return
	}
	r := &s.rules[k-1]
	if r.deed != grants && r.deed != delegates {
		return
	}
	f.forked.set(k - 1)
	f.stale = true
}

// lost tells whether a newly admitted write is void from the start, forks apart.
func (s *space) lost(i uint32, o *slot, before before) bool {
	p := s.person(o.author)
	past := s.sets.all[o.set]
	for _, r := range p.revokes {
		if s.rules[r].at < i && !past.has(r) && s.effect.verdict.binds(removal{r, o.author}) == yes { // it came earlier, so it is concurrent
			return true
		}
	}
	return len(p.gifts)+len(p.revokes)+len(p.passes) > 0 && s.disowned(i, o, before)
}

// rejudge finds the verdict anew, and looks again at the writes of those for whom it differs from that over the rules counted before.
func (s *space) rejudge(counted bitset, before before) {
	f := &s.effect
	was, all := f.verdict, s.sets.all[f.all]
	if len(f.forked) == 0 {
		f.verdict = s.within(f.all)
	} else {
		f.verdict = s.decide(all, f.forked)
	}
	f.stale, f.roles = false, nil
	clear(f.roleMemo)
	all.each(func(k uint32) {
		switch r := &s.rules[k]; r.deed {
		case grants, delegates:
			if counted.has(k) && was.stands(k) != f.verdict.stands(k) {
				for _, x := range s.delegates(r.named) {
					s.review(x, func(i uint32) bool { return i < r.at }, before)
				}
			}
			f.mark(r.at, f.verdict.stands(k) == no)
		case revokes:
			void := true
			for _, x := range r.named {
				binds := f.verdict.binds(removal{k, x}) == yes
				if void = void && !binds; binds != (counted.has(k) && was.binds(removal{k, x}) == yes) {
					s.ended(r, []uint32{x}, before)
				}
			}
			f.mark(r.at, void)
		case recalls:
			if !counted.has(k) {
				s.ended(r, s.stripped(k), before)
			}
		case attests, begins:
			if !counted.has(k) {
				s.ended(r, s.expiring(r), before)
			}
		}
	})
}

// ended reviews what some people and their delegates wrote, as far as a rule does not follow it.
func (s *space) ended(r *rule, people []uint32, before before) {
	for _, x := range s.delegates(people) {
		s.review(x, func(i uint32) bool { return before(i, r.at) }, before)
	}
}

// review judges the writes of x again, in each of her chains from the end back to the first that is spared. So a revoke costs by what it
// voids.
func (s *space) review(x uint32, spared func(i uint32) bool, before before) {
	f, p := &s.effect, s.person(x)
	var writes []uint32
	for _, n := range p.chains {
		c := &f.chains[n]
		line := c.line
		if c.fork != 0 {
			line = line[:c.fork-1]
		}
		for _, i := range slices.Backward(line) {
			if spared(i) {
				break
			}
			if s.runs.of(i).rule == 0 && !f.beyond.has(i) {
				writes = append(writes, i)
			}
		}
	}
	for _, r := range p.revokes { // one revoke after the other: that is how pasts are cheap to ask about
		if !s.sets.all[f.all].has(r) || f.verdict.binds(removal{r, x}) == no {
			continue
		}
		writes = slices.DeleteFunc(writes, func(i uint32) bool {
			overtaken := !s.sets.all[s.runs.of(i).set].has(r) && !before(i, s.rules[r].at)
			if overtaken {
				f.mark(i, true)
			}
			return overtaken
		})
	}
	for _, i := range writes {
		o := s.slot(i)
		f.mark(i, s.disowned(i, &o, before))
	}
}

// disowned tells whether the author's role in the past of a write, by the verdict over all, does not allow it, nor does a pass.
func (s *space) disowned(i uint32, o *slot, before before) bool {
	key := uint64(o.set)<<32 | uint64(o.author)
	role, ok := s.effect.roleMemo[key]
	if !ok {
		role, _ = s.role(o.author, s.sets.all[o.set], s.effect.verdict)
		s.effect.roleMemo[key] = role
	}
	if role >= Member {
		return false
	}
	c := s.claimNow()
	c.role, c.past = Member, s.sets.all[o.set]
	c.deed = func() *op.Deed { return s.ledger.deed(i) }
	c.later = func(r *rule) bool { return r.at > i && before(i, r.at) }
	return !s.holds(o.author, &c)
}

// claimNow is a claim by all operations taken into account.
func (s *space) claimNow() claim {
	all := s.sets.all[s.effect.all]
	return claim{past: all, all: all, verdict: s.effect.verdict}
}

// roleNow is the role of an identity by all operations taken into account and not void.
func (s *space) roleNow(x uint32) Role { return s.roleBy(x, s.claimNow()) }
