package model

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// MayUndo reports whether correct nodes may let a forced checkpoint undo the reply final to a request. That is so if the reply rested
// on a former owner's force or on one side of a conflict, or if a quorum continued the force without knowing of its checkpoint.
func (b *History) MayUndo(force *Operation, r *Request) bool {
	o := b.Ops[r.Op]
	if o == nil || !b.Resolve(o) || o.Index < 0 || !b.Resolve(force) || force.Proves == nil {
		return false
	}
	s, forced := force.Space, force.Proves
	certified := slices.DeleteFunc(slices.Clone(s.Checkpoints), func(c *Checkpoint) bool { return !c.IsCertified() })
	isAccused := s.isAccused(forced, certified)
	isContinued := slices.ContainsFunc(certified, func(c *Checkpoint) bool { return c.Extends(forced) })
	return slices.ContainsFunc(b.certified[r.Host], func(x appliedCheckpoint) bool {
		c := x.certificate.Proves
		switch {
		case c == nil || x.certificate.Space != s || x.from > r.FinalAt:
			return false
		case !c.Cut.Has(o.Index) || forced.Extends(c):
			return false
		case c.Extends(forced):
			return isAccused
		}
		return c.followsConflict() || isContinued && !isAccused && !b.hadGoneOn(forced, c)
	})
}

// followsConflict reports whether voters have certified a rival of a checkpoint, or of an ancestor in its term.
func (c *Checkpoint) followsConflict() bool {
	for ; c.IsCertified(); c = c.Parent {
		if container.CountFunc(c.Parent.Children, (*Checkpoint).IsCertified) > 1 {
			return true
		}
	}
	return false
}

// hadGoneOn reports whether so many honest voters of a forced checkpoint had another one first, in each boot in which they had
// the forced one, that the rest is no quorum.
func (b *History) hadGoneOn(forced, other *Checkpoint) bool {
	mayContinue := func(m Voter) bool {
		h := sim.HostOf(step.Addr(m.Addr))
		for i, x := range b.certified[h] {
			isOther := func(y appliedCheckpoint) bool { return y.certificate.Proves == other && y.until == x.until }
			if x.certificate.Proves == forced && !slices.ContainsFunc(b.certified[h][:i], isOther) {
				return true
			}
		}
		return !b.Truth.Host(h).Honest
	}
	return container.CountFunc(forced.Voters.Members, mayContinue) < forced.Voters.Quorum
}
