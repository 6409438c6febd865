package scenarios

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// mayHaveCheckpoints returns the spaces that have checkpoints, or would get them from the workload upgrade.
func (b *builder) mayHaveCheckpoints() map[[32]byte]bool {
	spaces := maps.Clone(b.layout.checkpoints)
	newest, _ := b.defaultCharter() // the layout has passed it
	upgrades := slices.ContainsFunc(b.scenario.Work, func(w Work) bool {
		_, isUpgrade := w.Spec.(*workload.Upgrade)
		return isUpgrade
	})
	for space := range b.layout.replication.Placements {
		spaces[space] = spaces[space] || upgrades && newest >= op.CharterV3 // an older node denies the key final
	}
	return spaces
}
