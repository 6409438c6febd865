package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// The scenarios of this file repeat published experiments on broadcast. docs/reference/figures.md compares the results.

// instantDisk is for the experiments whose nodes store nothing.
func instantDisk() Disk { return Disk{Strict: time.Nanosecond} }

// maelstrom floods a fixed topology of 25 nodes, as the chapter on broadcast performance in the manual of jepsen-io/maelstrom
// does. Its stable latency is the time until all nodes have a broadcast, as far as reads show it. The rate here is a fifth of its
// 50 broadcasts a second, so that no copy waits in an outbox, where it is cancelled if the peer sends its own first.
func maelstrom(name, about, topology string, latency time.Duration, messages float64, median, longest time.Duration) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Topology = 25, 20*time.Second, topology
	s.Network, s.Disk = Network{Kind: "fixed", Latency: latency}, instantDisk()
	s.Node.Strategy = "flood"
	s.Work = []Work{{Spec: &workload.Broadcasts{Groups: []string{"owners", "people"}, Operations: 150, Begin: 5 * time.Second, Every: 100 * time.Millisecond}}}
	const source = "Maelstrom's manual"
	s.Published = []Published{
		{Metric: "payload messages", Value: messages, Source: source},
		{Metric: "time to 100% of hosts p50", Value: median.Seconds(), Source: source + ", sampled by reads"},
		{Metric: "time to 100% of hosts p100", Value: longest.Seconds(), Source: source + ", sampled by reads"},
	}
	return s
}

// maelstromGrid covers SIM-8, I10.
func maelstromGrid() Scenario {
	const about = "Repeats Maelstrom's broadcast test on a grid of 5 by 5 nodes, 100 ms apart."
	return maelstrom("maelstrom-grid", about, "grid", 100*time.Millisecond, 56, 452*time.Millisecond, 791*time.Millisecond)
}

// maelstromLine has the only latency for which the manual gives a line's delays.
// It covers SIM-8, I10.
func maelstromLine() Scenario {
	const about = "Repeats Maelstrom's broadcast test on a line of 25 nodes, 10 ms apart."
	return maelstrom("maelstrom-line", about, "line", 10*time.Millisecond, 24, 86*time.Millisecond, 224*time.Millisecond)
}

// maelstromFull has the manual's rounded count of messages. Exactly, the author sends 24 and each other node 23, which makes 576.
// It covers SIM-8, I10.
func maelstromFull() Scenario {
	const about = "Repeats Maelstrom's broadcast test on a full mesh of 25 nodes, 100 ms apart."
	s := maelstrom("maelstrom-full", about, "full", 100*time.Millisecond, 580, 77*time.Millisecond, 97*time.Millisecond)
	s.Published[0].Source += ", rounded"
	return s
}

// wakuShadow repeats the simulation in docs/message-propagation.md of waku-org/research. The percentiles are those of its file
// raw/latency_10kb.txt, less the 150 ms in which a publisher makes its proof. It leaves out the messages that open TCP's windows,
// so there is no congestion control here. Its nodes each dial 50 peers, and so have more links than these.
// It covers VM-6, SIM-8.
func wakuShadow() Scenario {
	s := base("waku-shadow", "Repeats Waku's simulation of GossipSub among 1,000 nodes under Shadow. One node publishes messages of 10 kB, which take 12 ms to validate.")
	s.Nodes, s.Duration, s.Sample = 1000, 40*time.Second, 40*time.Second
	s.Groups = []Group{owners(), {Name: "people", Count: 1, Role: "member"}, {Name: "readers"}}
	s.Network, s.Disk = Network{Kind: "fixed", Latency: 100 * time.Millisecond, Up: 38e6, Down: 83e6}, instantDisk()
	s.Node.Strategy, s.Node.Broadcast.NoIDontWant = "gossipsub", true
	s.Node.Membership.Active, s.Node.Validation = 50, 12*time.Millisecond
	s.Work = []Work{{Spec: &workload.Broadcasts{Groups: []string{"people"}, Operations: 20, Begin: 20 * time.Second, Every: time.Second, Bytes: 10_000}}}
	const source = "Waku under Shadow, without proving"
	s.Published = []Published{
		{Metric: "delivery p50", Value: 0.368, Source: source},
		{Metric: "delivery p90", Value: 0.463, Source: source},
		{Metric: "delivery p99", Value: 0.494, Source: source},
	}
	return s
}

// hyparviewFailure is one point of the paper's curve, with a tenth of its nodes and broadcasts. PaperFailure gives the others.
// As in the paper, the failed hosts stay away, except that the contacts return after the last broadcast. Otherwise a survivor
// that has lost all its peers could never converge. A whole run also counts the checkers' later probes, which lower its
// reliability; bench gossip stops before them.
// It covers VM-6, SIM-8, I9.
func hyparviewFailure() Scenario {
	s := PaperFailure(0.9)
	s.Name, s.About = "hyparview-failure", "Repeats HyParView's experiment in which 90% of the nodes fail at once. The others then flood their active views."
	s.Nodes, s.Node.Strategy = 1000, "flood"
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, {Name: "doomed", Share: 0.85}, {Name: "contacts", Share: 0.05}}
	s.Node.Contacts = "contacts"
	passing := *s.Faults[0].Spec.(*fault.PowerLossSpec)
	lasting := passing
	passing.Groups, lasting.Lasting = []string{"contacts"}, true
	s.Faults = []Fault{{Spec: &passing}, {Spec: &lasting}}
	work := s.Work[0].Spec.(*workload.Broadcasts)
	work.Operations, work.Every = work.Operations/10, 10*work.Every
	s.Published = []Published{{Metric: "reliability after the failure", Value: 99.5, Source: "HyParView, DSN 2007, read from its plot", Nodes: 10_000}}
	return s
}
