package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// concurrentEdits has the released code and this build edit the same messages. It makes enough operations for the hosts
// that change their release to find a snapshot of the other one.
// It covers VER-3, VER-4, I27.
func concurrentEdits() Scenario {
	s := base("concurrent-edits", "Nodes of v0.1 and this build edit the same messages. Through a partition, upgrades and a rollback, this build must merge the edits, and each must read the other's.")
	s.Nodes, s.Duration, s.Sample = 15, 30*time.Second, 3*time.Second
	s.Groups = []Group{
		owners(), {Name: "people", Kernel: wire.Newest, Role: "member"},
		{Name: "old", Count: 2, Build: firstRelease, Role: "member"},
		{Name: "upgraded", Count: 1, Build: firstRelease, Later: []string{thisBuild}, Role: "admin", Index: true},
		{Name: "rolled-back", Count: 1, Kernel: wire.Newest, Later: []string{firstRelease}, Role: "admin", Index: true},
		{Name: "remote", Count: 3, Kernel: wire.Newest, Role: "member", Index: true},
		{Name: "searchers", Count: 1, Kernel: 3, Then: wire.Newest, Role: "member", Index: true},
	}
	s.Work = []Work{
		{Spec: &workload.Edits{Groups: []string{"owners", "people", "old", "upgraded", "rolled-back", "remote"}, Operations: 440, Users: 3, Merged: true}},
		{Spec: &workload.Queries{Groups: []string{"remote", "searchers"}, Operations: 60}},
	}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"remote", "upgraded"}}, When: between(8*time.Second, 14*time.Second)}},
		{Spec: &fault.TabCrashSpec{
			Who: fault.Who{Groups: []string{"upgraded", "rolled-back", "searchers"}}, When: between(24*time.Second, 27*time.Second), Restart: restart(200*time.Millisecond, 500*time.Millisecond),
		}},
	}
	return s
}

// withContestedEdits returns a scenario in which some of the edits that this build would merge have no effect.
func withContestedEdits(name, about string) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Sample = 16, 18*time.Second, 2*time.Second
	s.Groups = []Group{
		owners(), {Name: "people", Kernel: wire.Newest, Role: "member"},
		{Name: "moderators", Count: 3, Kernel: wire.Newest, Role: "admin"},
		{Name: "readers", Count: 3, Kernel: wire.Newest, Role: "member", Device: "laptop"},
		byzantineCount("member", 1, &byzantine.RuleBreaker{}),
	}
	s.Work = []Work{
		{Spec: &workload.Edits{Groups: []string{"people", "moderators"}, Operations: 140, Users: 2, Merged: true}},
		{Spec: &workload.Chat{Groups: []string{"readers", "liars"}, Operations: 40, Watch: true}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"moderators"}, Changes: 6, Revoke: 1, Return: 0.5}},
	}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"moderators"}}, When: between(7*time.Second, 12*time.Second)}}}
	return s
}

// contestedEdits also reads graphs other than a node's own: in tasks for requesters of two schemas, and across spaces.
// It covers VER-3, TASK-1, I27.
func contestedEdits() Scenario {
	s := withContestedEdits("contested-edits", "Some concurrent edits of messages are revoked or forged. Only effective edits may be merged, also in graph tasks.")
	s.Groups = append(s.Groups, Group{Name: "former", Count: 1, Kernel: 3, Role: "member"})
	s.Work = append(s.Work, Work{Spec: &workload.Tasks{
		Workers: []string{"readers"}, Requesters: []string{"former", "owners"}, Tasks: 24, Kernels: []string{"graph.index", "graph.view"},
	}}, Work{Spec: &workload.Across{Queries: workload.Queries{Groups: []string{"readers"}, Operations: 120}, Messages: true}})
	s.Node.Shelf, s.Waive = 64<<10, nil
	return s
}

// sealedEdits covers VER-3, SEC-1, I27.
func sealedEdits() Scenario {
	s := withContestedEdits("sealed-edits", "Edits of sealed messages are concurrent, revoked or forged. Readers must merge the effective ones, also after a restart.")
	s.Charters = []Charter{{Space: s.Spaces[0], Sealed: "shared"}}
	s.Faults = append(s.Faults, Fault{Spec: &fault.TabCrashSpec{
		Who: fault.Who{Groups: []string{"readers"}}, When: between(12*time.Second, 17*time.Second), Restart: restart(200*time.Millisecond, time.Second),
	}})
	return s
}
