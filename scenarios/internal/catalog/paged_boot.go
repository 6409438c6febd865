package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// pagedBoot restarts tabs whose disks have many pages, and hits them again while they read. The pages are small, so that a
// short run has many.
// It covers NODE-4, VM-7.
func pagedBoot() Scenario {
	s := base("paged-boot", "Tabs restart on disks of many pages. Between two pages they crash, freeze, or have their disk damaged or wiped.")
	s.Nodes, s.Node.Page = 16, 16
	all := []string{"calm", "crashed", "torn", "frozen", "damaged", "wiped"}
	for i, count := range []int{2, 3, 2, 2, 1, 1} {
		s.Groups = append(s.Groups, Group{Name: all[i], Count: count, Role: "member"})
	}
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: append([]string{"people"}, all...), Operations: 240, Until: 12 * time.Second}},
		{Spec: &workload.Chat{Groups: append([]string{"owners"}, all...), Authors: 12, Operations: 80}},
	}
	const reopen, down = 15 * time.Second, time.Second
	soonAfter := between(reopen+2*time.Millisecond, reopen+20*time.Millisecond+down) // a boot reads for about 35 ms
	who := func(groups ...string) fault.Who { return fault.Who{Groups: groups} }
	s.Faults = []Fault{
		{Spec: &fault.TabCrashSpec{Who: who(all...), When: between(reopen-down, reopen), Restart: restart(down, down)}},
		{Spec: &fault.TabCrashSpec{Who: who("crashed"), When: soonAfter, Restart: restart(down, down)}},
		{Spec: &fault.TornStepSpec{Who: who("torn"), When: soonAfter, Length: down, Restart: restart(down, down)}},
		{Spec: &fault.FrozenTabSpec{Who: who("frozen"), When: soonAfter, Absence: fault.Absence{Least: down, Most: down}}},
		{Spec: &fault.BadDiskSpec{Who: who("damaged"), When: soonAfter, Records: 0.05, Restart: restart(down, down)}},
		{Spec: &fault.LostDiskSpec{Groups: []string{"wiped"}, When: soonAfter, Restart: restart(down, down)}},
		{Spec: &fault.PowerLossSpec{Who: who(all...), When: between(22*time.Second, 26*time.Second), Restart: restart(down, down)}}, // these boots read packs
	}
	return s
}
