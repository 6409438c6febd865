package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// withFiles returns users who share files and attachments in two spaces: "vault", which is sealed and on three beacons, and
// "project", which is neither.
func withFiles(name, about string, moves int) Scenario {
	s := base(name, about)
	s.Nodes, s.Spaces = 16, []string{"vault", "project"}
	s.Charters = []Charter{{Space: "vault", Sealed: "shared"}}
	s.Groups = []Group{
		owners(),
		{Name: "people", Role: "member", Spaces: []string{"vault"}},
		{Name: "leavers", Count: 2, Role: "member", Spaces: []string{"vault"}},
		{Name: "peers", Count: 4, Role: "member", Spaces: []string{"project"}},
		{Name: "phones", Count: 2, Role: "member", Spaces: []string{"project"}},
		beacons("beacons", 3),
	}
	s.Placements = []Placement{{Space: "vault", On: []string{"beacons"}}}
	apps := []string{"chat", "messenger"}
	s.Work = []Work{
		{Spec: &workload.Apps{Groups: []string{"owners", "people", "leavers"}, Apps: apps, Operations: moves, Users: 12, Canaries: true}},
		{Spec: &workload.Apps{Groups: []string{"peers", "phones"}, Apps: apps, Operations: moves}},
	}
	s.Waive = append(s.Waive, Waiver{Checker: "linearizability", Why: "beacons cannot tell which sealed operations are on an element"})
	return s
}

// filesDay covers NODE-4, REP-3, APP-MESSENGER, APP-CHAT.
func filesDay() Scenario {
	s := withFiles("files-day", "Users share files, which must stay. Authors leave, phones fill up and a beacon loses its disk.", 140)
	s.Duration, s.Sample = 40*time.Second, 5*time.Second
	s.Faults = []Fault{
		powerOff(15*time.Second, s.Duration, "leavers"),
		{Spec: &fault.LostDiskSpec{Groups: []string{"beacons"}, When: between(20*time.Second, 26*time.Second), Restart: restart(time.Second, 0)}},
		{Spec: &fault.TabCrashSpec{
			Who: fault.Who{Groups: []string{"peers"}}, When: between(6*time.Second, 14*time.Second),
			Restart: restart(200*time.Millisecond, time.Second),
		}},
		{Spec: &fault.FullDiskSpec{
			Who: fault.Who{Groups: []string{"phones"}}, When: between(0, s.Duration), Room: 400_000, Reclaim: 35 * time.Second, Reported: true,
		}},
	}
	return s
}

// filesReleased covers NODE-4, SEC-1.
func filesReleased() Scenario {
	s := withFiles("files-released", "Users delete files over seven minutes. Their content must leave all disks, even of beacons that hold no keys.", 160)
	s.Duration, s.Sample = 7*time.Minute, 210*time.Second
	s.Charters[0].Retention = 4 * time.Minute
	return s
}
