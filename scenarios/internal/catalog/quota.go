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
