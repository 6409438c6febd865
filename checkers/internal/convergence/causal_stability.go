package convergence

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// stability is what a host told its person of causal stability, and the operations that it held then, by number.
type stability struct {
	*model.Request
	held   container.Bitset
	stable int
	shown  time.Duration
}

// stabilized judges, once all causes are known, that hosts called just those operations stable which each person who may write has
// signed or built on (VM-5, NODE-3). It tells how many answers had any.
func (c *Checker) stabilized() (some int) {
	for _, x := range c.stables {
		s := c.SpaceByID[x.Space]
		var members container.Bitset
		for _, o := range s.Ops {
			if x.held.Has(o.Number) {
				members.Add(o.Index)
			}
		}
		if members.Count() < x.held.Count() {
			continue // what was lost before any sample, or what policy has to speak of
		}
		if want := s.CountStable(members); x.stable != want {
			c.Fail(x.shown, x.Event, "host %d says for request %d that all writers have seen %d operations, and their signatures prove it of %d", x.Host, x.ID, x.stable, want)
		} else if want > 0 {
			some++
		}
	}
	return some
}
