package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// leaves marks a run in which some users have chosen to stay out of the mesh.
const leaves needs.Feature = "leaves"

// supplyLeaves makes one of the honest groups of peers leaves, and in half of the runs each further one with even chances.
func (x *focusedDraft) supplyLeaves(s *spec.Scenario) {
	if !x.Has(leaves) {
		return
	}
	var peers []*spec.Group
	for i, g := range s.Groups {
		if g.Liar == nil && !g.Beacon && spec.WhyNeverLeaf(s, g) == "" {
			peers = append(peers, &s.Groups[i])
		}
	}
	if len(peers) == 0 {
		return
	}
	needs.Pick(x, "leaf", peers...).Leaf = true
	if x.OneIn("one group of leaves", 2) {
		return
	}
	for _, g := range peers {
		g.Leaf = g.Leaf || x.OneIn("further leaves", 2)
	}
}

// leaves has hosts outside the mesh hand in what they have written offline, or find the peers that have news.
func (x *focusedDraft) leaves() {
	x.Require(leaves)
	x.Exclude(needs.OldRelease)
	onOneOf("register", "register", "set", "text", "messages")(x)
	x.sometimes(needs.TwoSpaces, 2)
	story := (*stage).leavesWorkOffline
	if x.strategy == nil && !x.hasPattern(silence) && !x.OneIn("work offline", 4) {
		x.Exclude(needs.Beacons, needs.Signaling)
		x.hostCounts = []int{2} // the story adds more peers than a leaf has bridges
		story = (*stage).divideMesh
	}
	x.then(func(s *spec.Scenario) { story(x.stageOf(s)) })
}

// leafGroups returns the groups of users that are leaves.
func (g *stage) leafGroups() []string {
	return slices.DeleteFunc(slices.Clone(g.users), func(name string) bool { return !groupNamed(g.s, name).Leaf })
}

// leavesWorkOffline gives the leaves a backlog, which may outlast their links.
func (g *stage) leavesWorkOffline() {
	if len(g.leafGroups()) == 0 { // the leaves have no users
		return
	}
	when := g.period(g.Time("outage", 2*time.Second, g.s.Duration*2/3))
	g.addFault(&fault.OfflineSpec{Who: fault.Who{Groups: g.leafGroups()}, When: when})
	g.act(g.leafGroups(), when)
	g.act(g.leafGroups(), when)
}

// divideMesh cuts the mesh in two for minutes, while both sides write. The invitations name only further members, so nobody dials a
// leaf, which must find the other side by itself. The cut comes after the other faults, which would otherwise last as long.
func (g *stage) divideMesh() {
	const inviters = "inviters"
	g.s.Groups = append(g.s.Groups, spec.Group{Name: inviters, Count: maxFocusedHosts - g.s.Nodes, Role: "member", All: true})
	g.s.Nodes = maxFocusedHosts
	g.s.Node.Contacts = inviters
	g.s.Node.Receipts = needs.Pick(g, "receipts", 1, 1, 2)
	g.focus.Groups = append(slices.Clip(g.focus.Groups), inviters)

	const toRecover, toWrite = 3 * time.Second, 4 * time.Second
	when := fault.When{Begin: g.s.Duration + toRecover, End: g.s.Duration + toRecover + toWrite}
	g.focus.Until, g.s.Duration = g.s.Duration, when.End
	side := fault.Who{Share: g.Percent("side", 15, 40)}
	g.addFault(&fault.PartialSpec{Who: side, To: without(nodeGroups(g.s), g.leafGroups()...), When: when})
	quiet := when.End - time.Second
	g.act(g.focus.Groups, fault.When{Begin: when.Begin, End: quiet - time.Second})
	g.s.Gaps = []spec.Gap{{At: quiet, Length: g.Time("length of the gap", longestGap-time.Minute, longestGap)}}
}
