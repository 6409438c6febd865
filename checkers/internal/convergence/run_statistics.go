package convergence

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Kinds counts the operations that honest hosts admitted, by kind.
func (c *Checker) Kinds() map[string]int {
	n := map[string]int{}
	for _, o := range c.admittedOps() {
		n[o.Kind]++
	}
	return n
}

// Authors counts the identities that wrote the operations that honest hosts admitted.
func (c *Checker) Authors() int {
	authors := map[decode.Key]bool{}
	for _, o := range c.admittedOps() {
		authors[o.Author] = true
	}
	return len(authors)
}

func (c *Checker) admittedOps() (all []*model.Operation) {
	for _, s := range c.History.Spaces {
		for _, o := range s.Ops {
			if o.Admitted {
				all = append(all, o)
			}
		}
	}
	return all
}
