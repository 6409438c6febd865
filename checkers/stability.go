package checkers

import (
	"slices"
	"time"
)

// stability is what a host told its person of causal stability, and the operations that it held then, by number.
type stability struct {
	*request
	held   bitset
	stable int
	shown  time.Duration
}

// stabilized judges, once all causes are known, that hosts called just those operations stable which each person who may write has
// signed or built on (VM-5, NODE-3). It tells how many answers had any.
func (c *convergence) stabilized() (some int) {
	for _, x := range c.stables {
		s := c.byID[x.space]
		var members bitset
		for _, o := range s.ops {
			if x.held.has(o.number) {
				members.add(o.index)
			}
		}
		if members.count() < x.held.count() {
			continue // what was lost before any sample, or what policy has to speak of
		}
		if want := s.stable(members); x.stable != want {
			c.fail(x.shown, x.event, "host %d says for request %d that all writers have seen %d operations, and their signatures prove it of %d", x.host, x.id, x.stable, want)
		} else if want > 0 {
			some++
		}
	}
	return some
}

// stable counts the operations of a set, given by index, that are stable in it.
func (s *space) stable(members bitset) int {
	stable, signed := members.members(), map[key][]*operation{}
	for _, i := range stable {
		o := s.ops[i]
		signed[o.author] = append(signed[o.author], o)
	}
	v := s.whole(members)
	role := v.roleIn(v.rules)
	for _, who := range s.people() {
		if len(stable) > 0 && role(who) >= member {
			seen := s.pastOf(&operation{causes: signed[who]})
			stable = slices.DeleteFunc(stable, func(i int) bool { return !seen.has(i) })
		}
	}
	return len(stable)
}
