package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// regulars is a space with enough in it for hosts to keep caches, and ten people who search it and open their tabs again and again.
func regulars(name, about string) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Sample = 20, 60*time.Second, 10*time.Second
	s.Groups = append(s.Groups, Group{Name: "regulars", Count: 10, Role: "member", Device: "laptop", Index: true})
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"people", "regulars"}, Operations: 200, Until: 20 * time.Second}},
		{&workload.Typing{Groups: []string{"owners", "regulars"}, Edits: 320}},
		{&workload.Chat{Groups: []string{"owners", "regulars"}, Operations: 80}},
		{&workload.Queries{Groups: []string{"regulars"}, Operations: 120}},
	}
	s.Faults = []Fault{reopening("regulars")}
	return s
}

func reopening(groups ...string) Fault {
	return Fault{&fault.TabCrashSpec{Who: fault.Who{Groups: groups}, When: between(24*time.Second, 58*time.Second), Times: 3, Restart: restart(300*time.Millisecond, time.Second)}}
}

// reopened has writes turn void before the state that holds them is put on a disk, and after.
// It covers NODE-4, NODE-5, I8.
func reopened() Scenario {
	s := regulars("reopened", "Tabs restart from cached texts and indexes while roles are revoked. The owners who revoke the roles are offline for part of the time.")
	s.Work = append(s.Work, Work{&workload.Roles{By: []string{"owners"}, Of: []string{"regulars"}, Changes: 20, Revoke: 1, Return: 1}})
	for _, away := range []fault.When{between(5*time.Second, 15*time.Second), between(18*time.Second, 38*time.Second)} {
		s.Faults = append(s.Faults, Fault{&fault.OfflineSpec{Who: fault.Who{Groups: []string{"owners"}}, When: away}})
	}
	return s
}

// wornCaches fills and damages disks that hold caches.
// It covers NODE-4, TASK-4.
func wornCaches() Scenario {
	s := regulars("worn-caches", "Disks that hold cached models, texts and indexes fill up and are corrupted. Caches must be evicted first, and a corrupted cache must never be used.")
	s.Waive = nil
	s.Work = append(s.Work, Work{&workload.Compute{Lenders: []string{"regulars"}, Givers: []string{"people"}, Tasks: 20, Size: 4, Workers: 2, Kernels: []string{gpu.Classify}}})
	s.Faults = append(s.Faults,
		Fault{&fault.BadDiskSpec{Who: fault.Who{Share: 0.4}, When: between(30*time.Second, 58*time.Second), Records: 0.2, Restart: restart(300*time.Millisecond, time.Second)}},
		Fault{&fault.FullDiskSpec{Who: fault.Who{Share: 0.4}, When: between(30*time.Second, 60*time.Second), Spells: fault.Spells{Count: 2, Length: 8 * time.Second}}})
	return s
}

// schemaChange has tabs open with another kernel than wrote their disks.
// It covers NODE-4, VER-2, VER-4.
func schemaChange() Scenario {
	s := regulars("schema-change", "Tabs restart on the same disk with a newer or an older node release. Each release must show the data that it understands.")
	s.Groups[2].Kernel, s.Groups[2].Then = 1, 3
	s.Groups = append(s.Groups, Group{Name: "recalled", Count: 2, Then: 1, Role: "member", Index: true})
	s.Work[1] = Work{&workload.Typing{Groups: []string{"owners", "regulars", "recalled"}, Edits: 320}}
	s.Work = append(s.Work, Work{&workload.Outline{Groups: []string{"owners", "people"}, Authors: 4, Operations: 40}})
	s.Faults = []Fault{reopening("regulars", "recalled")}
	return s
}
