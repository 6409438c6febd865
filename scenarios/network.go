package scenarios

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// calmDay is the scenario without faults: every request must become durable.
func calmDay() Scenario {
	return base("calm-day", "People chat and edit, and nothing goes wrong: every request becomes durable (VM-5, VM-6, VM-9).")
}

// partitionHeal cuts the network in two and heals it.
func partitionHeal() Scenario {
	s := base("partition-heal", "A partition cuts the network in two for 12 s; both sides go on, and agree once it heals (SEC-5, VM-5, VM-9).")
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(6*time.Second, 18*time.Second)}}}
	return s
}

// severed cuts the network for longer than a connection outlasts. Nobody writes once it heals: what is still missing then must
// be asked for by those who are waiting.
func severed() Scenario {
	s := base("severed", "A partition outlasts every connection across it, and nobody writes once it heals: all becomes durable, and is everywhere (REP-3, SEC-5, VM-6).")
	s.Duration = 55 * time.Second
	s.Work = []Work{{&workload.Graph{Groups: []string{"owners", "people"}, Operations: 150, Until: 30 * time.Second}}}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(4*time.Second, 45*time.Second)}}}
	return s
}

// halved leaves half of the neighbours whom an author asks for receipts behind a partition for most of the time: a promise
// depends on asking the others. What was asked of those behind it comes through when it heals, so that all is durable in the end.
func halved() Scenario {
	s := base("halved", "A partition halves the network for 24 s, and people go on writing on both sides (REP-3, SEC-5).")
	s.Nodes, s.Network = 40, Network{Kind: "fixed", Latency: 40 * time.Millisecond, Jitter: 0.2, Loss: 0.005}
	s.Work = []Work{{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 30, Operations: 300}}}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(4*time.Second, 28*time.Second)}}}
	return s
}

// fourReceipts leaves authors with some of their receipts, in any order, while they ask for the others again and again.
func fourReceipts() Scenario {
	s := halved()
	s.Name, s.About = "four-receipts", "An operation needs four receipts, and a partition leaves many authors fewer neighbours: nobody counts twice (REP-3, I3)."
	s.Nodes, s.Node.Receipts = 24, 4
	s.Work = []Work{{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 120}}}
	return s
}

// oldInvitations name many who are not there any more.
func oldInvitations() Scenario {
	s := base("old-invitations", "The first contacts in everybody's invitation are gone for good, or all of one of two: people find the others behind them (VM-6, VM-9).")
	s.Node.Gone = 10
	return s
}

// offline takes some people's hosts off the network while they write more than a host asks receipts for at once. They close their
// tabs and open them again before they are back, and write nothing more.
func offline() Scenario {
	s := base("offline", "People write on without a network, open their tabs anew, come back and write nothing more: all becomes durable, and is everywhere (VM-9, REP-3, NODE-4).")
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
func oneWayCut() Scenario {
	s := base("one-way-cut", "A fifth of the hosts hear the rest but are not heard, for 10 s (SIM-2, SEC-5).")
	s.Faults = []Fault{{&fault.OneWaySpec{Who: fault.Who{Share: 0.2}, When: between(6*time.Second, 16*time.Second)}}}
	return s
}

// badLinks loses, slows, doubles, reorders and alters packets.
func badLinks() Scenario {
	s := base("bad-links", "Links lose, slow, double, reorder and alter packets, each in a window of its own (SIM-2, VM-6).")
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
func shuffled() Scenario {
	s := base("shuffled", "Eight small circles type a text each while nine packets in ten are held back for up to 2 s: texts, cursors and what all have seen agree (VM-4, VM-5, APP-EDITOR).")
	s.Nodes, s.Spaces = 48, homes(8)
	s.Groups = []Group{{Name: "owners", Count: 8, Role: "owner"}, {Name: "people", Role: "member"}, {Name: "readers", Count: 8, Role: "guest"}}
	s.Work = []Work{{&workload.Typing{Groups: []string{"owners", "people"}, Edits: 640, Presence: true}}}
	s.Faults = []Fault{{&fault.ReorderSpec{Who: fault.Who{Share: 1}, When: between(3*time.Second, 28*time.Second), Reorder: 0.9, Hold: 2 * time.Second}}}
	return s
}

// slowGossip leaves nearly everything to the comparing of heads: a new operation is pushed to one neighbour alone, and most
// hosts learn of it in one of the periods that follow. People write for long enough that most operations are due by the
// spread time alone, not by the settle time after the first boot, so that a node which compares heads too rarely is late.
func slowGossip() Scenario {
	s := base("slow-gossip", "Operations are pushed to one neighbour alone and spread by comparing heads, every 5 s: all is there within the rounds that rumours take (VM-6, VM-9).")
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
func drafting() Scenario {
	s := base("drafting", "Six people type into one text at once and six arrange an outline, some of them behind a partition for 8 s: all see the same in the end (VM-3, VM-5, APP-EDITOR).")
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
func documents() Scenario {
	s := base("documents", "Twelve people write one document: they split, join and mark blocks into which others type, some behind a partition for 8 s (VM-3, VM-5, APP-EDITOR).")
	s.Nodes = 30
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(8*time.Second, 16*time.Second)}}}
	s.Work = []Work{{&workload.Typing{Groups: []string{"people"}, Authors: 12, Edits: 400, Blocks: true}}}
	return s
}

// editingSprint has all write one text at once over links that lose a fifth of what they carry, and is looked at a hundred times
// while they do.
func editingSprint() Scenario {
	s := base("editing-sprint", "Fifty people write one text while a fifth of all packets is lost, two partitions part them and tabs crash: all see one text in the end (VM-3, VM-5, VM-7, APP-EDITOR).")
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
func households() Scenario {
	s := base("households", "Twelve spaces of five people, one of each without a network for longer than connections outlast, while tabs of the others crash (VM-6, VM-9, REP-3).")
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
func halves() Scenario {
	s := base("halves", "Ten spaces of six people, cut in halves for longer than connections outlast; each half writes a little, and nobody once they are one again (VM-6, SEC-5).")
	s.Duration, s.Spaces = 50*time.Second, homes(10)
	s.Groups = []Group{{Name: "here", Count: 30, Role: "owner"}, {Name: "there", Role: "member"}}
	s.Work = []Work{{&workload.Graph{Groups: []string{"here", "there"}, Operations: 40, Until: 30 * time.Second}}}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Groups: []string{"there"}}, When: between(4*time.Second, 45*time.Second)}}}
	return s
}

// pairs are the smallest spaces, within a larger one. Whoever has neighbours enough in the larger one must still dial for the
// small one: all hosts of the company are told of each other. What two write among themselves never has its receipts, and
// what they write to the company stands behind it, while tabs crash that were to give receipts.
func pairs() Scenario {
	s := base("pairs", "A company of sixteen, and within it eight spaces of two people, too few for any operation to become durable, while tabs crash (VM-6, VM-9, REP-3).")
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
func movedOn() Scenario {
	s := base("moved-on", "Fifteen spaces of two within a company of sixty; the first contacts in each invitation have left the space, and the company not (VM-6, SEC-1).")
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
func manyCircles() Scenario {
	s := base("many-circles", "Eight spaces of people who share no other, and a few who are in all of them (VM-6, NODE-1).")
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
func longHistory() Scenario {
	s := base("long-history", "Eight people have written 4,500 operations when another comes back who left at the beginning, and write nothing more (VM-6, NODE-4).")
	s.Duration, s.Spaces = 70*time.Second, []string{"archive", "project"}
	s.Groups = []Group{{Name: "owners", Count: 1, Role: "owner", All: true}, {Name: "writers", Count: 8, Spaces: []string{"archive"}, Role: "member"}, {Name: "people", Spaces: []string{"project"}, Role: "member"}, {Name: "traveller", Count: 1, Spaces: []string{"archive"}, Role: "member"}}
	s.Work = []Work{{&workload.Graph{Groups: []string{"writers"}, Operations: 4500, Until: 50 * time.Second}}}
	s.Faults = []Fault{{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"traveller"}}, When: between(2*time.Second, 66*time.Second), Restart: restart(60*time.Second, 62*time.Second)}}}
	return s
}

// silence has everybody write at once over bad links and then nobody. Some come to know all of the few heads that a neighbour
// names and still lack others: they must say so, for nothing more is pushed to them.
func silence() Scenario {
	s := base("silence", "Everybody writes at once over links that lose a third of what they carry, and then nobody: heads alone tell what is missing (VM-6, VM-9).")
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
