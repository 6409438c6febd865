package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// crashStorm crashes tabs while people work.
func crashStorm() Scenario {
	s := base("crash-storm", "Two fifths of all tabs crash, some again and again, and open again within seconds (VM-7, NODE-4, NODE-5).")
	s.Faults = []Fault{{&fault.TabCrashSpec{
		Who: fault.Who{Share: 0.4}, When: between(4*time.Second, 26*time.Second), Times: 2, Restart: restart(500*time.Millisecond, 4*time.Second),
	}}}
	return s
}

// lendersLeave has most lenders take their consent back, and all of them open their tabs anew.
func lendersLeave() Scenario {
	s := base("lenders-leave", "Lenders take their consent back and their tabs crash while tasks are given: nobody computes against her user's word (TASK-2, NODE-2).")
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
func lendersReturn() Scenario {
	s := base("lenders-return", "Lenders take their consent back, half of them give it again, and their tabs crash: a yes outlives the tab as a no does (TASK-2, NODE-2).")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Share: 0.5, Role: "member", Device: "laptop"})
	s.Work = []Work{{&workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 20, Withdraw: 1, Once: true}}}
	s.Faults = []Fault{
		{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(26*time.Second, 29*time.Second), Restart: restart(300*time.Millisecond, time.Second)}},
	}
	return s
}

// dismissed are lenders who may not write any more when they take their consent back.
func dismissed() Scenario {
	s := base("dismissed", "Lenders lose their rights, and then take their consent back while disks are full and tabs crash: for that they need none (TASK-2, SEC-1).")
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
func powerLoss() Scenario {
	s := base("power-loss", "A third of the hosts lose power at one instant, and again other hosts later: relaxed commits are lost (VM-7, NODE-4).")
	s.Faults = []Fault{{&fault.PowerLossSpec{
		Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 26*time.Second), Times: 2, Restart: restart(time.Second, 4*time.Second),
	}}}
	return s
}

// blackout takes the power from everybody at once: what is durable has no neighbour to come back from.
func blackout() Scenario {
	s := base("blackout", "All hosts lose power at one instant, and what was durable is on their disks alone (REP-3, NODE-4).")
	s.Nodes, s.Duration, s.Sample = 20, 20*time.Second, 4*time.Second
	s.Work = []Work{{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 12, Operations: 80}}}
	s.Faults = []Fault{{&fault.PowerLossSpec{
		Who: fault.Who{Share: 1}, When: between(9*time.Second, 12*time.Second), Times: 1, Restart: restart(time.Second, 2*time.Second),
	}}}
	return s
}

// tornWrite stops hosts in the middle of a step.
func tornWrite() Scenario {
	s := base("torn-write", "Hosts stop in the middle of a step, after some of its effects: what happened then was never acknowledged (VM-7, NODE-4).")
	s.Faults = []Fault{{&fault.TornStepSpec{
		Who: fault.Who{Share: 0.5}, When: between(4*time.Second, 26*time.Second), Restart: restart(500*time.Millisecond, 3*time.Second),
	}}}
	return s
}

// lostDisk wipes whole origins, never more at once than the promise of durability covers.
func lostDisk() Scenario {
	s := base("lost-disk", "Hosts lose their whole disk, one at a time, and come back with a new device key: nothing durable is lost (VM-7, REP-3).")
	s.Faults = []Fault{{&fault.LostDiskSpec{
		When: between(5*time.Second, 27*time.Second), Times: 5, AtOnce: 1, Restart: restart(500*time.Millisecond, 2*time.Second),
	}}}
	return s
}

// backups wipes disks of people who have a copy of their space elsewhere.
func backups() Scenario {
	s := base("backups", "People export their space to a file, lose their disks behind a partition, and read it back: all that it holds is there at once (VM-7, REP-3).")
	s.Work = append(s.Work, Work{&workload.Backups{Groups: []string{"owners", "people"}, Operations: 200}})
	s.Faults = []Fault{
		{&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(10*time.Second, 22*time.Second)}},
		{&fault.LostDiskSpec{When: between(5*time.Second, 27*time.Second), Times: 8, AtOnce: 1, Restart: restart(500*time.Millisecond, 2*time.Second)}},
	}
	return s
}

// readBack has people away with damaged disks and a file.
func readBack() Scenario {
	s := base("read-back", "People are away, each alone, when their disks are damaged, and read a file of their space back while they watch its channels (VM-7, APP-CHAT).")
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
func fullDisk() Scenario {
	s := base("full-disk", "Disks are full, some from the first boot on, and tabs crash: nobody is promised what was not written, and all is made up for (NODE-4, REP-3).")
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
func badDisk() Scenario {
	s := base("bad-disk", "A third of the hosts lose power, and a tenth of the records on their disks are damaged: what is damaged is put aside and comes again (NODE-4, SEC-2).")
	s.Faults = []Fault{{&fault.BadDiskSpec{
		Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 28*time.Second), Times: 2, Records: 0.1, Restart: restart(500*time.Millisecond, 2*time.Second),
	}}}
	return s
}

// tornRecords cuts records short, and has others vanish: of those nothing tells but that what follows them waits.
func tornRecords() Scenario {
	s := base("torn-records", "Hosts lose power, and a tenth of the records on their disks lose their ends, or vanish: all comes again (NODE-4, VM-7).")
	for _, are := range []string{"torn", "vanished"} {
		s.Faults = append(s.Faults, Fault{&fault.BadDiskSpec{
			Who: fault.Who{Share: 0.2}, When: between(6*time.Second, 28*time.Second), Times: 2, Records: 0.1, Are: are, Restart: restart(500*time.Millisecond, 2*time.Second),
		}})
	}
	return s
}

// wornDisk has both: what is damaged takes room to be put aside.
func wornDisk() Scenario {
	s := fullDisk()
	s.Name, s.About = "worn-disk", "Disks are full, and a tenth of their records are damaged: what is whole stays, and gives way to what the user says (NODE-4, REP-3)."
	s.Faults = append(s.Faults, Fault{&fault.BadDiskSpec{
		Who: fault.Who{Share: 0.5}, When: between(8*time.Second, 28*time.Second), Times: 2, Records: 0.1, Restart: restart(500*time.Millisecond, 2*time.Second),
	}})
	return s
}

// clockJump makes wall clocks wrong, and wrong again.
func clockJump() Scenario {
	s := base("clock-jump", "Wall clocks are days off, and jump both ways: order is logical, and nobody loses a write to a clock (VM-4, SIM-3).")
	s.Faults = []Fault{
		{&fault.ClockSkewSpec{Who: fault.Who{Share: 0.5}, When: between(time.Second, 28*time.Second)}},
		{&fault.ClockJumpSpec{Who: fault.Who{Share: 0.4}, When: between(4*time.Second, 26*time.Second), Times: 2, Most: 72 * time.Hour, Back: 0.5}},
	}
	return s
}

// cramped has neighbours who stay and give no receipts, and more of them than are asked at once: no change of a view makes an author
// ask others, only its retries. Its writers also have spaces of two, in which there is soon nobody left to ask.
func cramped() Scenario {
	s := base("cramped", "Most disks of a company are full for 46 s: authors ask on until they find the neighbours who have room (REP-3, NODE-4).")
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
