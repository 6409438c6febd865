package model

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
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
	return b.Truth.HasLastingFaults() && !b.CanAskQuorum(author, space, b.servesSpace(space))
}

// TooFarFromReplicas reports whether, in a space without beacons, an author needs the receipt of a replica to which it can
// never connect. Other hosts forward an operation, but no receipt.
func (b *History) TooFarFromReplicas(author sim.HostID, space decode.Key) bool {
	serves := b.servesSpace(space)
	if len(b.PlacementsInForce(author, space)) > 0 || b.CanAskQuorum(author, space, serves) {
		return false
	}
	isTooFar := func(h sim.HostID) bool {
		wouldServe := serves(h) || slices.Contains(b.Truth.CutOffByDistance(space), h)
		return h != author && wouldServe && b.Truth.TooFarApart(author, h)
	}
	return slices.ContainsFunc(b.Truth.HostsOf(space), isTooFar)
}

// servesSpace returns a test for the honest replicas of a space that are in the core.
func (b *History) servesSpace(space decode.Key) func(sim.HostID) bool {
	return func(h sim.HostID) bool {
		return b.Truth.Serves(h) && slices.Contains(b.Truth.Host(h).Spaces, [32]byte(space))
	}
}

// HasQuorum reports whether the hosts that pass a test suffice for an author's writes in a space: a quorum of each placement in
// force or, without beacons, enough other hosts for the receipts.
func (b *History) HasQuorum(author sim.HostID, space decode.Key, passes func(sim.HostID) bool) bool {
	if placements := b.PlacementsInForce(author, space); len(placements) > 0 {
		return QuorumsMet(placements, passes)
	}
	missing := b.Truth.Receipts
	for h := sim.HostID(1); missing > 0 && int(h) <= len(b.Truth.Hosts); h++ {
		if h != author && passes(h) {
			missing--
		}
	}
	return missing == 0
}

// CanAskQuorum is HasQuorum for what an author must achieve. Without beacons, it counts only the hosts that are near enough to
// connect to the author, and in a fixed topology are linked to it.
func (b *History) CanAskQuorum(author sim.HostID, space decode.Key, passes func(sim.HostID) bool) bool {
	if placements := b.PlacementsInForce(author, space); len(placements) > 0 {
		return QuorumsMet(placements, passes)
	}
	return b.HasQuorum(author, space, func(h sim.HostID) bool {
		isLinked := b.Truth.Links == nil || slices.Contains(b.Truth.Links(space, author), h)
		return isLinked && passes(h) && !b.Truth.TooFarApart(author, h)
	})
}

// SkipQuorumLost is the reason to skip what only beacons that have lost their disks' contents may have known.
const SkipQuorumLost = "a whole quorum of beacons lost what it had stored"

// QuorumLostContents reports whether, within an interval, as many beacons of one of a space's placements lost contents of their disks
// as make a quorum. No beacon then need know what that quorum had acknowledged.
func (b *History) QuorumLostContents(space decode.Key, from, to time.Duration) bool {
	s := b.SpaceByID[space]
	if s == nil {
		return false
	}
	lostContents := func(h sim.HostID) bool { return !b.Truth.Works(h, truth.DiskContents, from, to) }
	lostQuorum := func(p truth.Placement) bool { return p.Acks > 0 && truth.QuorumMet(&p, lostContents) }
	return lostQuorum(b.Truth.Spaces[s.Number].Placement) || slices.ContainsFunc(b.LaterPlacements(s), lostQuorum)
}

// QuorumsMet reports whether a quorum of each placement passes a test.
func QuorumsMet(all []*PlacementProposal, passes func(sim.HostID) bool) bool {
	return !slices.ContainsFunc(all, func(p *PlacementProposal) bool { return !truth.QuorumMet(&p.Placement, passes) })
}

// CanVote reports whether a beacon serves, and has kept its votes for a space since a time.
func (b *History) CanVote(h sim.HostID, space decode.Key, since time.Duration, v sim.View) bool {
	return b.Truth.ServesNow(h, v) && !b.MayHaveLostDisk(h, since) && !restartedWithoutVotes(v.Life(h), v.Disk(h), space)
}

// restartedWithoutVotes reports whether a beacon crashed before it first stored its votes for a space, and never has. It cannot
// tell that from a wiped disk, and abstains.
func restartedWithoutVotes(life uint32, disk []step.Record, space decode.Key) bool {
	key := fmt.Sprintf("beacon/votes/%x", space[:])
	return life > 1 && !slices.ContainsFunc(disk, func(r step.Record) bool { return r.Key == key })
}

// coreLacksBeacons reports whether lasting faults keep a placement from its quorum.
func (b *History) coreLacksBeacons(p *PlacementProposal) bool {
	if b.RecoveryIsBlocked(p) {
		return true
	}
	return container.CountFunc(p.Beacons, b.Truth.InCore) < len(p.Beacons) && container.CountFunc(p.Beacons, b.Truth.Serves) < p.Acks
}

// RecoveryIsBlocked reports whether a beacon of a placement may have lost its disk and be unable to recover. That takes an intact
// majority, or true answers from all beacons.
func (b *History) RecoveryIsBlocked(p *PlacementProposal) bool {
	isIntact := func(h sim.HostID) bool {
		return b.Truth.Serves(h) && !b.MayHaveLostDisk(h, 0) && !b.Truth.MayLackMarker(h)
	}
	all := len(p.Beacons)
	serving := container.CountFunc(p.Beacons, b.Truth.Serves)
	intact := container.CountFunc(p.Beacons, isIntact)
	canRecover := serving == all || 2*intact > all
	return intact < serving && !canRecover
}

// noteLossWithoutBoot records the lost disk of a host that stays down. That of any other host shows at its next boot.
func (b *History) noteLossWithoutBoot(h sim.HostID, at time.Duration, v sim.View) {
	if b.Truth.FaultLastsOn(h) && !v.Up(h) && !b.Truth.Works(h, truth.KeptDisk, b.bootedAt[h], at) {
		b.DiskLostAt[h] = at
	}
}
