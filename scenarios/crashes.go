package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// crashStorm crashes tabs while people work.
// It covers VM-7, NODE-4, NODE-5.
func crashStorm() Scenario {
	s := base("crash-storm", "40% of the tabs crash, some repeatedly, and restart within seconds.")
	s.Faults = []Fault{{&fault.TabCrashSpec{
		Who: fault.Who{Share: 0.4}, When: between(4*time.Second, 26*time.Second), Times: 2, Restart: restart(500*time.Millisecond, 4*time.Second),
	}}}
	return s
}

// lendersLeave has most lenders take their consent back, and all of them open their tabs anew.
// It covers TASK-2, NODE-2.
func lendersLeave() Scenario {
	s := base("lenders-leave", "Workers withdraw consent, and their tabs crash while tasks arrive. No node may compute without its user's consent.")
	s.Groups = append(s.Groups, Group{Name: "lenders", Share: 0.3, Role: "member", Device: "laptop"})
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 40}},
		{&workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 70, Size: 64, Workers: 5, Withdraw: 0.8}},
	}
	s.Waive = nil
	s.Faults = []Fault{
		{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(15*time.Second, 29*time.Second), Times: 3, Restart: restart(300*time.Millisecond, 1500*time.Millisecond)}},
		{&fault.BadDiskSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(15*time.Second, 29*time.Second), Records: 0.2, Restart: restart(300*time.Millisecond, 1500*time.Millisecond)}},
	}
	return s
}

// lendersReturn has sound disks, so that no host has a reason to doubt its user's last word.
// It covers TASK-2, NODE-2.
func lendersReturn() Scenario {
	s := base("lenders-return", "Workers withdraw consent, half of them give it again, and tabs crash. Both decisions must survive the restart.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Share: 0.5, Role: "member", Device: "laptop"})
	s.Work = []Work{{&workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 20, Withdraw: 1, Once: true}}}
	s.Faults = []Fault{
		{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(26*time.Second, 29*time.Second), Restart: restart(300*time.Millisecond, time.Second)}},
	}
	return s
}

// dismissed are lenders who may not write any more when they take their consent back.
// It covers TASK-2, SEC-1.
func dismissed() Scenario {
	s := base("dismissed", "Workers lose their roles and withdraw consent, with full disks and crashes. Withdrawing consent must not need a role.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Count: 8, Role: "member", Device: "laptop"})
	s.Work = []Work{
		{&workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 40, Withdraw: 0.8}},
		{&workload.Roles{By: []string{"owners"}, Of: []string{"lenders"}, Changes: 8, Revoke: 1}},
	}
	s.Faults = []Fault{
		{&fault.FullDiskSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(12*time.Second, 24*time.Second), Spells: fault.Spells{Count: 3, Length: 3 * time.Second}}},
		{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(14*time.Second, 29*time.Second), Times: 3, Restart: restart(300*time.Millisecond, 1500*time.Millisecond)}},
	}
	return s
}

// powerLoss takes the power from a region: what was committed relaxed is lost.
// It covers VM-7, NODE-4.
func powerLoss() Scenario {
	s := base("power-loss", "30% of the nodes lose power at the same instant, twice. Commits that were not flushed to disk are lost.")
	s.Faults = []Fault{{&fault.PowerLossSpec{
		Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 26*time.Second), Times: 2, Restart: restart(time.Second, 4*time.Second),
	}}}
	return s
}

// blackout takes the power from everybody at once: what is durable has no neighbour to come back from.
// It covers REP-3, NODE-4.
func blackout() Scenario {
	s := base("blackout", "All nodes lose power at the same instant. Durable operations must be recovered from the disks alone.")
	s.Nodes, s.Duration, s.Sample = 20, 20*time.Second, 4*time.Second
	s.Work = []Work{{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 12, Operations: 80}}}
	s.Faults = []Fault{{&fault.PowerLossSpec{
		Who: fault.Who{Share: 1}, When: between(9*time.Second, 12*time.Second), Times: 1, Restart: restart(time.Second, 2*time.Second),
	}}}
	return s
}

// tornWrite stops hosts in the middle of a step.
// It covers VM-7, NODE-4.
func tornWrite() Scenario {
	s := base("torn-write", "Nodes crash in the middle of a step, after only some of its effects. Nothing may be acknowledged that the crash then loses.")
	s.Faults = []Fault{{&fault.TornStepSpec{
		Who: fault.Who{Share: 0.5}, When: between(4*time.Second, 26*time.Second), Restart: restart(500*time.Millisecond, 3*time.Second),
	}}}
	return s
}

// lostDisk wipes whole origins, never more at once than the promise of durability covers.
// It covers VM-7, REP-3.
func lostDisk() Scenario {
	s := base("lost-disk", "Nodes lose their whole disk, one at a time, and return with new keys. No durable operation may be lost.")
	s.Faults = []Fault{{&fault.LostDiskSpec{
		When: between(5*time.Second, 27*time.Second), Times: 5, AtOnce: 1, Restart: restart(500*time.Millisecond, 2*time.Second),
	}}}
	return s
}

// backups wipes disks of people who have a copy of their space elsewhere.
// It covers VM-7, REP-3.
func backups() Scenario {
	s := base("backups", "Clients export their space, lose their disks, and import the file again. The file's contents must be available at once, even behind a partition.")
	s.Work = append(s.Work, Work{&workload.Backups{Groups: []string{"owners", "people"}, Operations: 200}})
	s.Faults = []Fault{
		{&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(10*time.Second, 22*time.Second)}},
		{&fault.LostDiskSpec{When: between(5*time.Second, 27*time.Second), Times: 8, AtOnce: 1, Restart: restart(500*time.Millisecond, 2*time.Second)}},
	}
	return s
}

// readBack has people away with damaged disks and a file.
// It covers VM-7, APP-CHAT.
func readBack() Scenario {
	s := base("read-back", "Offline clients with corrupted disks import a backup of their space. They watch its chat channels during the import.")
	s.Nodes = 30
	s.Groups = append(s.Groups, Group{Name: "travellers", Count: 8, Role: "member"})
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Operations: 200, Channels: 2}},
		{&workload.Backups{Groups: []string{"travellers"}, Operations: 160, Watch: true}},
	}
	s.Faults = []Fault{
		{&fault.OfflineSpec{Who: fault.Who{Groups: []string{"travellers"}}, When: between(12*time.Second, 28*time.Second)}},
		{&fault.BadDiskSpec{Who: fault.Who{Groups: []string{"travellers"}}, When: between(14*time.Second, 24*time.Second), Records: 0.1, Restart: restart(300*time.Millisecond, 1500*time.Millisecond)}},
	}
	return s
}

// fullDisk leaves hosts no room to write, while they work and are worked for.
// It covers NODE-4, REP-3.
func fullDisk() Scenario {
	s := base("full-disk", "Disks are full, some from the first boot, and tabs crash. No write may be acknowledged unless it was stored, and nodes must catch up once they have room.")
	s.Groups[1].Device = "laptop"
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 150, Channels: 4}},
		{&workload.Compute{Lenders: []string{"people"}, Givers: []string{"people"}, Tasks: 30, Size: 64, Workers: 3}},
	}
	s.Waive = nil
	s.Faults = []Fault{
		{&fault.FullDiskSpec{Who: fault.Who{Share: 0.3}, When: between(0, 7*time.Second)}},
		{&fault.FullDiskSpec{Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 30*time.Second), Spells: fault.Spells{Count: 4, Length: 6 * time.Second}}},
		{&fault.FullDiskSpec{Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 30*time.Second), Spells: fault.Spells{Count: 3, Length: 7 * time.Second}, Room: 3000}},
		{&fault.TabCrashSpec{Who: fault.Who{Share: 0.3}, When: between(8*time.Second, 26*time.Second), Restart: restart(500*time.Millisecond, 2*time.Second)}},
	}
	return s
}

// badDisk damages records: the operations come again from others.
// It covers NODE-4, SEC-2.
func badDisk() Scenario {
	s := base("bad-disk", "30% of the nodes lose power, and a tenth of their records are corrupted. Corrupted records must be set aside and fetched again.")
	s.Faults = []Fault{{&fault.BadDiskSpec{
		Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 28*time.Second), Times: 2, Records: 0.1, Restart: restart(500*time.Millisecond, 2*time.Second),
	}}}
	return s
}

// tornRecords cuts records short, and has others vanish: of those nothing tells but that what follows them waits.
// It covers NODE-4, VM-7.
func tornRecords() Scenario {
	s := base("torn-records", "Nodes lose power, and a tenth of their records are truncated or vanish. The lost operations must be fetched again.")
	for _, are := range []string{"torn", "vanished"} {
		s.Faults = append(s.Faults, Fault{&fault.BadDiskSpec{
			Who: fault.Who{Share: 0.2}, When: between(6*time.Second, 28*time.Second), Times: 2, Records: 0.1, Are: are, Restart: restart(500*time.Millisecond, 2*time.Second),
		}})
	}
	return s
}

// wornDisk has both: what is damaged takes room to be put aside.
// It covers NODE-4, REP-3.
func wornDisk() Scenario {
	s := fullDisk()
	s.Name, s.About = "worn-disk", "Disks are full, and a tenth of their records are corrupted. Intact records must be kept, although setting corrupted ones aside takes room."
	s.Faults = append(s.Faults, Fault{&fault.BadDiskSpec{
		Who: fault.Who{Share: 0.5}, When: between(8*time.Second, 28*time.Second), Times: 2, Records: 0.1, Restart: restart(500*time.Millisecond, 2*time.Second),
	}})
	return s
}

// clockJump makes wall clocks wrong, and wrong again.
// It covers VM-4, SIM-3.
func clockJump() Scenario {
	s := base("clock-jump", "Wall clocks are skewed, and jump forwards and backwards by up to 3 days. Ordering is logical, so no write may be lost to a wrong clock.")
	s.Faults = []Fault{
		{&fault.ClockSkewSpec{Who: fault.Who{Share: 0.5}, When: between(time.Second, 28*time.Second)}},
		{&fault.ClockJumpSpec{Who: fault.Who{Share: 0.4}, When: between(4*time.Second, 26*time.Second), Times: 2, Most: 72 * time.Hour, Back: 0.5}},
	}
	return s
}

// cramped has neighbours who stay and give no receipts, and more of them than are asked at once: no change of a view makes an author
// ask others, only its retries. Its writers also have spaces of two, in which there is soon nobody left to ask.
// It covers REP-3, NODE-4.
func cramped() Scenario {
	s := base("cramped", "Most disks in a space are full for 46 s. Authors must keep asking for receipts until they find neighbours with room.")
	small := homes(4)
	s.Duration, s.Spaces, s.Node.Membership.Active = 50*time.Second, append([]string{"company"}, small...), 12
	s.Groups = []Group{
		{Name: "leads", Count: 4, Spaces: small, Beside: []string{"company"}, Role: "owner"},
		{Name: "mates", Count: 4, Spaces: small, Beside: []string{"company"}, Role: "member"},
		{Name: "cramped", Share: 0.6, Spaces: []string{"company"}, Role: "member"},
		{Name: "people", Spaces: []string{"company"}, Role: "member"},
	}
	s.Work = nil
	for range 4 { // in each a writer keeps to one of her spaces
		s.Work = append(s.Work, Work{&workload.Graph{Groups: []string{"leads", "mates"}, Operations: 60, Until: 15 * time.Second}})
	}
	s.Faults = []Fault{{&fault.FullDiskSpec{Who: fault.Who{Groups: []string{"cramped"}}, When: between(2*time.Second, 48*time.Second)}}}
	return s
}
