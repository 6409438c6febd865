package model

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
)

// IsForce reports whether an operation is the certificate of a forced checkpoint.
func (o *Operation) IsForce() bool { return o.Certificate != nil && o.Certificate.Value.Term != 0 }

// IsCertified reports whether voters have agreed on a checkpoint.
func (c *Checkpoint) IsCertified() bool { return c.Height > 0 && c.Term == 0 && !c.IsUpgrade() }

// Extends reports whether another checkpoint is this one or its ancestor.
func (c *Checkpoint) Extends(other *Checkpoint) bool {
	for c != nil && c.pathStart.Number > other.Number {
		c = c.pathStart.Parent
	}
	return c != nil && other.Number <= c.Number
}

// unforced returns the nearest of a checkpoint and its ancestors that is not forced.
func (c *Checkpoint) unforced() *Checkpoint {
	for c.Term != 0 {
		c = c.Parent
	}
	return c
}

// Certified returns a chain up to its last checkpoint on which voters have agreed. The rest promises nothing.
func (c Chain) Certified() Chain {
	for len(c) > 1 && !c.Last().IsCertified() {
		c = c[:len(c)-1]
	}
	return c
}

// eligible returns some checkpoints without the branches that former owners have forced, and then without the forced
// checkpoints that are overtaken. Only a branch that no other accuses is evidence of a departure.
func (s *Space) eligible(proven container.Bitset) container.Bitset {
	if len(s.forced) == 0 {
		return proven
	}
	unaccused := s.withoutForces(proven, proven, s.isAccused)
	rest := s.withoutForces(proven, unaccused, s.isAccused)
	return s.withoutForces(rest, rest, isOvertaken)
}

// withoutForces removes the forced checkpoints that fail a test, and their descendants. The test gets the last checkpoint that is not
// forced of each branch of the evidence.
func (s *Space) withoutForces(proven, evidence container.Bitset, fails func(*Checkpoint, []*Checkpoint) bool) container.Bitset {
	isEvidence := func(c *Checkpoint) bool { return evidence.Has(c.Number) }
	var ends []*Checkpoint
	for n := 0; n < len(s.Checkpoints); {
		c := s.followRun(s.Checkpoints[n], evidence)
		n = c.Number + 1
		if isEvidence(c) && !slices.ContainsFunc(c.Children, isEvidence) {
			ends = append(ends, c.unforced())
		}
	}
	var rest container.Bitset
	for n := 0; n < len(s.Checkpoints); n = s.nextRun(n) { // parents first
		c := s.Checkpoints[n]
		isReached := n == 0 || proven.Has(n) && rest.Has(c.Parent.Number)
		if isReached && (c.Term == 0 || !fails(c, ends)) {
			rest.AddRange(n, s.followRun(c, proven).Number)
		}
	}
	return rest
}

// isAccused reports whether its own ancestors or other branches show that only former owners have forced a checkpoint.
func (s *Space) isAccused(forced *Checkpoint, ends []*Checkpoint) bool {
	return !slices.ContainsFunc(forced.Certificates, func(o *Operation) bool {
		accuses := func(c *Checkpoint) bool { return !c.Extends(forced) && s.IsByFormerOwner(o, c) }
		return !accuses(forced.unforced()) && !slices.ContainsFunc(ends, accuses)
	})
}

// isOvertaken reports whether no voters have continued a forced checkpoint, and those of the term that it ends, or of a later one,
// have certified one that it misses.
func isOvertaken(forced *Checkpoint, ends []*Checkpoint) (overtaken bool) {
	ended := forced.unforced().termStart
	isCovered := func(o *Operation) bool { return forced.Cut.Has(o.Index) }
	for _, c := range ends {
		term := c.termStart
		switch {
		case c.Extends(forced):
			return false
		case !c.IsCertified() || forced.Extends(c) || slices.ContainsFunc(c.Certificates, isCovered):
		case cmp.Or(cmp.Compare(term.Term, ended.Term), bytes.Compare(term.ID[:], ended.ID[:])) >= 0:
			overtaken = true
		}
	}
	return overtaken
}
