package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// tune draws the settings of the network, the disks and the nodes that earlier versions leave at their defaults. Most runs keep
// each default.
func (x *draft) tune(s *spec.Scenario) {
	s.Network.Duplicate = x.Maybe("duplicates", 6, 1, 10)
	s.Network.Reorder = x.Maybe("reordering", 6, 1, 10)
	if x.OneIn("other disks", 4) {
		s.Disk.Strict = x.Time("commit", time.Millisecond, 40*time.Millisecond)
	}
	n := &s.Node
	if n.Page > 0 {
		n.Page = needs.Pick(x, "page", 16, 16, 23, 64)
	}
	if n.Fanout > 0 {
		n.Fanout = needs.Pick(x, "fanout", 2, 2, 3, 6)
	}
	if x.OneIn("other gossip interval", 6) {
		n.Gossip = x.Time("gossip", 500*time.Millisecond, 3*time.Second)
	}
	if x.OneIn("single receipt", 8) {
		n.Receipts = 1
	}
	if x.old.build != "" { // compiled releases lack some of the further settings
		return
	}
	if x.OneIn("other membership", 6) {
		n.Membership = spec.Membership{Passive: x.Int("passive view", 4, 30), Cycle: x.Time("shuffle", 2*time.Second, 10*time.Second)}
	}
	if x.OneIn("other broadcast", 5) {
		x.tuneBroadcast(n)
	}
}

func (x *draft) tuneBroadcast(n *spec.Node) {
	b := &n.Broadcast
	b.Timeout = x.Time("timeout", 200*time.Millisecond, 2*time.Second)
	b.Unbatched = x.OneIn("unbatched", 2)
	if !b.Unbatched {
		b.Batch = x.Time("batch", 20*time.Millisecond, 400*time.Millisecond)
	}
	switch n.Strategy {
	case "": // Plumtree
		b.Threshold = x.Int("threshold", 0, 3)
	case "gossipsub":
		b.NoIDontWant = x.OneIn("version 1.1", 2)
	}
}
