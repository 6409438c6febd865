package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// CoreUnion is HonestUnion for the replicas in the core: the operations on which those must converge.
func (b *History) CoreUnion(s *Snapshot) []container.Bitset {
	if !b.Truth.HasLastingFaults() {
		return b.HonestUnion(s)
	}
	outside := func(k Replica) bool { return !b.Truth.InCore(k.Host) }
	return b.HonestUnion(&Snapshot{Replicas: slices.DeleteFunc(slices.Clone(s.Replicas), outside)})
}

// CoreLacksQuorum reports whether lasting faults leave too few hosts for a host's writes in a space to become durable.
func (b *History) CoreLacksQuorum(author sim.HostID, space decode.Key) bool {
	if !b.Truth.HasLastingFaults() {
		return false
	}
	placements := b.PlacementsInForce(author, space)
	if len(placements) > 0 {
		return slices.ContainsFunc(placements, b.coreLacksBeacons)
	}
	replicas := 0
	for i := range b.Truth.Hosts {
		h := &b.Truth.Hosts[i]
		if h.Honest && b.Truth.InCore(sim.HostID(i+1)) && slices.Contains(h.Spaces, [32]byte(space)) {
			replicas++
		}
		if replicas > b.Truth.Receipts {
			return false
		}
	}
	return true
}

// coreLacksBeacons reports whether lasting faults keep a placement from its quorum. A beacon that lost its disk counts only
// if it can recover, which takes an intact majority.
func (b *History) coreLacksBeacons(p *PlacementProposal) bool {
	if container.CountFunc(p.Beacons, b.Truth.InCore) == len(p.Beacons) {
		return false
	}
	serves := func(h sim.HostID) bool { return b.Truth.Host(h).Honest && b.Truth.InCore(h) }
	isIntact := func(h sim.HostID) bool { return serves(h) && !b.MayHaveLostDisk(h, 0) && !b.Truth.MayLackMarker(h) }
	intact := container.CountFunc(p.Beacons, isIntact)
	return !truth.QuorumMet(&p.Placement, serves) || 2*intact <= len(p.Beacons)
}

// noteLossWithoutBoot records the lost disk of a host that stays down. That of any other host shows at its next boot.
func (b *History) noteLossWithoutBoot(h sim.HostID, at time.Duration, v sim.View) {
	if !b.Truth.InCore(h) && !v.Up(h) && b.Truth.UnderFault(h, b.bootedAt[h], at, "lost-disk") {
		b.DiskLostAt[h] = at
	}
}
