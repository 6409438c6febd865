package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func disksTopic() Topic {
	return Topic{"Disks and backups", []Entry{
		portable(lostDisk()), portable(fullDisk()), portable(soleAuthor()), portable(cramped()), portable(badDisk()),
		portable(tornRecords()), portable(wornDisk()), portable(wornCaches()), portable(fourReceipts()),
		portable(backups()), portable(readBack()), portable(restoredDisk()), portable(stalledDisk()), newestOnly(offlineReload()),
	}}
}

// lostDisk wipes whole disks, never more at once than the durability guarantee covers.
// It covers VM-7, REP-3.
func lostDisk() Scenario {
	s := base("lost-disk", "Nodes lose their whole disk, one at a time, and return with new keys. No durable operation may be lost.")
	s.Faults = []Fault{{Spec: &fault.LostDiskSpec{
		When: between(5*time.Second, 27*time.Second), Times: 5, AtOnce: 1, Restart: restart(500*time.Millisecond, 2*time.Second),
	}}}
	return s
}

// fullDisk leaves hosts no room to write while they serve their own clients and their peers.
// It covers NODE-4, REP-3.
func fullDisk() Scenario {
	s := base("full-disk", "Disks are full, some from the first boot, and tabs crash. No write may be acknowledged unless it was stored, and nodes must catch up once they have room.")
	s.Groups[1].Device = "laptop"
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 150, Channels: 4}},
		{Spec: &workload.Compute{Lenders: []string{"people"}, Givers: []string{"people"}, Tasks: 30, Size: 64, Workers: 3}},
	}
	s.Waive = nil
	s.Faults = []Fault{
		{Spec: &fault.FullDiskSpec{Who: fault.Who{Share: 0.3}, When: between(0, 7*time.Second)}},
		{Spec: &fault.FullDiskSpec{Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 30*time.Second), Spells: fault.Spells{Count: 4, Length: 6 * time.Second}}},
		{Spec: &fault.FullDiskSpec{Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 30*time.Second), Spells: fault.Spells{Count: 3, Length: 7 * time.Second}, Room: 3000}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Share: 0.3}, When: between(8*time.Second, 26*time.Second), Restart: restart(500*time.Millisecond, 2*time.Second)}},
	}
	return s
}

// soleAuthor fills the disk of the only host that writes, which therefore has nothing to evict.
// It covers NODE-4.
func soleAuthor() Scenario {
	s := base("sole-author", "The only author's disk is full for a while. It has nothing of others to evict, so it must deny writes until it has room.")
	s.Nodes, s.Duration = 12, 15*time.Second
	s.Groups = []Group{{Name: "author", Count: 1, Role: "owner"}, {Name: "people", Role: "member"}}
	s.Work = []Work{{Spec: &workload.Graph{Groups: []string{"author"}, Operations: 60}}}
	s.Faults = []Fault{{Spec: &fault.FullDiskSpec{Who: fault.Who{Groups: []string{"author"}}, When: between(6*time.Second, 10*time.Second)}}}
	return s
}

// cramped has neighbours that stay connected but give no receipts, and more of them than an author asks at once. No view
// change makes the author ask others; only its retries do. The authors also write to two-node spaces, where they soon run
// out of peers to ask.
// It covers REP-3, NODE-4.
func cramped() Scenario {
	s := base("cramped", "Most disks in a space are full for 46 s. Authors must keep asking for receipts until they find neighbours with room.")
	small := homeSpaces(4)
	s.Duration, s.Spaces, s.Node.Membership.Active = 50*time.Second, append([]string{"company"}, small...), 12
	s.Groups = []Group{
		{Name: "leads", Count: 4, Spaces: small, Beside: []string{"company"}, Role: "owner"},
		{Name: "mates", Count: 4, Spaces: small, Beside: []string{"company"}, Role: "member"},
		{Name: "cramped", Share: 0.6, Spaces: []string{"company"}, Role: "member"},
		{Name: "people", Spaces: []string{"company"}, Role: "member"},
	}
	s.Work = nil
	for range 4 { // within one workload, a client writes to only one of its spaces
		s.Work = append(s.Work, Work{Spec: &workload.Graph{Groups: []string{"leads", "mates"}, Operations: 60, Until: 15 * time.Second}})
	}
	s.Faults = []Fault{{Spec: &fault.FullDiskSpec{Who: fault.Who{Groups: []string{"cramped"}}, When: between(2*time.Second, 48*time.Second), Reclaim: time.Minute}}}
	return s
}

// badDisk corrupts records, whose operations must be fetched again from peers.
// It covers NODE-4, SEC-2.
func badDisk() Scenario {
	s := base("bad-disk", "30% of the nodes lose power, and a tenth of their records are corrupted. Corrupted records must be set aside and fetched again.")
	s.Faults = []Fault{{Spec: &fault.BadDiskSpec{
		Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 28*time.Second), Times: 2, Records: 0.1, Restart: restart(500*time.Millisecond, 2*time.Second),
	}}}
	return s
}

// tornRecords truncates some records and removes others. The only sign of a removed record is that its successors lack a
// parent.
// It covers NODE-4, VM-7.
func tornRecords() Scenario {
	s := base("torn-records", "Nodes lose power, and a tenth of their records are truncated or vanish. The lost operations must be fetched again.")
	for _, are := range []string{"torn", "vanished"} {
		s.Faults = append(s.Faults, Fault{Spec: &fault.BadDiskSpec{
			Who: fault.Who{Share: 0.2}, When: between(6*time.Second, 28*time.Second), Times: 2, Records: 0.1, Are: are, Restart: restart(500*time.Millisecond, 2*time.Second),
		}})
	}
	return s
}

// wornDisk combines full and corrupted disks: setting a corrupted record aside takes room.
// It covers NODE-4, REP-3.
func wornDisk() Scenario {
	s := fullDisk()
	s.Name, s.About = "worn-disk", "Disks are full, and a tenth of their records are corrupted. Intact records must be kept, although setting corrupted ones aside takes room."
	s.Faults = append(s.Faults, Fault{Spec: &fault.BadDiskSpec{
		Who: fault.Who{Share: 0.5}, When: between(8*time.Second, 28*time.Second), Times: 2, Records: 0.1, Restart: restart(500*time.Millisecond, 2*time.Second),
	}})
	return s
}

// wornCaches fills and corrupts disks that hold caches.
// It covers NODE-4, TASK-4.
func wornCaches() Scenario {
	s := withCaches("worn-caches", "Disks that hold cached models, texts and indexes fill up and are corrupted. Caches must be evicted first, and a corrupted cache must never be used.")
	s.Waive = nil
	s.Work = append(s.Work, Work{Spec: &workload.Compute{Lenders: []string{"regulars"}, Givers: []string{"people"}, Tasks: 20, Size: 4, Workers: 2, Kernels: []string{gpu.Classify}}})
	s.Faults = append(s.Faults,
		Fault{Spec: &fault.BadDiskSpec{Who: fault.Who{Share: 0.4}, When: between(30*time.Second, 58*time.Second), Records: 0.2, Restart: restart(300*time.Millisecond, time.Second)}},
		Fault{Spec: &fault.FullDiskSpec{Who: fault.Who{Share: 0.4}, When: between(30*time.Second, 60*time.Second), Spells: fault.Spells{Count: 2, Length: 8 * time.Second}}})
	return s
}

// fourReceipts leaves authors with some of their receipts, in any order, while they keep requesting the rest.
// It covers REP-3, I3.
func fourReceipts() Scenario {
	s := halved()
	s.Name, s.About = "four-receipts", "Operations need four receipts, and a partition leaves too few neighbours. No replica's receipt may count twice."
	s.Nodes, s.Node.Receipts = 24, 4
	s.Work = []Work{{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 120}}}
	return s
}

// backups wipes the disks of clients who have an export of their space.
// It covers VM-7, REP-3.
func backups() Scenario {
	s := base("backups", "Clients export their space, lose their disks, and import the file again. The file's contents must be available at once, even behind a partition.")
	s.Work = append(s.Work, Work{Spec: &workload.Backups{Groups: []string{"owners", "people"}, Operations: 200}})
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(10*time.Second, 22*time.Second)}},
		{Spec: &fault.LostDiskSpec{When: between(5*time.Second, 27*time.Second), Times: 8, AtOnce: 1, Restart: restart(500*time.Millisecond, 2*time.Second)}},
	}
	return s
}

// readBack has offline clients with corrupted disks import a backup.
// It covers VM-7, APP-CHAT.
func readBack() Scenario {
	s := base("read-back", "Offline clients with corrupted disks import a backup of their space. They watch its chat channels during the import.")
	s.Nodes = 30
	s.Groups = append(s.Groups, Group{Name: "travellers", Count: 8, Role: "member"})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Operations: 200, Channels: 2}},
		{Spec: &workload.Backups{Groups: []string{"travellers"}, Operations: 160, Watch: true}},
	}
	s.Faults = []Fault{
		{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{"travellers"}}, When: between(12*time.Second, 28*time.Second)}},
		{Spec: &fault.BadDiskSpec{Who: fault.Who{Groups: []string{"travellers"}}, When: between(14*time.Second, 24*time.Second), Records: 0.1, Restart: restart(300*time.Millisecond, 1500*time.Millisecond)}},
	}
	return s
}

// restoredDisk restarts hosts between their backup and its restore, so that the restore takes back a whole boot.
func restoredDisk() Scenario {
	s := shortBase("restored-disk", "Disks are put back to an earlier state, as from a backup. Their nodes must fetch what they wrote since, and never sign over it.")
	s.Nodes = 12
	who := fault.Who{Share: 1}
	down := restart(300*time.Millisecond, 0)
	s.Faults = []Fault{
		{Spec: &fault.TabCrashSpec{Who: who, When: between(4*time.Second, 6*time.Second), Restart: down}},
		{Spec: &fault.RestoredDiskSpec{Who: who, When: between(10*time.Second, 11*time.Second), Backup: 4 * time.Second, AtOnce: 3, Restart: down}},
	}
	return s
}

// stalledDisk cuts the power of some hosts while their commits wait.
func stalledDisk() Scenario {
	s := shortBase("stalled-disk", "Disks stop writing for seconds while their nodes run on. No write may be acknowledged before it is stored, and other nodes must give the receipts.")
	s.Nodes = 12
	s.Faults = []Fault{
		{Spec: &fault.StalledDiskSpec{Who: fault.Who{Share: 0.4}, When: between(4*time.Second, 16*time.Second), Spells: fault.Spells{Count: 2, Length: 5 * time.Second}}},
		{Spec: &fault.PowerLossSpec{Who: fault.Who{Share: 0.2}, When: between(6*time.Second, 8*time.Second), Restart: restart(500*time.Millisecond, 0)}},
	}
	return s
}
