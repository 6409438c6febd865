package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/clientlog"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func editingTopic() Topic {
	return Topic{"Editing, chat and queries", []Entry{
		portable(crowd()), portable(drafting()), portable(documents()), portable(editingSprint()),
		portable(shuffled()), newestOnly(twoWriters()), portable(knots()), portable(treeWars()), portable(chatDay()),
		portable(refiled()), portable(seekers()), portable(clumsy()), portable(markBoundaries()),
		newestOnly(guarantees()),
	}}
}

// crowd edits so few elements so often that every value type is certain to see ties and conflicts.
// It covers VM-3, VM-4.
func crowd() Scenario {
	s := base("crowd", "Everyone edits the same few elements at the same time.")
	s.Nodes, s.Duration, s.Sample = 24, 5*time.Second, time.Second
	s.Work = []Work{{Spec: &workload.Graph{Groups: []string{"owners", "people"}, Operations: 300}}}
	return s
}

// drafting has a few clients type in one text across a partition, while others edit an outline.
// It covers VM-3, VM-5, APP-EDITOR.
func drafting() Scenario {
	s := base("drafting", "Six clients type in one text and six edit an outline, across a partition. The partition lasts 8 s, and all must see the same result.")
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(8*time.Second, 16*time.Second)}}}
	s.Work = []Work{
		{Spec: &workload.Typing{Groups: []string{"people"}, Authors: 6, Edits: 240}},
		{Spec: &workload.Outline{Groups: []string{"people"}, Authors: 6, Operations: 150}},
		{Spec: &workload.Outline{Groups: []string{"people"}, Authors: 4, Operations: 160, Alone: true}},
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 12, Operations: 30}},
	}
	return s
}

// documents has clients structure one text into blocks while others type in it.
// It covers VM-3, VM-5, APP-EDITOR.
func documents() Scenario {
	s := base("documents", "Twelve clients split, join and format blocks of a document as others type. Some are behind a partition for 8 s.")
	s.Nodes = 30
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(8*time.Second, 16*time.Second)}}}
	s.Work = []Work{{Spec: &workload.Typing{Groups: []string{"people"}, Authors: 12, Edits: 400, Blocks: true}}}
	return s
}

// markBoundaries has clients type where the character that anchors a mark was deleted.
// It covers VM-3, APP-EDITOR.
func markBoundaries() Scenario {
	s := base("mark-boundaries", "Clients delete the first or last character of a mark and type there. Bold text must grow, and links must not.")
	s.Nodes = 12
	s.Work = []Work{{Spec: &workload.Typing{Groups: []string{"people"}, Authors: 3, Edits: 320, Boundaries: true}}}
	return s
}

// editingSprint has most clients edit one text over links with 20% loss, and samples node state over a hundred times
// meanwhile.
// It covers VM-3, VM-5, VM-7, APP-EDITOR.
func editingSprint() Scenario {
	s := base("editing-sprint", "Fifty clients edit one text under 20% loss, two partitions and crashes. All must see the same text in the end.")
	s.Duration, s.Sample = 2*time.Minute, time.Second
	s.Work = []Work{
		{Spec: &workload.Typing{Groups: []string{"people"}, Authors: 50, Edits: 900, Watch: true}},
		{Spec: &workload.Outline{Groups: []string{"people"}, Authors: 12, Operations: 100}},
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 12, Operations: 60, Watch: true}},
	}
	s.Faults = []Fault{
		{Spec: &fault.LossySpec{Who: fault.Who{Share: 1}, When: between(2*time.Second, 118*time.Second), Loss: 0.2}},
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(15*time.Second, 35*time.Second)}},
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(70*time.Second, 92*time.Second)}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Share: 0.3}, When: between(4*time.Second, 116*time.Second), Restart: restart(500*time.Millisecond, 4*time.Second)}},
	}
	return s
}

// shuffled delays most packets for much longer than the time between two keystrokes, so operations arrive before their
// causal dependencies. Its spaces are so small that every member writes, which lets operations become stable; the guests
// never write.
// It covers VM-4, VM-5, APP-EDITOR.
func shuffled() Scenario {
	s := base("shuffled", "Eight small groups each edit a text while most packets are reordered. Nine packets in ten are delayed by up to 2 s. Texts, cursors and the set of operations seen by all must agree.")
	s.Nodes, s.Spaces = 48, homeSpaces(8)
	s.Groups = []Group{{Name: "owners", Count: 8, Role: "owner"}, {Name: "people", Role: "member"}, {Name: "readers", Count: 8, Role: "guest"}}
	s.Work = []Work{{Spec: &workload.Typing{Groups: []string{"owners", "people"}, Edits: 640, Presence: true}}}
	s.Faults = []Fault{{Spec: &fault.ReorderSpec{Who: fault.Who{Share: 1}, When: between(3*time.Second, 28*time.Second), Reorder: 0.9, Hold: 2 * time.Second}}}
	return s
}

// twoWriters replays a recorded editing session. Its writers are 130 to 400 ms apart, also via any third host. At 25 ms
// one writer would see the other's edit too early in a third of the merges, and at one second the replay would take a
// quarter of an hour. Within these bounds it takes three to eight minutes.
// It covers VM-4, I7.
func twoWriters() Scenario {
	s := base("two-writers", "Two clients replay a recorded concurrent editing session. Each transaction is applied against exactly its recorded parents.")
	s.Nodes = 8
	s.Duration = 10 * time.Minute
	s.Sample = time.Minute
	s.Network = Network{Kind: "matrix", File: spec.BestData, Jitter: 0.1}
	s.Node = Node{Fanout: 8, Strategy: "flood"} // push to everyone: an occasional detour would deliver bursts instead of a steady stream
	s.Disk = Disk{Strict: 2 * time.Millisecond}
	s.Groups = []Group{{Name: "writers", Count: 2, Role: "owner"}, {Name: "readers"}}
	s.Work = []Work{{Spec: &workload.Trace{Writers: []string{"writers"}, File: spec.BestData, Near: 130 * time.Millisecond, Far: 400 * time.Millisecond}}}
	return s
}

// knots has distant clients move very few tree nodes. Many moves would close a cycle and are skipped, and are re-evaluated
// when other moves arrive later still.
// It covers VM-3, VM-4, I7.
func knots() Scenario {
	s := base("knots", "Clients 500 ms apart concurrently move a few tree nodes under each other. No move may create a cycle, and all replicas must skip the same moves.")
	s.Nodes, s.Sample = 8, time.Second
	s.Network = Network{Kind: "fixed", Latency: 500 * time.Millisecond, Jitter: 0.4}
	s.Work = []Work{{Spec: &workload.Outline{Groups: []string{"owners", "people"}, Authors: 8, Operations: 400, Moves: true}}}
	return s
}

// treeWars has clients on both sides of a partition move the same tree nodes under each other while owners revoke their
// roles, so all later moves must be redone. Some hosts run a node release without trees.
// It covers VM-3, VM-4, VER-4.
func treeWars() Scenario {
	s := base("tree-wars", "Both sides of a partition edit an outline, a table and a date. Meanwhile owners revoke the editors' roles.")
	s.Nodes, s.Duration, s.Sample = 24, 16*time.Second, 2*time.Second
	s.Groups = append(s.Groups, Group{Name: "arrangers", Count: 12, Role: "member"}, Group{Name: "old", Count: 3, Kernel: 1, Role: "member"})
	s.Work = []Work{
		{Spec: &workload.Outline{Groups: []string{"owners", "arrangers"}, Operations: 900}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"arrangers"}, Changes: 10, Revoke: 0.8}},
	}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(3*time.Second, 12*time.Second)}}}
	return s
}

// chatDay has many clients write in many channels and watch them.
// It covers APP-CHAT, TASK-4.
func chatDay() Scenario {
	s := base("chat-day", "Clients chat in threads, watch channels and submit compute tasks. There are two spaces with several channels each.")
	s.Spaces = []string{"project", "guild"}
	s.Groups = []Group{owners(), {Name: "people", Role: "member", Device: "laptop"}, {Name: "old", Share: 0.15, Kernel: 1, Role: "member", Device: "phone"}, {Name: "moderators", Count: 4, Role: "admin"}}
	s.Duration = 40 * time.Second
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people", "old"}, Operations: 300, Channels: 3, Watch: true, Rename: 0.08}},
		{Spec: &workload.Chat{Groups: []string{"moderators"}, Operations: 48, Moderate: true, Rename: 0.5}},
		{Spec: &workload.Compute{Lenders: []string{"people", "old"}, Givers: []string{"people"}, Tasks: 12, Withdraw: 0.3}},
	}
	s.Waive = nil
	return s
}

// refiled changes a channel's content through relations alone. The channels are so quiet that no later change hides an
// update that a view missed.
// It covers APP-CHAT, NODE-3, I8.
func refiled() Scenario {
	s := base("refiled", "Clients move and remove messages in quiet channels that others watch.")
	s.Nodes, s.Duration = 12, 90*time.Second
	s.Work = []Work{{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 8, Operations: 240, Channels: 3, Watch: true, Refile: 0.2}}}
	return s
}

// seekers queries what others write, on hosts with a full-text index and on hosts that scan every text. Meanwhile the
// matching data is deleted, arrives late or is invalidated.
// It covers VM-2, VM-9, NODE-3, I8.
func seekers() Scenario {
	s := base("seekers", "Clients run text, property and relation queries while the data changes. Others write, delete, and lose their roles behind a partition.")
	s.Nodes, s.Duration, s.Sample = 24, 16*time.Second, 2*time.Second
	s.Groups = append(s.Groups, Group{Name: "seekers", Count: 6, Role: "member", Index: true}, Group{Name: "readers", Count: 4, Role: "member"})
	s.Work = append(s.Work,
		Work{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 200}},
		Work{Spec: &workload.Typing{Groups: []string{"people"}, Authors: 6, Edits: 80}},
		Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"people"}, Changes: 8, Revoke: 0.8}},
		Work{Spec: &workload.Queries{Groups: []string{"seekers", "readers"}, Operations: 300}})
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(3*time.Second, 10*time.Second)}}}
	return s
}

// clumsy adds clients who send invalid requests, and valid ones that are exactly at a limit.
// It covers VM-3, VM-9, APP-CHAT.
func clumsy() Scenario {
	s := base("clumsy", "Clients send invalid requests, and valid ones at the limits. Nodes must reject the invalid ones and accept the rest.")
	s.Nodes, s.Duration = 24, 20*time.Second
	s.Groups = append(s.Groups, Group{Name: "clumsy", Count: 8, Role: "member"}, Group{Name: "clumsy-admins", Count: 2, Role: "admin"})
	s.Work = append(s.Work, Work{Spec: &workload.Clumsy{Groups: []string{"clumsy", "clumsy-admins", "owners"}, Operations: 240}})
	return s
}

// guarantees runs the workloads that external nodes take, through a partition, power losses and clock jumps.
func guarantees() Scenario {
	s := base("guarantees", "Clients check what they read from registers, sets, counters and texts.")
	s.Nodes, s.Duration = 8, 16*time.Second
	s.Work = nil
	for _, dataType := range clientlog.Types() {
		s.Work = append(s.Work, Work{Spec: &workload.History{Groups: []string{"owners", "people"}, Type: dataType, Operations: 120}})
	}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(5*time.Second, 10*time.Second)}},
		{Spec: &fault.PowerLossSpec{Who: fault.Who{Share: 0.3}, When: between(4*time.Second, 14*time.Second), Restart: restart(time.Second, 0)}},
		{Spec: &fault.ClockJumpSpec{Who: fault.Who{Share: 0.3}, When: between(3*time.Second, 14*time.Second), Most: time.Minute, Back: 0.5}},
	}
	return s
}
