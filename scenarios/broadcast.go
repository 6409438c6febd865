package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// SteadyGossip is what strategies are compared on. It begins when the overlay has formed.
// It covers VM-6, SIM-8, I10.
func SteadyGossip() Scenario {
	s := base("steady-gossip", "Random nodes broadcast ten operations a second; used by bench gossip. Latencies are those of personal devices, and about a dozen broadcasts are in flight at any time.")
	s.Duration, s.Sample = 50*time.Second, 25*time.Second
	s.Network = Network{Kind: "lognormal", Jitter: 0.2, Loss: 0.005}
	s.Work = []Work{{&workload.Broadcasts{Groups: []string{"people"}, Operations: 300, Begin: 20 * time.Second, Every: 100 * time.Millisecond}}}
	return s
}

// plumtreePaper has one broadcast a cycle over links that are all alike, as the paper's simulator has. Its other rows are
// strategy=flood (39,984 payloads), and senders=0 with threshold=7 (38,976 control messages, last hop about 17) or 0 (50 to 75).
// It covers VM-6, SIM-8, I10.
func plumtreePaper() Scenario {
	s := base("plumtree-paper", "Reproduces the stable-overlay experiment of the Plumtree paper. After fifty cycles one sender broadcasts one message at a time, without batching.")
	s.Nodes, s.Duration, s.Sample = 10_000, 520*time.Second, 500*time.Second
	s.Node.Gossip = 5 * time.Second
	s.Groups = []Group{owners(), {Name: "people", Share: 0.1, Role: "member"}, {Name: "readers"}}
	s.Network = Network{Kind: "fixed", Latency: 4 * time.Millisecond}
	s.Node.Broadcast = Broadcast{Timeout: 500 * time.Millisecond, Unbatched: true, Threshold: 3, Unsurveyed: true}
	s.Work = []Work{{&workload.Broadcasts{Groups: []string{"people"}, Senders: 1, Operations: 20, Begin: 500 * time.Second, Every: time.Second}}}
	const source = "Plumtree, SRDS 2007, one sender"
	s.Published = []Published{
		{"payload messages", 9999, source + ", table 1"}, {"control messages", 29987, source + ", table 1"}, {"reliability", 100, source},
		{"relative message redundancy", 0, source}, {"last delivery hop", 9, source + ": 8 to 10"},
	}
	return s
}

// MassFailure is the experiment of the papers on HyParView and Plumtree: a share of the hosts fails at one instant, and the others
// go on broadcasting. In the papers a host learns at once that another is gone; here nothing is mended until neighbours have
// been silent for some seconds, and a dial that nobody answers takes ten. Those who failed return when the last broadcast is over.
// It covers VM-6, SEC-5, I9, I10.
func MassFailure(share float64) Scenario {
	const failure, away = 15 * time.Second, 2 * time.Minute
	s := base("mass-failure", "Many nodes fail at the same instant while the others keep broadcasting.")
	s.Duration, s.Sample, s.Durable = failure+away, time.Minute, 0.5
	s.Network = Network{Kind: "fixed", Latency: 4 * time.Millisecond, Jitter: 0.2}
	s.Node.Broadcast = Broadcast{Timeout: 200 * time.Millisecond, Unbatched: true}
	s.Groups = append(s.Groups, Group{Name: "doomed", Share: share})
	s.Work = []Work{
		{&workload.Broadcasts{Groups: []string{"people"}, Operations: 3, Begin: failure - 4*time.Second, Every: time.Second}},
		{&workload.Broadcasts{Groups: []string{"people"}, Operations: 10, Begin: failure + time.Millisecond, Every: 90 * time.Millisecond}},
		{&workload.Broadcasts{Groups: []string{"people"}, Operations: 58, Begin: failure + 2*time.Second, Every: 2 * time.Second}},
	}
	who, when := fault.Who{Groups: []string{"doomed"}}, between(failure, failure+away)
	s.Faults = []Fault{{&fault.PowerLossSpec{Who: who, When: when, Restart: restart(away, away)}}}
	return s
}

// PaperFailure is MassFailure as the paper on HyParView has it: fifty cycles have mixed the views, a survivor knows nobody beside
// them, for all contacts fail, and repairs take no time, so that the thousand broadcasts begin when these are over. Unlike there,
// shuffles go on meanwhile; they cannot join those of whom none knows another.
func PaperFailure(share float64) Scenario {
	const cycle, away = 2 * time.Second, 2 * time.Minute
	const failure = 50 * cycle
	s := MassFailure(share)
	s.Duration, s.Sample = failure+away, failure+away
	s.Node.Contacts, s.Node.Membership.Cycle, s.Node.Gossip = "doomed", cycle, 5*time.Second
	s.Work = []Work{{&workload.Broadcasts{Groups: []string{"people"}, Operations: 1000, Begin: failure + time.Minute, Every: 50 * time.Millisecond}}}
	s.Faults[0].Spec.(*fault.PowerLossSpec).When = between(failure, s.Duration)
	return s
}

// slowUplinks has more written than a third of the hosts can pass on even once.
// It covers VM-6, SIM-2, I16.
func slowUplinks() Scenario {
	s := base("slow-uplinks", "A third of the nodes can send 128 kbit/s while others post 400 kbit/s. Links must apply backpressure without breaking, and rights changes and chat must overtake files.")
	s.Nodes, s.Sample, s.Network.Bandwidth = 30, 30*time.Second, true
	s.Groups = append(s.Groups, Group{Name: "mobile", Share: 0.33, Role: "member"}, Group{Name: "guests", Count: 6, Role: "guest"})
	s.Work = []Work{
		{&workload.Broadcasts{Groups: []string{"people"}, Operations: 100, Begin: 6 * time.Second, Every: 160 * time.Millisecond, Bytes: 8000}},
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 30, Operations: 120}},
		{&workload.Roles{By: []string{"owners"}, Of: []string{"guests"}, Changes: 30, Revoke: 0.3}},
	}
	s.Faults = []Fault{{&fault.SlowSpec{Who: fault.Who{Groups: []string{"mobile"}}, When: between(5*time.Second, 28*time.Second), Bandwidth: 128e3}}}
	return s
}
