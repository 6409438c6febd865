package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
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
// A Byzantine beacon that can keep the others from recovering counts as such a fault.
func (b *History) CoreLacksQuorum(author sim.HostID, space decode.Key) bool {
	if !b.Truth.HasLastingFaults() && !b.HasByzantine {
		return false
	}
	placements := b.PlacementsInForce(author, space)
	if len(placements) > 0 {
		return slices.ContainsFunc(placements, b.coreLacksBeacons)
	}
	if !b.Truth.HasLastingFaults() {
		return false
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

// coreLacksBeacons reports whether lasting faults keep a placement from its quorum.
func (b *History) coreLacksBeacons(p *PlacementProposal) bool {
	if b.RecoveryIsBlocked(p) {
		return true
	}
	return container.CountFunc(p.Beacons, b.Truth.InCore) < len(p.Beacons) && container.CountFunc(p.Beacons, b.keepsServing) < p.Acks
}

// RecoveryIsBlocked reports whether a beacon of a placement may have lost its disk and be unable to recover. That takes an intact
// majority, or true answers from all beacons.
func (b *History) RecoveryIsBlocked(p *PlacementProposal) bool {
	isIntact := func(h sim.HostID) bool {
		return b.keepsServing(h) && !b.MayHaveLostDisk(h, 0) && !b.Truth.MayLackMarker(h)
	}
	all := len(p.Beacons)
	serving := container.CountFunc(p.Beacons, b.keepsServing)
	intact := container.CountFunc(p.Beacons, isIntact)
	canRecover := serving == all || 2*intact > all
	return intact < serving && !canRecover
}

func (b *History) keepsServing(beacon sim.HostID) bool {
	return b.Truth.Host(beacon).Honest && b.Truth.InCore(beacon)
}

// noteLossWithoutBoot records the lost disk of a host that stays down. That of any other host shows at its next boot.
func (b *History) noteLossWithoutBoot(h sim.HostID, at time.Duration, v sim.View) {
	if !b.Truth.InCore(h) && !v.Up(h) && b.Truth.UnderFault(h, b.bootedAt[h], at, "lost-disk") {
		b.DiskLostAt[h] = at
	}
}
