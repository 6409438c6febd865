package catalog

import (
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// migrationBase returns a small network with more groups. All write, most of it in the first ten seconds, so that there are
// records to migrate afterwards.
func migrationBase(name, about string, groups ...Group) Scenario {
	s := withGroups(base(name, about), groups...)
	s.Nodes = 14
	writers := []string{"people"}
	for _, g := range groups {
		writers = append(writers, g.Name)
	}
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 160, Until: 10 * time.Second}},
		{Spec: &workload.Graph{Groups: writers, Operations: 100}},
		{Spec: &workload.Chat{Groups: append(writers, "owners"), Operations: 50}},
	}
	return s
}

// restartOnce restarts each tab of a group once in a span of time.
func restartOnce(group string, begin, end time.Duration) Fault {
	return Fault{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{group}}, When: between(begin, end), Restart: restart(50*time.Millisecond, 0)}}
}

// requireMetrics asserts that some metrics are not zero.
func requireMetrics(s *Scenario, names ...string) {
	for _, name := range names {
		s.Assert = append(s.Assert, script.Assertion{Name: strings.ReplaceAll(strings.TrimPrefix(name, "migrations "), " ", "-"), Metric: name, AtLeast: 1})
	}
}

// interruptMigration returns a crash, a power loss and a torn step for each host of a group, in the second after a time.
func interruptMigration(group string, at time.Duration) []Fault {
	const ms = time.Millisecond
	who, again := fault.Who{Groups: []string{group}}, restart(50*ms, 0)
	return []Fault{
		restartOnce(group, at+150*ms, at+350*ms),
		{Spec: &fault.PowerLossSpec{Who: who, When: between(at+500*ms, at+620*ms), Restart: again}},
		{Spec: &fault.TornStepSpec{Who: who, When: between(at+760*ms, at+1000*ms), Length: 150 * ms, Restart: again}},
	}
}

// migrationCrash interrupts the migration of disks that the released node wrote.
// It covers VER-2, NODE-4, I27.
func migrationCrash() Scenario {
	s := migrationBase("migration-crash", "Nodes of the released code are upgraded. A crash, a power loss and a torn step hit each while it migrates its disk, and the migration must resume and lose nothing.",
		Group{Name: "upgraded", Count: 4, Role: "member", Build: firstRelease, Later: []string{thisBuild}})
	const upgrade = 16 * time.Second
	s.Faults = append(interruptMigration("upgraded", upgrade), restartOnce("upgraded", upgrade-50*time.Millisecond, upgrade))
	requireMetrics(&s, "migrations cut by a crash", "migrations cut by a power loss", "migrations cut by a torn step")
	return s
}

// rollback takes nodes to this build, back to the released code and forward again, while their users write.
// It covers VER-2, VER-3, I27.
func rollback() Scenario {
	s := migrationBase("rollback", "Nodes upgrade and roll back under load. Some go from the released code to this build, back, and forward again; others begin with this build and go back. Each must find its whole journal.",
		Group{Name: "recalled", Count: 3, Role: "member", Build: firstRelease, Later: []string{thisBuild, firstRelease, thisBuild}},
		Group{Name: "newcomers", Count: 1, Role: "member", Later: []string{firstRelease}})
	s.Faults = []Fault{
		restartOnce("recalled", 8*time.Second, 12*time.Second),
		restartOnce("recalled", 12200*time.Millisecond, 17*time.Second),
		restartOnce("recalled", 21*time.Second, 26*time.Second),
		restartOnce("newcomers", 15*time.Second, 25*time.Second),
	}
	requireMetrics(&s, "records migrated", "rollbacks within the window")
	return s
}

// twoReleasesBehind has nodes miss two releases while they are offline.
// It covers VER-2, VER-4, VM-7.
func twoReleasesBehind() Scenario {
	s := migrationBase("two-releases-behind", "Nodes stay offline for two releases. They keep writing on release 2, while others move through the released code to this build. They return on this build, and their old disks and unsent writes must survive.",
		Group{Name: "travellers", Count: 2, Role: "member", Kernel: 2, Later: []string{thisBuild}},
		Group{Name: "regulars", Count: 3, Role: "member", Kernel: 2, Later: []string{firstRelease, thisBuild}})
	s.Duration = 36 * time.Second
	s.Work = append(s.Work, Work{Spec: &workload.Graph{Groups: []string{"travellers"}, Operations: 30, From: 9 * time.Second, Until: 26 * time.Second}})
	s.Faults = []Fault{
		{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{"travellers"}}, When: between(8*time.Second, 32*time.Second)}},
		restartOnce("regulars", 11*time.Second, 15*time.Second),
		restartOnce("regulars", 19*time.Second, 24*time.Second),
		restartOnce("travellers", 27*time.Second, 28*time.Second),
		restartOnce("travellers", 30*time.Second, 31*time.Second), // the next boot has only the migrated marks to go by
	}
	requireMetrics(&s, "records migrated")
	return s
}

// windowCloses lets the rollback window pass.
// It covers VER-2, VER-3, I27.
func windowCloses() Scenario {
	s := migrationBase("window-closes", "The rollback window is 8 s. Wrong clocks must not close it early, and the old records go when it has passed. One node is rolled back too late, which must destroy nothing.",
		Group{Name: "upgraded", Count: 3, Role: "member", Build: firstRelease, Later: []string{thisBuild}},
		Group{Name: "late", Count: 1, Role: "member", Later: []string{firstRelease, thisBuild}})
	s.Node.RollbackWindow = 8 * time.Second
	upgraded := fault.Who{Groups: []string{"upgraded"}}
	s.Faults = []Fault{
		restartOnce("upgraded", 10*time.Second, 11*time.Second),
		{Spec: &fault.ClockJumpSpec{Who: upgraded, When: between(12*time.Second, 16*time.Second), Least: time.Hour, Most: 24 * time.Hour}},
		restartOnce("upgraded", 14*time.Second, 16*time.Second),
		{Spec: &fault.PowerLossSpec{Who: upgraded, When: between(19*time.Second, 21*time.Second), Restart: restart(50*time.Millisecond, 0)}},
		restartOnce("late", 14*time.Second, 16*time.Second),
		restartOnce("late", 23*time.Second, 25*time.Second),
	}
	requireMetrics(&s, "rollback windows closed", "rollbacks after the window")
	return s
}

// newerDisk boots nodes on disks that they cannot read.
// It covers VER-2.
func newerDisk() Scenario {
	s := shortBase("newer-disk", "For a while, some nodes find that a later release has written their disks. They must say so, deny every request and touch nothing, and they carry on once the disks are theirs again.")
	s.Nodes = 14
	s.Groups = append(s.Groups, Group{Name: "recalled", Count: 3, Role: "member"})
	s.Work = append(s.Work, Work{Spec: &workload.Graph{Groups: []string{"recalled"}, Operations: 30}})
	s.Faults = []Fault{{Spec: &fault.NewerDiskSpec{Who: fault.Who{Groups: []string{"recalled"}}, When: between(5*time.Second, 11*time.Second)}}}
	requireMetrics(&s, "disks refused")
	return s
}
