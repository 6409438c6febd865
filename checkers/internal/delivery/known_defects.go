package delivery

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// stragglerDefect returns the known defect that explains why a host has not caught up from a peer, or nil.
func (d *Checker) stragglerDefect(h sim.HostID, p *knownPeer) *truth.KnownGap {
	if p.active || p.added >= d.bootedAt[h] {
		return nil
	}
	return truth.GapIn(d.History.Truth.Host(h), d.History.Lives[h], truth.NoRememberedPeers)
}
