package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/released"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func upgradesTopic() Topic {
	return Topic{"Upgrades of a charter", []Entry{newestOnly(charterUpgrade()), newestOnly(rivalUpgrades()), newestOnly(tabsLeftBehind())}}
}

// withUpgrade returns 16 s of work in all applications, in a space that its two owners upgrade after 7 s.
func withUpgrade(name, about string) Scenario {
	s := shortBase(name, about)
	s.Nodes = 10
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 6, Operations: 40}},
		{Spec: &workload.Apps{Groups: []string{"owners", "people"}, Users: 6, Operations: 90, Trash: 0.3, Tokens: true, Final: 0.3}},
		{Spec: &workload.Upgrade{Groups: []string{"owners"}, At: 7 * time.Second}},
	}
	s.Assert = []script.Assertion{{Name: "upgraded", Groups: []string{"owners", "people"}, View: "view_charter", Field: "version", Equals: 3}}
	return s
}

// onThreeBeacons places the space, whose checkpoints must then cover all.
func onThreeBeacons(s Scenario) Scenario {
	s.Nodes += 3
	s.Placements = []Placement{{Space: "project", On: []string{"servers"}}}
	s.Waive = append(s.Waive, Waiver{Checker: "linearizability", Why: "the scenario makes no quorum read"})
	s.Assert = append(s.Assert,
		script.Assertion{Name: "certified", Groups: []string{"owners"}, View: "view_finality", Field: "height", AtLeast: 2},
		script.Assertion{Name: "all-final", Groups: []string{"people"}, View: "view_finality", Field: "pending", Equals: 0})
	return withGroups(s, beacons("servers", 3))
}

func charterUpgrade() Scenario {
	s := onThreeBeacons(withUpgrade("charter-upgrade", "Two owners upgrade a space on beacons at once. Nothing may be lost, also of users who are offline, and checkpoints must begin."))
	s.Charters = []Charter{{Space: "project", Version: 2}}
	s = withGroups(s, Group{Name: "away", Count: 2, Role: "member"})
	s.Work[0].Spec.(*workload.Chat).Groups = []string{"people", "away"}
	s.Work[1].Spec.(*workload.Apps).Groups = []string{"owners", "people", "away"}
	s.Faults = []Fault{
		{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{"away"}}, When: between(5*time.Second, 12*time.Second)}},
		restarts(9*time.Second, 15*time.Second, 1, "people", "servers"),
	}
	return s
}

func rivalUpgrades() Scenario {
	s := withUpgrade("rival-upgrades", "Owners on both sides of a partition upgrade a sealed space without beacons. Admins revoke others meanwhile, and all must agree.")
	s.Charters = []Charter{{Space: "project", Version: 1, Sealed: "shared", Delegation: true}}
	s.Nodes += 3
	s.Groups[0].Count = 1
	s = withGroups(s, Group{Name: "away", Count: 1, Role: "owner"}, Group{Name: "admins", Count: 1, Role: "admin"}, Group{Name: "temps", Count: 2, Role: "member"})
	s.Work[2].Spec.(*workload.Upgrade).Groups = []string{"owners", "away"}
	s.Work = append(s.Work,
		Work{Spec: &workload.Graph{Groups: []string{"away", "temps"}, Operations: 40}},
		Work{Spec: &workload.Roles{By: []string{"admins", "away"}, Of: []string{"temps"}, Changes: 8, Revoke: 0.7}})
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"away", "admins"}}, When: between(3*time.Second, 12*time.Second)}}}
	return s
}

// tabsLeftBehind has the real code of v0.3, and this build's node acting as that release.
// It covers VER-4.
func tabsLeftBehind() Scenario {
	s := onThreeBeacons(withUpgrade("tabs-left-behind", "A space is upgraded while some tabs run v0.3. They must keep their data and hand in their writes, and catch up once they update."))
	s.Nodes++
	s = withGroups(s,
		Group{Name: "old", Count: 1, Build: released.V03, Role: "member"},
		Group{Name: "older", Count: 1, Kernel: 5, Role: "member"},
		Group{Name: "updating", Count: 2, Build: released.V03, Later: []string{thisBuild}, Role: "member"})
	s.Work = append(s.Work, Work{Spec: &workload.Graph{Groups: []string{"old", "older", "updating"}, Operations: 40}})
	s.Work[0].Spec.(*workload.Chat).Groups = []string{"owners", "people", "old", "updating"}
	s.Faults = []Fault{
		{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{"updating"}}, When: between(5*time.Second, 11*time.Second)}},
		restarts(12*time.Second, 14*time.Second, 1, "older", "updating"),
	}
	s.Assert[0].Groups = append(s.Assert[0].Groups, "updating")
	return s
}
