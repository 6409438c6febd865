package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// browserQuota gives some tabs a quota that is smaller than their space, under Chromium's rule. Releases before 4 fill it
// with other authors' operations, and then cannot make room in time.
// It covers NODE-4, VM-7.
func browserQuota() Scenario {
	s := base("browser-quota", "Some tabs have a quota smaller than their space. Deleted storage comes back late, as in Chromium. Their users' writes must still find room.")
	s.Nodes, s.Duration, s.Sample = 14, 50*time.Second, 2*time.Second
	s.Groups = append(s.Groups, Group{Name: "phones", Count: 4, Role: "member"}, Group{Name: "tablets", Count: 2, Role: "member"},
		Group{Name: "kiosks", Count: 1, Role: "member"})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Operations: 280, Channels: 2}},
		{Spec: &workload.Chat{Groups: []string{"phones", "tablets", "kiosks"}, Operations: 84, Channels: 2}},
		{Spec: &workload.Backups{Groups: []string{"phones"}, Operations: 12}},
	}
	quota := func(group string, begin time.Duration, room int, reported bool) Fault {
		return Fault{Spec: &fault.FullDiskSpec{
			Who: fault.Who{Groups: []string{group}}, When: between(begin, s.Duration), Room: room, Reclaim: 35 * time.Second, Reported: reported,
		}}
	}
	s.Faults = []Fault{
		quota("phones", 0, 80_000, true),
		quota("tablets", 0, 400_000, true), quota("tablets", 8*time.Second, 2_000, true), // their quota shrinks
		quota("kiosks", 0, 30_000, false),
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"phones"}}, When: between(15*time.Second, 45*time.Second), Restart: restart(500*time.Millisecond, 2*time.Second)}},
	}
	return s
}

// offlineReload lets a sealed space outgrow the quota of some tabs, which then reload while offline.
// It covers NODE-4, VM-7, VM-9.
func offlineReload() Scenario {
	s := base("offline-reload", "Tabs that are over their storage budget reload offline. They must still show their users' own work, in a sealed space.")
	s.Nodes, s.Duration, s.Sample = 10, 24*time.Second, 4*time.Second
	s.Groups = append(s.Groups, Group{Name: "phones", Count: 3, Role: "member"})
	s.Charters = []Charter{{Space: "project", Sealed: "shared"}}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Operations: 200, Channels: 2}},
		{Spec: &workload.Apps{Groups: []string{"owners", "phones"}, Apps: []string{"chat", "editor", "goals"}, Operations: 70, Users: 5, Tokens: true}},
	}
	phones := fault.Who{Groups: []string{"phones"}}
	s.Faults = []Fault{
		{Spec: &fault.FullDiskSpec{Who: phones, When: between(0, s.Duration), Room: 70_000, Reported: true}},
		{Spec: &fault.OfflineSpec{Who: phones, When: between(17*time.Second, 21*time.Second)}},
		{Spec: &fault.TabCrashSpec{Who: phones, When: between(17500*time.Millisecond, 19*time.Second), Restart: restart(200*time.Millisecond, 0)}},
	}
	return s
}
