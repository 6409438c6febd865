package scenarios

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// calmDay is the scenario without faults: every request must become durable.
// It covers VM-5, VM-6, VM-9.
func calmDay() Scenario {
	return base("calm-day", "Clients chat and edit with no faults. Every request must become durable.")
}

// partitionHeal cuts the network in two and heals it.
// It covers SEC-5, VM-5, VM-9.
func partitionHeal() Scenario {
	s := base("partition-heal", "A partition splits the network for 12 s. Both sides keep writing and must converge after it heals.")
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(6*time.Second, 18*time.Second)}}}
	return s
}

// severed cuts the network for longer than a connection outlasts. Nobody writes once it heals: what is still missing then must
// be asked for by those who are waiting.
// It covers REP-3, SEC-5, VM-6.
func severed() Scenario {
	s := base("severed", "A partition outlasts all connections across it; nobody writes afterwards. Every operation must still become durable and reach every node.")
	s.Duration = 55 * time.Second
	s.Work = []Work{{&workload.Graph{Groups: []string{"owners", "people"}, Operations: 150, Until: 30 * time.Second}}}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(4*time.Second, 45*time.Second)}}}
	return s
}

// halved leaves half of the neighbours whom an author asks for receipts behind a partition for most of the time: a promise
// depends on asking the others. What was asked of those behind it comes through when it heals, so that all is durable in the end.
// It covers REP-3, SEC-5.
func halved() Scenario {
	s := base("halved", "A partition splits the network in half for 24 s while both sides write. Authors must get their receipts from the neighbours that they can still reach.")
	s.Nodes, s.Network = 40, Network{Kind: "fixed", Latency: 40 * time.Millisecond, Jitter: 0.2, Loss: 0.005}
	s.Work = []Work{{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 30, Operations: 300}}}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(4*time.Second, 28*time.Second)}}}
	return s
}

// fourReceipts leaves authors with some of their receipts, in any order, while they ask for the others again and again.
// It covers REP-3, I3.
func fourReceipts() Scenario {
	s := halved()
	s.Name, s.About = "four-receipts", "Operations need four receipts, and a partition leaves too few neighbours. No replica's receipt may count twice."
	s.Nodes, s.Node.Receipts = 24, 4
	s.Work = []Work{{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 120}}}
	return s
}

// oldInvitations name many who are not there any more.
// It covers VM-6, VM-9.
func oldInvitations() Scenario {
	s := base("old-invitations", "The first contacts in every invitation are permanently gone. Nodes must find peers through the remaining contacts, or through a second invitation.")
	s.Node.Gone = 10
	return s
}

// offline takes some people's hosts off the network while they write more than a host asks receipts for at once. They close their
// tabs and open them again before they are back, and write nothing more.
// It covers VM-9, REP-3, NODE-4.
func offline() Scenario {
	s := base("offline", "Clients write while offline, restart their tabs, and reconnect. They write nothing more, and their operations must still become durable and reach every node.")
	s.Duration, s.Durable = 45*time.Second, 0.15 // whoever is away is not there any more to be told
	away := fault.Who{Groups: []string{"travellers"}}
	s.Groups = append(s.Groups, Group{Name: "travellers", Count: 3, Role: "member"})
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 30, Operations: 60}},
		{&workload.Graph{Groups: []string{"travellers"}, Operations: 300, Until: 24 * time.Second}},
	}
	s.Faults = []Fault{
		{&fault.OfflineSpec{Who: away, When: between(3*time.Second, 36*time.Second)}},
		{&fault.TabCrashSpec{Who: away, When: between(25*time.Second, 34*time.Second), Restart: restart(time.Second, 3*time.Second)}},
	}
	return s
}

// oneWayCut lets some hosts speak but not hear.
// It covers SIM-2, SEC-5.
func oneWayCut() Scenario {
	s := base("one-way-cut", "For 10 s a fifth of the nodes can receive but cannot send to the rest.")
	s.Faults = []Fault{{&fault.OneWaySpec{Who: fault.Who{Share: 0.2}, When: between(6*time.Second, 16*time.Second)}}}
	return s
}

// badLinks loses, slows, doubles, reorders and alters packets.
// It covers SIM-2, VM-6.
func badLinks() Scenario {
	s := base("bad-links", "Links drop, delay, duplicate, reorder and corrupt packets. Each fault has its own window.")
	who := fault.Who{Share: 0.5}
	s.Faults = []Fault{
		{&fault.LossySpec{Who: who, When: between(3*time.Second, 10*time.Second), Loss: 0.25}},
		{&fault.SlowSpec{Who: who, When: between(6*time.Second, 14*time.Second), Factor: 4, Extra: 100 * time.Millisecond}},
		{&fault.DuplicateSpec{Who: who, When: between(10*time.Second, 20*time.Second), Dup: 0.2}},
		{&fault.ReorderSpec{Who: who, When: between(12*time.Second, 22*time.Second), Reorder: 0.2}},
		{&fault.CorruptSpec{Who: who, When: between(16*time.Second, 26*time.Second), Corrupt: 0.05}},
	}
	return s
}

// shuffled holds most packets back for much longer than lies between two keystrokes, so that operations come before their causes.
// Its spaces are so small that all who may write do, and operations become stable; their guests never do.
// It covers VM-4, VM-5, APP-EDITOR.
func shuffled() Scenario {
	s := base("shuffled", "Eight small groups each edit a text while most packets are reordered. Nine packets in ten are delayed by up to 2 s. Texts, cursors and the set of operations seen by all must agree.")
	s.Nodes, s.Spaces = 48, homes(8)
	s.Groups = []Group{{Name: "owners", Count: 8, Role: "owner"}, {Name: "people", Role: "member"}, {Name: "readers", Count: 8, Role: "guest"}}
	s.Work = []Work{{&workload.Typing{Groups: []string{"owners", "people"}, Edits: 640, Presence: true}}}
	s.Faults = []Fault{{&fault.ReorderSpec{Who: fault.Who{Share: 1}, When: between(3*time.Second, 28*time.Second), Reorder: 0.9, Hold: 2 * time.Second}}}
	return s
}

// slowGossip leaves nearly everything to the comparing of heads: a new operation is pushed to one neighbour alone, and most
// hosts learn of it in one of the periods that follow. People write for long enough that most operations are due by the
// spread time alone, not by the settle time after the first boot, so that a node which compares heads too rarely is late.
// It covers VM-6, VM-9.
func slowGossip() Scenario {
	s := base("slow-gossip", "New operations go to one neighbour only and spread by anti-entropy. Nodes compare heads every 5 s, and delivery must take no more rounds than epidemic spreading predicts.")
	s.Network = Network{Kind: "fixed", Latency: 40 * time.Millisecond, Jitter: 0.2}
	s.Node = Node{Fanout: 1, Gossip: 5 * time.Second}
	s.Duration, s.Sample = 200*time.Second, 20*time.Second
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 200}},
		{&workload.Graph{Groups: []string{"people"}, Operations: 150}},
	}
	return s
}

// drafting has few people type into one text while a partition parts some of them, and others arrange what it is about.
// It covers VM-3, VM-5, APP-EDITOR.
func drafting() Scenario {
	s := base("drafting", "Six clients type in one text and six edit an outline, across a partition. The partition lasts 8 s, and all must see the same result.")
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(8*time.Second, 16*time.Second)}}}
	s.Work = []Work{
		{&workload.Typing{Groups: []string{"people"}, Authors: 6, Edits: 240}},
		{&workload.Outline{Groups: []string{"people"}, Authors: 6, Operations: 150}},
		{&workload.Outline{Groups: []string{"people"}, Authors: 4, Operations: 160, Alone: true}},
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 12, Operations: 30}},
	}
	return s
}

// documents has people lay out one text in blocks while others type into it.
// It covers VM-3, VM-5, APP-EDITOR.
func documents() Scenario {
	s := base("documents", "Twelve clients split, join and format blocks of a document as others type. Some are behind a partition for 8 s.")
	s.Nodes = 30
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(8*time.Second, 16*time.Second)}}}
	s.Work = []Work{{&workload.Typing{Groups: []string{"people"}, Authors: 12, Edits: 400, Blocks: true}}}
	return s
}

// editingSprint has all write one text at once over links that lose a fifth of what they carry, and is looked at a hundred times
// while they do.
// It covers VM-3, VM-5, VM-7, APP-EDITOR.
func editingSprint() Scenario {
	s := base("editing-sprint", "Fifty clients edit one text under 20% loss, two partitions and crashes. All must see the same text in the end.")
	s.Duration, s.Sample, s.Durable = 2*time.Minute, time.Second, 0.6
	s.Work = []Work{
		{&workload.Typing{Groups: []string{"people"}, Authors: 50, Edits: 900, Watch: true}},
		{&workload.Outline{Groups: []string{"people"}, Authors: 12, Operations: 100}},
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 12, Operations: 60, Watch: true}},
	}
	s.Faults = []Fault{
		{&fault.LossySpec{Who: fault.Who{Share: 1}, When: between(2*time.Second, 118*time.Second), Loss: 0.2}},
		{&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(15*time.Second, 35*time.Second)}},
		{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(70*time.Second, 92*time.Second)}},
		{&fault.TabCrashSpec{Who: fault.Who{Share: 0.3}, When: between(4*time.Second, 116*time.Second), Restart: restart(500*time.Millisecond, 4*time.Second)}},
	}
	return s
}

// households are many small spaces instead of a large one: everybody has the same four neighbours, whoever comes back finds
// those again whom it lost, and nobody else passes on what these have not.
// It covers VM-6, VM-9, REP-3.
func households() Scenario {
	s := base("households", "Twelve spaces of five nodes; one node of each is offline while tabs crash. It stays offline until its connections time out.")
	s.Duration, s.Durable, s.Spaces = 50*time.Second, 0.6, homes(12)
	s.Groups = []Group{{Name: "owners", Count: 12, Role: "owner"}, {Name: "people", Role: "member"}, {Name: "travellers", Count: 12, Role: "member"}}
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people", "travellers"}, Operations: 120, Watch: true, Rename: 0.1, Twice: 0.3}},
		{&workload.Graph{Groups: []string{"people", "travellers"}, Operations: 150, Until: 30 * time.Second}},
	}
	s.Faults = []Fault{
		{&fault.OfflineSpec{Who: fault.Who{Groups: []string{"travellers"}}, When: between(4*time.Second, 40*time.Second)}},
		{&fault.TabCrashSpec{Who: fault.Who{Share: 0.4}, When: between(8*time.Second, 45*time.Second), Times: 2, Restart: restart(500*time.Millisecond, 4*time.Second)}},
	}
	return s
}

// halves cuts small spaces through the middle. So little is written that both halves of some come to have equally much, and
// nothing once they are one again.
// It covers VM-6, SEC-5.
func halves() Scenario {
	s := base("halves", "Ten spaces of six nodes are each split in half until connections time out. Each half writes a little, and nobody writes after the partition heals.")
	s.Duration, s.Spaces = 50*time.Second, homes(10)
	s.Groups = []Group{{Name: "here", Count: 30, Role: "owner"}, {Name: "there", Role: "member"}}
	s.Work = []Work{{&workload.Graph{Groups: []string{"here", "there"}, Operations: 40, Until: 30 * time.Second}}}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Groups: []string{"there"}}, When: between(4*time.Second, 45*time.Second)}}}
	return s
}

// pairs are the smallest spaces, within a larger one. Whoever has neighbours enough in the larger one must still dial for the
// small one: all hosts of the company are told of each other. What two write among themselves never has its receipts, and
// what they write to the company stands behind it, while tabs crash that were to give receipts.
// It covers VM-6, VM-9, REP-3.
func pairs() Scenario {
	s := base("pairs", "Eight two-node spaces lie within a space of sixteen, and tabs crash. Two nodes are too few for an operation to become durable; that must not hold up the larger space.")
	s.Duration, s.Durable = 40*time.Second, 0.6
	small := homes(8)
	s.Spaces = append([]string{"company", "fair"}, small...)
	s.Groups = []Group{
		{Name: "leads", Count: 8, Spaces: small, Beside: []string{"company", "fair"}, Role: "owner"},
		{Name: "mates", Count: 8, Spaces: small, Beside: []string{"company"}, Role: "member"},
		{Name: "visitors", Spaces: []string{"fair"}, Role: "member"},
	}
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"leads", "mates", "visitors"}, Operations: 120, Watch: true}},
		{&workload.Graph{Groups: []string{"leads", "mates"}, Operations: 120}},
	}
	s.Faults = []Fault{
		{&fault.TabCrashSpec{Who: fault.Who{Share: 0.4}, When: between(6*time.Second, 36*time.Second), Times: 3, Restart: restart(500*time.Millisecond, 4*time.Second)}},
	}
	return s
}

// movedOn has invitations that begin with people who have left the space since, and whom everybody knows from another: a link to them
// is none for it.
// It covers VM-6, SEC-1.
func movedOn() Scenario {
	s := base("moved-on", "The first contacts in each invitation have left the space but are online. There are fifteen two-node spaces within a space of sixty nodes.")
	s.Durable, s.Node.Left = 0.4, 4 // two are too few for an operation to become durable
	small := homes(15)
	s.Spaces = append([]string{"company"}, small...)
	s.Groups = []Group{
		{Name: "leads", Count: 15, Spaces: small, Beside: []string{"company"}, Role: "owner"},
		{Name: "mates", Count: 15, Spaces: small, Beside: []string{"company"}, Role: "member"},
		{Name: "people", Spaces: []string{"company"}, Role: "member"},
	}
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"people"}, Authors: 10, Operations: 40}},
		{&workload.Graph{Groups: []string{"leads", "mates"}, Operations: 90}},
	}
	return s
}

// manyCircles has people in so many spaces that those of the first six, who hold no other, could fill all their places.
// It covers VM-6, NODE-1.
func manyCircles() Scenario {
	s := base("many-circles", "Eight spaces have separate members, except for a few nodes in all of them.")
	s.Durable, s.Spaces = 0.97, homes(8) // whoever is everywhere looks for neighbours at first
	s.Groups = []Group{{Name: "owners", Count: 8, Role: "owner"}, {Name: "people", Role: "member"}, {Name: "everywhere", Count: 4, Role: "member", All: true}}
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people", "everywhere"}, Operations: 120, Watch: true}},
		{&workload.Graph{Groups: []string{"people", "everywhere"}, Operations: 80}},
	}
	return s
}

// longHistory has more operations, and more bytes of them, than one frame may hold, and somebody who lacks nearly all and learns of
// them by comparing heads alone.
// It covers VM-6, NODE-4.
func longHistory() Scenario {
	s := base("long-history", "A node returns after the others have written 4,500 operations. Nobody writes afterwards, so it must catch up by anti-entropy alone.")
	s.Duration, s.Spaces = 70*time.Second, []string{"archive", "project"}
	s.Groups = []Group{{Name: "owners", Count: 1, Role: "owner", All: true}, {Name: "writers", Count: 8, Spaces: []string{"archive"}, Role: "member"}, {Name: "people", Spaces: []string{"project"}, Role: "member"}, {Name: "traveller", Count: 1, Spaces: []string{"archive"}, Role: "member"}}
	s.Work = []Work{{&workload.Graph{Groups: []string{"writers"}, Operations: 4500, Until: 50 * time.Second}}}
	s.Faults = []Fault{{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"traveller"}}, When: between(2*time.Second, 66*time.Second), Restart: restart(60*time.Second, 62*time.Second)}}}
	return s
}

// silence has everybody write at once over bad links and then nobody. Some come to know all of the few heads that a neighbour
// names and still lack others: they must say so, for nothing more is pushed to them.
// It covers VM-6, VM-9.
func silence() Scenario {
	s := base("silence", "Everyone writes at once over links with 35% loss, then nobody writes. Nodes must find what they lack by comparing heads.")
	s.Nodes, s.Network, s.Node.Fanout, s.Durable = 40, Network{Kind: "fixed", Latency: 40 * time.Millisecond, Jitter: 0.2, Loss: 0.005}, 1, 0.5
	s.Work = []Work{{&workload.Graph{Groups: []string{"people"}, Operations: 60, Until: 2600 * time.Millisecond}}}
	s.Faults = []Fault{{&fault.LossySpec{Who: fault.Who{Share: 1}, When: between(2*time.Second, 8*time.Second), Loss: 0.35}}}
	return s
}

func homes(n int) (names []string) {
	for i := range n {
		names = append(names, fmt.Sprintf("home-%d", i+1))
	}
	return names
}
