package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func catchupTopic() Topic {
	return Topic{"Offline work and catch-up", []Entry{
		portable(offline()), portable(longOffline()), portable(longHistory()), newestOnly(longPartition()),
		newestOnly(lateJoiner()), portable(silence()), portable(households()), newestOnly(stalledLinks()),
	}}
}

// offline disconnects some hosts while their clients write more operations than a node requests receipts for at a time.
// They restart before they reconnect, and write nothing more.
// It covers VM-9, REP-3, NODE-4.
func offline() Scenario {
	s := base("offline", "Clients write while offline, restart their tabs, and reconnect. They write nothing more, and their operations must still become durable and reach every node.")
	s.Duration = 45 * time.Second
	away := fault.Who{Groups: []string{"travellers"}}
	s.Groups = append(s.Groups, Group{Name: "travellers", Count: 3, Role: "member"})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 30, Operations: 60}},
		{Spec: &workload.Graph{Groups: []string{"travellers"}, Operations: 300, Until: 24 * time.Second}},
	}
	s.Faults = []Fault{
		{Spec: &fault.OfflineSpec{Who: away, When: between(3*time.Second, 36*time.Second)}},
		{Spec: &fault.TabCrashSpec{Who: away, When: between(25*time.Second, 34*time.Second), Restart: restart(time.Second, 3*time.Second)}},
	}
	return s
}

// longOffline has nodes return to a large backlog after three kinds of absence: no network, a closed tab and a frozen tab.
// It covers VM-7, NODE-5, VM-6.
func longOffline() Scenario {
	s := base("long-offline", "Some nodes are away for two minutes while the others write heavily. The cost of catching up must be proportional to what they missed.")
	s.Duration, s.Sample = 150*time.Second, 30*time.Second
	s.Groups = append(s.Groups, Group{Name: "travellers", Count: 3, Role: "member"}, Group{Name: "sleepers", Count: 3, Role: "member"}, Group{Name: "leavers", Count: 3, Role: "member"})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 40, Operations: 700, Channels: 3}},
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 700}},
		{Spec: &workload.Graph{Groups: []string{"travellers"}, Operations: 40}},
	}
	away := between(10*time.Second, 140*time.Second)
	s.Faults = []Fault{
		{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{"travellers"}}, When: away}},
		{Spec: &fault.FrozenTabSpec{Who: fault.Who{Groups: []string{"sleepers"}}, When: away, Absence: fault.Absence{Least: 110 * time.Second, Most: 125 * time.Second}}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"leavers"}}, When: away, Restart: restart(110*time.Second, 125*time.Second)}},
	}
	return s
}

// longHistory has more operations, and more bytes, than fit in one frame. One node lacks nearly all of them and learns of
// them only by comparing heads.
// It covers VM-6, NODE-4.
func longHistory() Scenario {
	s := base("long-history", "A node returns after the others have written 4,500 operations. Nobody writes afterwards, so it must catch up by anti-entropy alone.")
	s.Duration, s.Spaces = 70*time.Second, []string{"archive", "project"}
	s.Groups = []Group{{Name: "owners", Count: 1, Role: "owner", All: true}, {Name: "writers", Count: 8, Spaces: []string{"archive"}, Role: "member"}, {Name: "people", Spaces: []string{"project"}, Role: "member"}, {Name: "traveller", Count: 1, Spaces: []string{"archive"}, Role: "member"}}
	s.Work = []Work{{Spec: &workload.Graph{Groups: []string{"writers"}, Operations: 4500, Until: 50 * time.Second}}}
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"traveller"}}, When: between(2*time.Second, 66*time.Second), Restart: restart(60*time.Second, 62*time.Second)}}}
	return s
}

// longPartition is the scenario in which the cost of reconciliation is measured; the reconciliation checker reports it.
// It covers I11, SEC-5, VM-7.
func longPartition() Scenario {
	s := base("long-partition", "Two halves are split for 60 s and write 1,000 operations each. The run measures the time and the bytes that reconciliation takes.")
	s.Duration, s.Sample = 75*time.Second, 40*time.Second
	s.Groups = append(s.Groups, Group{Name: "others", Share: 0.5, Role: "member"})
	apart := between(10*time.Second, 70*time.Second)
	s.Work = []Work{ // one client operation in twenty changes nothing
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 1080, From: apart.Begin, Until: apart.End}},
		{Spec: &workload.Graph{Groups: []string{"others"}, Operations: 1080, From: apart.Begin, Until: apart.End}},
	}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"others"}}, When: apart}}}
	return s
}

// lateJoiner exercises each tier of reconciliation: heads for a node that starts empty, a sketch for one that wrote a
// little during a short absence, and ranges for one that wrote while it missed nearly everything.
// It covers I11, VM-7, NODE-5.
func lateJoiner() Scenario {
	s := base("late-joiner", "Nodes join after 800 operations, empty or with writes of their own. They must be sent only what they lack.")
	s.Duration, s.Sample = 70*time.Second, 35*time.Second
	s.Groups = append(s.Groups, Group{Name: "newcomers", Count: 3, Role: "member"}, Group{Name: "hermits", Share: 0.2, Role: "member"}, Group{Name: "commuters", Share: 0.3, Role: "member"})
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 800, Until: 25 * time.Second}},
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 80}},
		{Spec: &workload.Graph{Groups: []string{"hermits", "commuters"}, Operations: 90}},
	}
	s.Faults = []Fault{
		{Spec: &fault.LateTabSpec{Who: fault.Who{Groups: []string{"newcomers"}}, When: between(30*time.Second, 40*time.Second)}},
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"hermits"}}, When: between(2*time.Second, 28*time.Second)}},
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"commuters"}}, When: between(45*time.Second, 68*time.Second)}},
	}
	return s
}

// silence has all clients write at once over lossy links and then stop. Some nodes come to know all of the few heads that
// a neighbour advertises and still lack other operations. They must say so, because nothing more is pushed to them.
// It covers VM-6, VM-9.
func silence() Scenario {
	s := base("silence", "Everyone writes at once over links with 35% loss, then nobody writes. Nodes must find what they lack by comparing heads.")
	s.Nodes, s.Network, s.Node.Fanout = 40, Network{Kind: "fixed", Latency: 40 * time.Millisecond, Jitter: 0.2, Loss: 0.005}, 1
	s.Work = []Work{{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 60, Until: 2600 * time.Millisecond}}}
	s.Faults = []Fault{{Spec: &fault.LossySpec{Who: fault.Who{Share: 1}, When: between(2*time.Second, 8*time.Second), Loss: 0.35}}}
	return s
}

// households uses many small spaces instead of a large one. Each node always has the same four neighbours: a returning
// node must find the peers that it lost, and nobody else can supply what they lack.
// It covers VM-6, VM-9, REP-3.
func households() Scenario {
	s := base("households", "Twelve spaces of five nodes; one node of each is offline while tabs crash. It stays offline until its connections time out.")
	s.Duration, s.Spaces = 50*time.Second, homeSpaces(12)
	s.Groups = []Group{{Name: "owners", Count: 12, Role: "owner"}, {Name: "people", Role: "member"}, {Name: "travellers", Count: 12, Role: "member"}}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people", "travellers"}, Operations: 120, Watch: true, Rename: 0.1, Twice: 0.3}},
		{Spec: &workload.Graph{Groups: []string{"people", "travellers"}, Operations: 150, Until: 30 * time.Second}},
	}
	s.Faults = []Fault{
		{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{"travellers"}}, When: between(4*time.Second, 40*time.Second)}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Share: 0.4}, When: between(8*time.Second, 45*time.Second), Times: 2, Restart: restart(500*time.Millisecond, 4*time.Second)}},
	}
	return s
}

// stalledLinks reaches the timeouts of node release 2. The hold begins while the first connections open, so some never get a
// Hello. The stalled nodes then hear of operations only from peers that do not supply them.
// It covers VM-6, SEC-5.
func stalledLinks() Scenario {
	s := base("stalled-links", "Nodes of release 2 hear only from peers that withhold operations. Their other links stall during the handshake. They must time those out, and take turns among silent neighbours.")
	s.Nodes = 20
	s.Groups = append(s.Groups, Group{Name: "stalled", Count: 4, Role: "member"}, byzantineShare("liars", "member", 0.25, &byzantine.Withholder{}))
	for i := range s.Groups {
		s.Groups[i].Kernel = 2
	}
	stalled := fault.Who{Groups: []string{"stalled"}}
	s.Faults = []Fault{{Spec: &fault.HoldSpec{Who: stalled, To: []string{"owners", "people"}, When: between(200*time.Millisecond, 24*time.Second)}}}
	return s
}
