package node

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/voting"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// hasCompletedFirstStart reports whether a beacon's disk has all records of its first start. An operator repeats
// Replication.FirstStart until it must have: a beacon that crashed before would take its disk for a lost one.
func (n *Node) hasCompletedFirstStart(disk []step.Record) bool {
	return !slices.ContainsFunc(n.journal.Logs(), func(log *journal.Log) bool {
		_, isPlaced := n.cfg.Replication.Placements[log.ID]
		lacksVotes := !log.Op(0).Charter.Voters.IsZero() && !voting.HasRecord(disk, log.ID)
		return isPlaced && (lacksVotes || !replica.IsMarkedIntact(disk, log.ID))
	})
}
