package finality

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// stallDefect returns the known defect that explains why no checkpoint after the tip covers an operation, or nil.
func (c *Checker) stallDefect(o *model.Operation, tip *model.Checkpoint) *truth.KnownGap {
	return cmp.Or(c.openForceDefect(o, tip), c.slowDiskDefect(tip.Voters))
}

// openForceDefect returns the known defect of a voter that explains why no checkpoint covers an operation, or nil.
func (c *Checker) openForceDefect(o *model.Operation, tip *model.Checkpoint) (defect *truth.KnownGap) {
	if !o.IsForce() {
		return nil
	}
	for _, m := range tip.Voters.Members {
		h := hostOf(m)
		defect = cmp.Or(defect, truth.GapIn(c.History.Truth.Host(h), c.History.Lives[h], truth.LeavesForcesOpen))
	}
	return defect
}

// slowDiskDefect returns the known defect by which some voters certify nothing on this run's disks, or nil.
func (c *Checker) slowDiskDefect(voters model.Voters) *truth.KnownGap {
	const slowCommit = 2500 * time.Millisecond // two of them outdate a proposal
	if c.History.Truth.Node.DiskStrict <= slowCommit {
		return nil
	}
	return c.History.VotersGap(voters, truth.OutrunsSlowDisks)
}

// clockDefect returns the known defect by which the makers of a checkpoint may have given it a wrong time, or nil.
func (c *Checker) clockDefect(x *model.Checkpoint) *truth.KnownGap {
	return c.History.MakersGap(x, truth.TrustsWrongClocks)
}
