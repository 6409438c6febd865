package finality

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// In a space that was founded before op.CharterV3, the root has no voters, and its children are upgrades. Of concurrent
// upgrades the one counts that has a successor. Upgrades with the same voters share one election of that successor, so only one
// gets any, and a late upgrade undoes no checkpoint. Until then, and without voters, the greatest counts.

// AtUpgrade returns the index of a log that has had none, for the entries before its first upgrade.
func AtUpgrade(log *journal.Log, upgrade uint32) *Index {
	x := newIndex(log, op.Voters{})
	x.through = slices.Repeat(x.through, int(upgrade))
	x.cover = append(x.cover, make([]*Point, upgrade-1)...)
	return x
}

// Election identifies the agreement on the successor of a checkpoint.
func (p *Point) Election() op.CheckpointID {
	if p.Upgrade {
		return p.election
	}
	return p.ID
}

// compareUpgrades orders by election first, because a voter never returns to a lesser one.
func compareUpgrades(a, b *Point) int {
	return cmp.Or(
		cmp.Compare(min(len(a.Voters.Members), 1), min(len(b.Voters.Members), 1)),
		bytes.Compare(a.election[:], b.election[:]),
		bytes.Compare(a.ID[:], b.ID[:]),
	)
}

// hasVoters reports whether the genesis or an upgrade in the set has named any.
func (k *Known) hasVoters() bool {
	return slices.ContainsFunc(k.Tips, func(tip *Point) bool { return !tip.Voters.IsZero() })
}

// NeedsCover reports whether an operation calls for a checkpoint. A certificate does only if it is an upgrade or forced.
func NeedsCover(o *op.Operation) bool {
	return o.Certified == nil || o.IsUpgrade() || o.Certified.Term != 0
}
