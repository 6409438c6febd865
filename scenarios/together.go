package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// mixedKernels runs the released kernels side by side.
// It covers VER-4, I26.
func mixedKernels() Scenario {
	s := base("mixed-kernels", "Three node releases run side by side. The older ones cannot decode newer frames, and the oldest does not know chat reactions.")
	s.Groups = append(s.Groups, Group{Name: "old", Share: 0.4, Kernel: 1, Role: "member"}, Group{Name: "former", Share: 0.2, Kernel: 2, Role: "member"})
	s.Work = append(s.Work, Work{&workload.Chat{Groups: []string{"old", "former"}, Operations: 60}})
	return s
}

// rolesChange gives and takes rights while people write. Most roles that are taken come back, those of admins too, who then
// give roles again: so rights rest on rights that were lost and returned. There are more than 64 changes, the last of them
// while people on other continents have not heard of those before.
// It covers SEC-1, APP-SUB, I19.
func rolesChange() Scenario {
	s := base("roles-change", "Owners grant, revoke and restore roles while clients write. On every node a revocation must win over concurrent operations.")
	s.Groups = append(s.Groups, Group{Name: "guests", Share: 0.2, Role: "guest"}, Group{Name: "admins", Share: 0.1, Role: "admin"})
	s.Work = append(s.Work,
		Work{&workload.Roles{By: []string{"owners"}, Of: []string{"admins"}, Changes: 14, Revoke: 1, Return: 1, Heirs: []string{"guests"}, Admins: true}},
		Work{&workload.Roles{By: []string{"admins"}, Of: []string{"guests"}, Changes: 6}},
		Work{&workload.Graph{Groups: []string{"admins"}, Operations: 30}},
		Work{&workload.Roles{By: []string{"owners"}, Of: []string{"people"}, Changes: 28, Revoke: 0.5, Return: 0.6}},
		Work{&workload.Chat{Groups: []string{"guests"}, Operations: 60}})
	return s
}

// revoked takes rights on one side of a partition while people write on the other, admins among them: when it heals, writes of
// every value type turn void after they were applied, and so does what rested on the grants of admins.
// It covers SEC-1, VM-4, I19.
func revoked() Scenario {
	s := base("revoked", "Members and admins lose their roles behind a partition and keep writing. The admins also keep granting roles.")
	s.Nodes, s.Duration, s.Sample = 24, 14*time.Second, 2*time.Second
	owners := owners()
	owners.Count = 3
	s.Groups = []Group{owners, {Name: "admins", Count: 6, Role: "admin"}, {Name: "guests", Count: 5, Role: "guest"}, {Name: "people", Role: "member"}}
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"people", "admins", "guests"}, Operations: 500}},
		{&workload.Roles{By: []string{"admins"}, Of: []string{"guests"}, Changes: 16}},
		{&workload.Roles{By: []string{"owners"}, Of: []string{"people", "admins"}, Changes: 24, Revoke: 0.7}},
	}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(3*time.Second, 12*time.Second)}}}
	return s
}

// purge has admins who take people's rights while their own are taken, and neither side of the partition knows of the other: an
// admin's revoke is void with her, and what it had voided takes effect again.
// It covers SEC-1, VM-4, I19.
func purge() Scenario {
	s := base("purge", "Admins revoke members while owners revoke those admins, across a partition. All of them keep writing.")
	s.Nodes, s.Duration, s.Sample = 24, 14*time.Second, 2*time.Second
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 6, Role: "admin"})
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"people", "admins"}, Operations: 400}},
		{&workload.Chat{Groups: []string{"owners", "people", "admins"}, Operations: 150, Channels: 2, Watch: true}},
		{&workload.Roles{By: []string{"admins"}, Of: []string{"people"}, Changes: 14, Revoke: 0.8}},
		{&workload.Roles{By: []string{"owners"}, Of: []string{"admins"}, Changes: 8, Revoke: 1, Admins: true}},
	}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(3*time.Second, 12*time.Second)}}}
	return s
}

// overreach has people who ask for what they have no right to or no kernel for, beside the work that goes on: admins who would
// take and give the rights of admins and owners, members who would change anybody's, reactions by who cannot see them.
// It covers SEC-1, VER-4, I12.
func overreach() Scenario {
	s := base("overreach", "Clients request what their role or their node release does not allow. Admins target owners, members target admins, and old releases try chat reactions. None of it may take effect.")
	s.Nodes, s.Duration = 24, 16*time.Second
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 4, Role: "admin"}, Group{Name: "old", Count: 4, Kernel: 1, Role: "member"})
	s.Work = append(s.Work,
		Work{&workload.Roles{By: []string{"admins"}, Of: []string{"owners", "admins"}, Changes: 14, Revoke: 0.7, Beyond: true}},
		Work{&workload.Roles{By: []string{"people"}, Of: []string{"owners", "admins", "people"}, Changes: 10, Revoke: 0.5, Beyond: true}},
		Work{&workload.Roles{By: []string{"owners"}, Of: []string{"owners", "admins"}, Changes: 6, Revoke: 0.5, Beyond: true}},
		Work{&workload.Chat{Groups: []string{"old"}, Operations: 100, Ahead: true}})
	return s
}

// clumsy has people among the others who ask for what makes no sense, and for what lies at a bound of what does.
// It covers VM-3, VM-9, APP-CHAT.
func clumsy() Scenario {
	s := base("clumsy", "Clients send invalid requests, and valid ones at the limits. Nodes must reject the invalid ones and accept the rest.")
	s.Nodes, s.Duration = 24, 20*time.Second
	s.Groups = append(s.Groups, Group{Name: "clumsy", Count: 8, Role: "member"}, Group{Name: "clumsy-admins", Count: 2, Role: "admin"})
	s.Work = append(s.Work, Work{&workload.Clumsy{Groups: []string{"clumsy", "clumsy-admins", "owners"}, Operations: 240}})
	return s
}

// sharedDevices are signed in at by one person after another.
// It covers SEC-1, NODE-1.
func sharedDevices() Scenario {
	s := base("shared-devices", "Users sign in and write on each other's devices, in turn and concurrently.")
	s.Nodes, s.Duration = 24, 20*time.Second
	s.Groups = append(s.Groups, Group{Name: "families", Count: 8, Role: "member"})
	s.Work = append(s.Work, Work{&workload.Visits{Groups: []string{"families"}, Operations: 80}})
	return s
}

// comebacks are revoked with two lives behind them: their tabs crash, so that they write on in another chain, and of the first one
// the revokers know all.
// It covers SEC-1, VM-4, I19.
func comebacks() Scenario {
	s := base("comebacks", "Clients restart, then lose their roles behind a partition and keep writing.")
	s.Nodes, s.Duration, s.Sample = 24, 16*time.Second, 2*time.Second
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"owners", "people"}, Operations: 500}},
		{&workload.Roles{By: []string{"owners"}, Of: []string{"people"}, Changes: 24, Revoke: 0.8}},
	}
	s.Faults = []Fault{
		{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"people"}}, When: between(2*time.Second, 4*time.Second), Times: 1, Restart: restart(100*time.Millisecond, 500*time.Millisecond)}},
		{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(5*time.Second, 14*time.Second)}},
	}
	return s
}

// coAuthors lets people write on behind what others wrote whose rights are taken meanwhile: what these wrote goes, what follows
// it stays, whichever of both a host heard of first.
// It covers VM-3, VM-4, SEC-1, APP-EDITOR.
func coAuthors() Scenario {
	s := base("co-authors", "Both sides of a partition edit one text while owners revoke the authors.")
	s.Nodes, s.Duration, s.Sample = 24, 16*time.Second, 2*time.Second
	s.Groups = append(s.Groups, Group{Name: "authors", Count: 12, Role: "member"})
	s.Work = []Work{
		{&workload.Typing{Groups: []string{"owners", "authors"}, Edits: 600}},
		{&workload.Roles{By: []string{"owners"}, Of: []string{"authors"}, Changes: 16, Revoke: 0.8}},
	}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(3*time.Second, 12*time.Second)}}}
	return s
}

// treeWars has people on both sides of a partition move the same things under each other, and owners take their rights: whatever
// comes later in the order of moves is done anew. Some have a kernel that knows no trees.
// It covers VM-3, VM-4, VER-4.
func treeWars() Scenario {
	s := base("tree-wars", "Both sides of a partition edit an outline, a table and a date. Meanwhile owners revoke the editors' roles.")
	s.Nodes, s.Duration, s.Sample = 24, 16*time.Second, 2*time.Second
	s.Groups = append(s.Groups, Group{Name: "arrangers", Count: 12, Role: "member"}, Group{Name: "old", Count: 3, Kernel: 1, Role: "member"})
	s.Work = []Work{
		{&workload.Outline{Groups: []string{"owners", "arrangers"}, Operations: 900}},
		{&workload.Roles{By: []string{"owners"}, Of: []string{"arrangers"}, Changes: 10, Revoke: 0.8}},
	}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(3*time.Second, 12*time.Second)}}}
	return s
}

// knots has so few things moved by people so far apart that many moves would close a cycle, are passed over, and are taken back for
// others that come later still.
// It covers VM-3, VM-4, I7.
func knots() Scenario {
	s := base("knots", "Clients 500 ms apart concurrently move a few tree nodes under each other. No move may create a cycle, and all replicas must skip the same moves.")
	s.Nodes, s.Sample = 8, time.Second
	s.Network = Network{Kind: "fixed", Latency: 500 * time.Millisecond, Jitter: 0.4}
	s.Work = []Work{{&workload.Outline{Groups: []string{"owners", "people"}, Authors: 8, Operations: 400, Moves: true}}}
	return s
}

// seekers look for what others write, some at hosts that keep a full-text index, some at hosts that read all texts for each query:
// also while what they would find is deleted, comes late or loses its effect.
// It covers VM-2, VM-9, NODE-3, I8.
func seekers() Scenario {
	s := base("seekers", "Clients run text, property and relation queries while the data changes. Others write, delete, and lose their roles behind a partition.")
	s.Nodes, s.Duration, s.Sample = 24, 16*time.Second, 2*time.Second
	s.Groups = append(s.Groups, Group{Name: "seekers", Count: 6, Role: "member", Index: true}, Group{Name: "readers", Count: 4, Role: "member"})
	s.Work = append(s.Work,
		Work{&workload.Graph{Groups: []string{"people"}, Operations: 200}},
		Work{&workload.Typing{Groups: []string{"people"}, Authors: 6, Edits: 80}},
		Work{&workload.Roles{By: []string{"owners"}, Of: []string{"people"}, Changes: 8, Revoke: 0.8}},
		Work{&workload.Queries{Groups: []string{"seekers", "readers"}, Operations: 300}})
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(3*time.Second, 10*time.Second)}}}
	return s
}

// demoted lets people go on from what a text once was while their rights are taken: what they may do now counts, not what they
// might then.
// It covers SEC-1, VM-4.
func demoted() Scenario {
	s := base("demoted", "Clients edit named versions of texts while their roles keep changing.")
	s.Nodes, s.Sample = 24, time.Second
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"people"}, Operations: 200, Drafts: 0.8}},
		{&workload.Roles{By: []string{"owners"}, Of: []string{"people"}, Changes: 40, Revoke: 0.7, Return: 0.3}},
	}
	return s
}

// crowd makes so many edits of so few elements within a second that ties and conflicts of every type are certain.
// It covers VM-3, VM-4.
func crowd() Scenario {
	s := base("crowd", "Everyone edits the same few elements at the same time.")
	s.Nodes, s.Duration, s.Sample = 24, 5*time.Second, time.Second
	s.Work = []Work{{&workload.Graph{Groups: []string{"owners", "people"}, Operations: 300}}}
	return s
}

// lendingDay gives tasks that fill tiles and ranges, to lenders who change their mind.
// It covers TASK-1, TASK-2.
func lendingDay() Scenario {
	s := base("lending", "Workers run large compute tasks, and some withdraw their consent. The tasks are large enough for the tiled and parallel code paths.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Share: 0.5, Role: "member", Device: "laptop"})
	s.Work = []Work{{&workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 40, Size: 400, Withdraw: 0.6}}}
	return s
}

// fewLenders has tasks that ask for more voices than there are.
// It covers TASK-3.
func fewLenders() Scenario {
	s := base("few-lenders", "Some tasks need a larger quorum than there are workers. Their requesters must be told that no result will come.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Count: 4, Role: "member", Device: "laptop"})
	s.Work = []Work{
		{&workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 12}},
		{&workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 12, Quorum: 5, Workers: 6}},
		{&workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"lenders"}, Tasks: 12, Quorum: 3, Workers: 3}}, // all the others
	}
	return s
}

// lateHome has tabs that open again by themselves and compute, while nobody is there in whose name they could sign what they found.
// It covers TASK-1, TASK-3.
func lateHome() Scenario {
	s := base("late-home", "Workers restart and compute, but their users sign in only 9 s later. The results must be published then.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Count: 4, Role: "member", Device: "laptop"})
	s.Work = []Work{{&workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 30, Quorum: 4, Workers: 4, Late: 9 * time.Second}}}
	s.Faults = []Fault{{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(8*time.Second, 29*time.Second), Restart: restart(300*time.Millisecond, 3*time.Second)}}}
	return s
}

// slowLenders has tabs in the background among the lenders: a quorum stands before they are done, and other tasks wait for them
// by then.
// It covers TASK-1, TASK-3.
func slowLenders() Scenario {
	s := base("slow-lenders", "Background tabs take a second for tasks that other workers finish at once. A worker that finishes late must start its next task immediately.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "hidden", Count: 4, Role: "member", Device: "hidden"}, Group{Name: "lenders", Count: 3, Role: "member", Device: "laptop"})
	s.Work = []Work{
		{&workload.Compute{Lenders: []string{"hidden", "lenders"}, Givers: []string{"people"}, Tasks: 60, Workers: 5, Withdraw: 0.4}},
		{&workload.Compute{Lenders: []string{"hidden", "lenders"}, Givers: []string{"owners"}, Tasks: 30, Workers: 2}},
	}
	return s
}

// lentTwice has tasks that wait for their user's word in one space, before those of another.
// It covers TASK-1, TASK-2.
func lentTwice() Scenario {
	s := base("lent-twice", "Background tabs compute for two spaces and withdraw consent in one. Pending tasks of that space must not block those of the other.")
	s.Nodes, s.Waive, s.Spaces = 24, nil, []string{"project", "guild"}
	s.Groups = append(s.Groups, Group{Name: "lenders", Count: 6, Role: "member", Device: "hidden", All: true})
	s.Work = []Work{{&workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"owners", "people"}, Tasks: 200, Workers: 2, Withdraw: 0.5}}}
	return s
}

// manySpaces has people who hold more of them than a node has places for neighbours of its own choice.
// It covers NODE-1, VM-6.
func manySpaces() Scenario {
	s := base("many-spaces", "Every node replicates eight spaces and must find peers for each.")
	s.Nodes, s.Spaces = 24, []string{"project", "guild", "town", "club", "choir", "class", "shop", "crew"}
	for i := range s.Groups {
		s.Groups[i].All = true
	}
	return s
}

// chatDay is many people in many channels, who watch them.
// It covers APP-CHAT, TASK-4.
func chatDay() Scenario {
	s := base("chat-day", "Clients chat in threads, watch channels and submit compute tasks. There are two spaces with several channels each.")
	s.Spaces = []string{"project", "guild"}
	s.Groups = []Group{owners(), {Name: "people", Role: "member", Device: "laptop"}, {Name: "old", Share: 0.15, Kernel: 1, Role: "member", Device: "phone"}, {Name: "moderators", Count: 4, Role: "admin"}}
	s.Duration = 40 * time.Second
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people", "old"}, Operations: 300, Channels: 3, Watch: true, Rename: 0.08}},
		{&workload.Chat{Groups: []string{"moderators"}, Operations: 24, Moderate: true}},
		{&workload.Compute{Lenders: []string{"people", "old"}, Givers: []string{"people"}, Tasks: 12, Withdraw: 0.3}},
	}
	s.Waive = nil
	return s
}

// refiled changes what is in a channel by relations alone, in channels so quiet that no other change makes up for one that a view
// missed.
// It covers APP-CHAT, NODE-3, I8.
func refiled() Scenario {
	s := base("refiled", "Clients move and remove messages in quiet channels that others watch.")
	s.Nodes, s.Duration = 12, 90*time.Second
	s.Work = []Work{{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 8, Operations: 240, Channels: 3, Watch: true, Refile: 0.2}}}
	return s
}

// twoWriters types a recorded text again. Its writers sit 130 to 400 ms apart, also by way of a third host: at 25 ms one would
// hear the other before writing in a third of the merges, and at a second the text would take a quarter of an hour. So it
// takes three to eight minutes.
// It covers VM-4, I7.
func twoWriters() Scenario {
	s := base("two-writers", "Two clients replay a recorded concurrent editing session. Each transaction is applied against exactly its recorded parents.")
	s.Nodes = 8
	s.Duration = 10 * time.Minute
	s.Sample = time.Minute
	s.Network = Network{Kind: "matrix", File: best, Jitter: 0.1}
	s.Node = Node{Fanout: 8, Strategy: "flood"} // all of them: a detour now and then would bring a writer bursts instead of a stream
	s.Disk = Disk{Strict: 2 * time.Millisecond}
	s.Groups = []Group{{Name: "writers", Count: 2, Role: "owner"}, {Name: "readers"}}
	s.Work = []Work{{&workload.Trace{Writers: []string{"writers"}, File: best, Near: 130 * time.Millisecond, Far: 400 * time.Millisecond}}}
	return s
}

// allAtOnce is the main job: everything at once, at a thousand nodes.
//
// Who lends is counted, not a share, since the tasks are: at every size each space has 4 honest lenders, 1 lying worker and
// 2 colluders. Of these 7 a task draws 5: it misses the lying worker at 2 chances in 7, and all 20 tasks do at 1 in 10^11;
// were a third of the tasks lost to faults, at 1 in 10^7. Colluders are missed by a task at 1 in 21. Two of them are one
// short of the quorum of 3 wherever they meet, while the honest ones make it with one of them down. The power fails twice:
// at 60 nodes it strikes 2 hosts at once, and 1 host in 40 is down already at any moment.
// It covers SIM-1..4.
func allAtOnce() Scenario {
	s := Scenario{
		Name: "all-at-once", Nodes: 1000, Duration: 60 * time.Second, Sample: 10 * time.Second,
		About:   "The main job: partitions, crashes, Byzantine nodes and version skew at once. It has three spaces, twelve Byzantine strategies, an old node release, lost disks, bad links and wrong clocks.",
		Network: Network{Kind: "regions", Jitter: 0.2, Loss: 0.005},
		Spaces:  []string{"project", "guild", "town"},
		Waive:   []Waiver{{"evidence", "with a single equivocator, faults may hide every fork"}},
	}
	s.Groups = []Group{
		{Name: "owners", Count: 4, Role: "owner", All: true},
		{Name: "readers", Role: "member"},
		{Name: "authors", Share: 0.2, Role: "member", Device: "laptop"},
		{Name: "lenders", Count: 12, Role: "member", Device: "desktop"},
		{Name: "old", Share: 0.2, Kernel: 1, Role: "member", Device: "phone"},
		lying("equivocators", "member", 0.02, &byzantine.Equivocator{}),
		lying("forgers", "", 0.03, &byzantine.Forger{Every: 16}),
		lying("trespassers", "", 0.02, &byzantine.Trespasser{Gap: 8 * time.Second}),
		lying("misfits", "admin", 0.005, &byzantine.Misfit{Gap: 4 * time.Second}),
		lying("withholders", "member", 0.02, &byzantine.Withholder{}),
		{Name: "boasters", Count: 1, Role: "member", Liar: &Liar{&byzantine.Boaster{}}},
		{Name: "hoarders", Count: 1, Role: "member", Liar: &Liar{&byzantine.Hoarder{}}},
		{Name: "meddlers", Count: 2, Role: "member", Liar: &Liar{&byzantine.Meddler{}}},
		{Name: "backdaters", Count: 1, Role: "member", Liar: &Liar{&byzantine.Backdater{}}},
		lying("squatters", "member", 0.003, &byzantine.Squatter{}),
		{Name: "lying-workers", Count: 3, Role: "member", Device: "laptop", Liar: &Liar{&byzantine.LyingWorker{}}},
		{Name: "colluders", Count: 4, Role: "member", Device: "laptop", Liar: &Liar{&byzantine.Colluder{}}},
	}
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "authors"}, Operations: 620, Channels: 3}},
		{&workload.Graph{Groups: []string{"authors", "lenders"}, Operations: 180}},
		{&workload.Chat{Groups: []string{"old"}, Authors: 60, Operations: 100}},
		{&workload.Chat{Groups: []string{"equivocators"}, Authors: 20, Operations: 40}},
		{&workload.Compute{Lenders: []string{"lenders", "lying-workers", "colluders"}, Givers: []string{"authors"}, Tasks: 20, Quorum: 3, Workers: 5, Withdraw: 0.4}},
		{&workload.Roles{By: []string{"owners"}, Of: []string{"readers"}, Changes: 12, Revoke: 0.4}},
		{&workload.Roles{By: []string{"owners"}, Of: []string{"backdaters"}, Changes: 20, Revoke: 1}},
	}
	s.Faults = []Fault{
		{&fault.PartitionSpec{Who: fault.Who{Share: 0.35}, When: between(15*time.Second, 30*time.Second)}},
		{&fault.TabCrashSpec{Who: fault.Who{Share: 0.1}, When: between(5*time.Second, 55*time.Second), Restart: restart(time.Second, 8*time.Second)}},
		{&fault.PowerLossSpec{Who: fault.Who{Share: 0.03}, When: between(32*time.Second, 50*time.Second), Times: 2, Restart: restart(time.Second, 5*time.Second)}},
		{&fault.LostDiskSpec{When: between(8*time.Second, 56*time.Second), Times: 4, Restart: restart(time.Second, 4*time.Second)}},
		{&fault.TornStepSpec{Who: fault.Who{Share: 0.03}, When: between(5*time.Second, 55*time.Second), Restart: restart(time.Second, 3*time.Second)}},
		{&fault.LossySpec{Who: fault.Who{Share: 0.2}, When: between(35*time.Second, 50*time.Second), Loss: 0.2}},
		{&fault.CorruptSpec{Who: fault.Who{Share: 0.2}, When: between(40*time.Second, 55*time.Second), Corrupt: 0.02}},
		{&fault.DuplicateSpec{Who: fault.Who{Share: 0.2}, When: between(5*time.Second, 20*time.Second), Dup: 0.1}},
		{&fault.ClockJumpSpec{Who: fault.Who{Share: 0.2}, When: between(5*time.Second, 55*time.Second), Most: 48 * time.Hour, Back: 0.5}},
	}
	return s
}

// canary must fail: it keeps the pipeline honest. All its lenders collude.
func canary() Scenario {
	s := base("canary", "All compute workers collude, so the compute checker must fail. If it passes, the checkers are broken.")
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, lying("liars", "member", 0.3, &byzantine.Colluder{})}
	s = s.lending(12, "people", "liars")
	s.Expect = []string{"fail compute"}
	return s
}
