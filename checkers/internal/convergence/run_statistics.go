package convergence

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Kinds counts the operations that honest hosts admitted, by kind.
func (c *Checker) Kinds() map[string]int {
	n := map[string]int{}
	for _, o := range c.admitted() {
		n[o.Kind]++
	}
	return n
}

// Authors counts the identities that wrote them.
func (c *Checker) Authors() int {
	who := map[decode.Key]bool{}
	for _, o := range c.admitted() {
		who[o.Author] = true
	}
	return len(who)
}

func (c *Checker) admitted() (all []*model.Operation) {
	for _, s := range c.Spaces {
		for _, o := range s.Ops {
			if o.Admitted {
				all = append(all, o)
			}
		}
	}
	return all
}
