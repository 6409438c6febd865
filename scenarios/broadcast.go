package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// steadyGossip is what strategies are compared on. It begins when the overlay has formed.
func steadyGossip() Scenario {
	s := networked("steady-gossip", "Anybody writes, ten operations a second, over the latencies of personal devices: a dozen broadcasts are under way at any time (VM-6, SIM-8, I10).")
	s.Duration, s.Sample = 50*time.Second, 25*time.Second
	s.Network = Network{Kind: "lognormal", Jitter: 0.2, Loss: 0.005}
	s.Work = []Work{{&workload.Broadcasts{Groups: []string{"people"}, Operations: 300, Begin: 20 * time.Second, Every: 100 * time.Millisecond}}}
	return s
}

// plumtreePaper has one broadcast a cycle over links that are all alike, as the paper's simulator has.
func plumtreePaper() Scenario {
	s := networked("plumtree-paper", "The stable run of the paper on Plumtree: one broadcast at a time, of one sender, without batches (VM-6, SIM-8, I10).")
	s.Nodes, s.Duration, s.Sample = 10_000, 30*time.Second, 30*time.Second
	s.Network = Network{Kind: "fixed", Latency: 4 * time.Millisecond}
	s.Node.Broadcast = Broadcast{Timeout: 500 * time.Millisecond, Unbatched: true, Threshold: 3}
	s.Work = []Work{{&workload.Broadcasts{Groups: []string{"people"}, Senders: 1, Operations: 20, Begin: 10 * time.Second, Every: time.Second}}}
	return s
}

// slowUplinks has more written than a third of the hosts can pass on even once.
func slowUplinks() Scenario {
	s := networked("slow-uplinks", "A third of the hosts can send 128 kbit/s while others post 400 kbit/s of files: links hold back and do not break, and rights and chat go first (VM-6, SIM-2, I16).")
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
