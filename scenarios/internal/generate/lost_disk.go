package generate

import (
	"reflect"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

const lostDiskInRound = "a disk is lost within a write's round"

// prepareLostDisk reserves the run's one lost disk. Most runs with beacons get three, since a round with one has no second answer.
func (x *focusedDraft) prepareLostDisk() {
	x.wipesDisk = x.try(func(x *draft) { x.RequireOnce(needs.LostDisk) })
	if x.Has(needs.Beacons) && !x.OneIn("any beacons", 6) {
		x.Require(threeBeacons)
	}
}

// loseDiskInRound lets a user's writes reach one replica, which acknowledges them and then loses its disk. They reach a second one
// seconds later, when the first may have recovered from hosts that lack them. The other users then act without the two hosts that
// still have the writes. If a kind loses a disk already, the first replica only crashes.
func (g *stage) loseDiskInRound() {
	const toWrite, toAcknowledge, toRestart, toAct = 200 * time.Millisecond, 800 * time.Millisecond, 400 * time.Millisecond, 3 * time.Second
	author := []string{needs.Pick(g, "author", g.users...)}
	replicas := without(g.replicas(), author...)
	first := []string{needs.Pick(g, "first replica", replicas...)}
	var second []string
	if len(replicas) > 1 {
		second = []string{needs.Pick(g, "second replica", without(replicas, first...)...)}
	}
	bystanders := without(nodeGroups(g.s), slices.Concat(author, first, second)...)

	delay := g.Time("delay of the second copy", 1500*time.Millisecond, 6500*time.Millisecond)
	whole := g.period(delay + toAct)
	loss, arrival := whole.Begin+toAcknowledge, whole.Begin+delay
	g.act(author, fault.When{Begin: whole.Begin, End: whole.Begin + toWrite})
	g.separate(author, bystanders, whole)
	g.separate(first, slices.Concat(second, bystanders), fault.When{Begin: whole.Begin, End: loss})
	g.separate(first, author, fault.When{Begin: loss, End: whole.End})
	if second != nil {
		g.delay(author, second, fault.When{Begin: whole.Begin, End: arrival})
		g.separate(second, slices.Concat(first, bystanders), fault.When{Begin: arrival, End: whole.End})
	}
	if g.wipesDisk {
		downtime := fault.Restart{Least: 50 * time.Millisecond, Most: toRestart / 2}
		g.addFault(&fault.LostDiskSpec{Groups: first, When: fault.When{Begin: loss, End: loss + toRestart}, Restart: downtime})
	} else {
		g.crash(first, fault.When{Begin: loss, End: loss + time.Second})
	}
	g.act(without(g.users, author...), fault.When{Begin: arrival + toAcknowledge, End: whole.End - toAcknowledge})
}

// delay keeps the packets between two sets of groups until a period ends. A leaf may have no link to hold, which would make the run
// invalid, so a run with leaves has a cut instead.
func (g *stage) delay(one, other []string, when fault.When) {
	if g.Has(leaves) {
		g.separate(one, other, when)
		return
	}
	g.addFault(&fault.HoldSpec{Who: fault.Who{Groups: one}, To: other, When: when})
}

// replicas returns the honest groups that acknowledge writes. It gives each of three beacons a group of its own, unless an operator's
// steps name them together.
func (g *stage) replicas() []string {
	if len(g.s.Placements) == 0 {
		return g.users
	}
	if toleratesBeaconLoss(g.s) && !g.Has(withOperator) {
		all := []string{needs.BeaconGroup, g.splitOffBeacon(g.s, "beacon-2"), g.splitOffBeacon(g.s, "beacon-3")}
		for _, f := range g.s.Faults {
			replaceGroup(reflect.ValueOf(f.Spec).Elem(), needs.BeaconGroup, all...)
		}
	}
	return slices.DeleteFunc(slices.Clone(g.s.Placements[0].On), func(name string) bool { return groupNamed(g.s, name).Liar != nil })
}

// nodeGroups returns the groups whose hosts run a node.
func nodeGroups(s *spec.Scenario) (names []string) {
	for _, g := range s.Groups {
		if !spec.Nodeless(&g) {
			names = append(names, g.Name)
		}
	}
	return names
}
