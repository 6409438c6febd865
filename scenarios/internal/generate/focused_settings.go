package generate

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file has the settings that a focused run may have whatever its theme. TestEveryKeyIsGenerated lists those that no run has.

// everySettingVersion is the first version of the generator whose focused runs have them.
const everySettingVersion = 7

// oldCharter marks a run whose spaces keep the rules of an earlier version, although all hosts know the newest.
const oldCharter needs.Feature = "old charter"

// sometimesUseOldCharter chooses version 1 or 2 for a run whose kinds would also work beside old hosts, which bring such a charter.
// A rule of version 3 can mask a bug in the code that only older spaces depend on.
func (x *focusedDraft) sometimesUseOldCharter() {
	needsNewest := slices.Contains(x.Excluded, needs.OldRelease) || x.Has(needs.NewestCharter) || x.Has(withOperator)
	isOldAlready := x.hasOldHosts() || slices.Contains(x.Work, upgradeKind)
	if x.Version < everySettingVersion || needsNewest || isOldAlready || !x.OneIn("old charter", 5) {
		return
	}
	x.Require(oldCharter)
	x.charter = needs.Pick[uint8](x, "charter version", 1, 2, 2)
	_, release := workload.Needs(x.focus)
	if release >= wire.V5 || x.Has(needs.Sealed) && x.Has(needs.Quota) {
		x.charter = 2
	}
}

func (x *focusedDraft) supplyOldCharter(s *spec.Scenario) {
	if !x.Has(oldCharter) {
		return
	}
	for i := range s.Charters {
		s.Charters[i].Version = x.charter
	}
}

// supplyFurtherSpaces has the users of a run with two spaces work in both at the same times, so that a node's state for one could
// get mixed up with the other's. Some runs get idle spaces too.
func (x *focusedDraft) supplyFurtherSpaces(s *spec.Scenario) {
	if x.Version < everySettingVersion || !x.Has(needs.TwoSpaces) || x.Has(needs.Remote) {
		return
	}
	for i := range needs.Pick(x, "idle spaces", 0, 0, 0, 1, 3) {
		charter := s.Charters[0]
		charter.Space = fmt.Sprint("idle-", i+1)
		s.Spaces = append(s.Spaces, charter.Space)
		s.Charters = append(s.Charters, charter)
	}
	x.focus.Operations = x.focus.Operations*2/3 + 1
	second := *x.focus
	second.Space = secondSpace
	second.Operations = x.focus.Operations/2 + 1
	if x.Has(needs.Beacons) || x.OneIn("other subject", 2) { // some subjects need beacons, which it may lack
		second.Subjects = []string{needs.Pick(x, "subject", "register", "set", "messages")}
	}
	s.Work = append(s.Work, spec.Work{Spec: &second})
	x.then(func(*spec.Scenario) { second.Phases, second.Until = x.focus.Phases, x.focus.Until })
	x.sometimesLeaveSecondSpace(s)
	x.sometimesPlaceSecondSpace(s)
}

// sometimesPlaceSecondSpace lets the beacons of the main space serve the second too, unless the run moves a space away from them.
func (x *focusedDraft) sometimesPlaceSecondSpace(s *spec.Scenario) {
	mayMove := x.Has(needs.Spares) || x.Has(withOperator) || slices.Contains(x.Work, "move")
	if len(s.Placements) == 0 || mayMove || x.OneIn("one space on beacons", 3) {
		return
	}
	x.then(func(s *spec.Scenario) { // a pattern may have split the beacons' group
		second := s.Placements[0]
		second.Space = secondSpace
		s.Placements = append(s.Placements, second)
	})
}

// sometimesLeaveSecondSpace takes one of three or more people out of the further spaces, whose invitations still name that host.
func (x *focusedDraft) sometimesLeaveSecondSpace(s *spec.Scenario) {
	const leaver = needs.People + "-3"
	hasLeaver := slices.Contains(x.focus.Groups, leaver)
	if !hasLeaver || len(x.work) > 0 || x.strategy != nil || !x.OneIn("former member", 3) {
		return
	}
	groupNamed(s, leaver).Spaces = []string{mainSpace}
	s.Node.Left = 1
}

// supplyQuietTime lets up to four minutes pass in some runs, half of them right after users have acted in a pattern. Its cut then
// outlasts the links, and what the nodes retry meanwhile.
func (x *focusedDraft) supplyQuietTime(s *spec.Scenario) {
	if x.Version < everySettingVersion || len(s.Gaps) > 0 || !x.OneIn("quiet time", 8) {
		return
	}
	at := x.Time("start of the gap", earliestPattern, x.Duration-2*time.Second)
	if x.OneIn("within a pattern", 2) {
		phase := needs.Pick(x, "phase", x.focus.Phases...)
		at = min(phase.End-time.Millisecond, x.Duration-time.Second)
	}
	least := shortestGap << x.Int("scale of the gap", 0, 2)
	x.supplyGap(s, spec.Gap{At: at, Length: x.Time("length of the gap", least, 2*least)})
}

// supplyRareSettings draws the keys of groups and nodes that no kind and no other setting needs. Most runs keep each default.
func (x *focusedDraft) supplyRareSettings(s *spec.Scenario) {
	if x.Version < everySettingVersion {
		return
	}
	if x.OneIn("validation", 10) {
		s.Node.Validation = x.Time("validation", time.Millisecond, 20*time.Millisecond)
	}
	if s.Network.Kind == "regions" && x.OneIn("one site", 6) {
		site := needs.Pick(x, "site", "NA", "EU", "AP")
		for i := range s.Groups {
			s.Groups[i].Site = site
		}
	}
	findsPeers := s.Topology == "" && s.Node.Contacts == "" && !s.Node.Strangers && !x.hasOldHosts()
	if findsPeers && x.strategy == nil && x.OneIn("one inviter", 10) {
		s.Node.Contacts = needs.Pick(x, "inviter", needs.Owners, needs.People)
	}
	for _, g := range s.Groups {
		if g.Relay != nil && x.OneIn("limited relay", 3) {
			*g.Relay = sim.Relay{Circuits: x.Int("circuits", 16, 64), Time: x.Time("time", time.Minute, 2*time.Minute), Bytes: 128 << 10 << x.Int("bytes", 0, 3)}
		}
	}
	x.supplyRareBroadcast(&s.Node)
}

func (x *focusedDraft) supplyRareBroadcast(n *spec.Node) {
	b := &n.Broadcast
	switch {
	case n.Strategy == "": // Plumtree
		b.Unsurveyed = x.OneIn("unsurveyed", 10)
	case n.Strategy == "gossipsub" && x.OneIn("small mesh", 2): // so that a few hosts leave some out of it
		b.Mesh = x.Int("mesh", 2, 3)
		b.MeshLow = x.Int("low mesh", 1, b.Mesh)
		b.MeshHigh = x.Int("high mesh", b.Mesh, 4)
		b.MeshLazy = x.Int("lazy mesh", 1, 3)
		b.NoFloodPublish = x.OneIn("no flood publish", 2)
		b.Heartbeat = x.Time("heartbeat", 500*time.Millisecond, 2*time.Second)
	}
}
