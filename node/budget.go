package node

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// estimatePeriod is the interval at which a node that knows its quota refreshes its storage estimate.
const estimatePeriod = time.Second

// startBudget gives a node of release 4 or later a storage budget. A beacon needs none: it has no user to reserve space
// for, and may evict nothing.
func (n *Node) startBudget(in *step.Boot) {
	if n.cfg.Kernel.DiskFormat() >= 2 && n.cfg.Replication.Beacon == 0 {
		n.journal.StartBudget(in)
	}
}

// accountCommits runs at the end of every step, so the commits of all layers count against the budget.
func (n *Node) accountCommits() {
	if n.journal != nil && n.journal.Account(n.out) {
		n.scheduler.Soon(refreshEstimate, estimatePeriod, n.out)
	}
}
