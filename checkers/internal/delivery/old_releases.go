package delivery

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// inheritsNoPeers reports whether a boot is the first after an upgrade from a build that saved no peers.
func (d *Checker) inheritsNoPeers(h sim.HostID, life uint32) bool {
	forgets := func(life uint32) bool {
		return truth.ReleaseIn(d.History.Truth.Host(h), life).Has(truth.NoRememberedPeers)
	}
	return life > 1 && forgets(life-1) && !forgets(life)
}
