package node

import (
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
)

// attestTime has a timekeeper attest its clock once that has passed the expiry of a grant (I21). It runs first in a
// step, so that operations which the step brings count as late. They do not if the last attestation is younger than
// flushDelay or not yet on disk.
func (n *Node) attestTime() {
	if n.cfg.Timekeeper == nil || n.now.Mono < n.nextAttestAt {
		return
	}
	now := op.Tick(max(0, n.now.Wall.Milliseconds()))
	for _, l := range n.journal.Logs() {
		if len(n.journal.Pending(l)) == 0 && n.rights.Overdue(l, n.keys.Identity(), now) {
			// If this fails, the attestation stays overdue and is tried again.
			_ = n.author(l.ID, &op.Draft{Kind: op.RightsTime, Args: now.Args()}, replica.Unasked)
			n.nextAttestAt = n.now.Mono + flushDelay
		}
	}
}
