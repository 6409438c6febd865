package bench

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func parseScenario(t *testing.T, text string) *scenarios.Scenario {
	return parseWhole(t, "nodes: 12\nduration: 12s\n"+text)
}

func parseWhole(t *testing.T, text string) *scenarios.Scenario {
	s, err := scenarios.Parse("mine.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return &s
}

func gossipIn(t *testing.T, text string, set map[string][]string) GossipTable {
	table, err := Gossip(GossipOptions{Scenario: parseScenario(t, text), Strategies: []string{"flood"}, Set: set, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return table
}

// Hosts that are closed, Byzantine or in another space are owed no delivery, and a restart delivers nothing twice.
func TestScenarioCountsHonestRunningReplicas(t *testing.T) {
	table := gossipIn(t, `
network: {latency: 70ms}
spaces: [a, b]
groups:
  - {name: owners, count: 1, role: owner, all: true}
  - {name: people, role: member}
  - {name: visitors, count: 2}
  - {name: attackers, count: 1, role: member, liar: withholder}
work: [{kind: chat}]
faults: [{kind: tab-crash, groups: [visitors], begin: 3s, end: 12s, restart: {least: 5s}}]
assert: [{at: end, query: 'Message | count', equals: 50}]
`, map[string][]string{"liars": {"on", "off"}})
	for i, c := range table.Cases {
		mean := func(name string) float64 { return c.Figure(name).Mean }
		if mean(deliveredMetric) != 100 || mean("delivery p50") < 0.07 || mean("delivery p99") > 2 {
			t.Errorf("want everything delivered within a few hops of 70 ms:\n%s", table)
		}
		if c.Nodes != 12 || mean("crashes and closed tabs") != 2 || (mean("Byzantine actions") > 0) != (i == 0) {
			t.Errorf("want the scenario's size, faults and attackers:\n%s", table)
		}
	}
	if name := measureNames(t, table)[0]; !strings.Contains(name, "/scenario mine/") {
		t.Errorf("%s would be compared with a row of steady-gossip", name)
	}
}

// A host that is cut off but running does wait, even early in the run.
func TestScenarioCountsEarlyPartition(t *testing.T) {
	table := gossipIn(t, "network: {latency: 5ms}\nwork: [{kind: broadcasts}]\nfaults: [{kind: partition, begin: 2s, end: 5s}]", nil)
	if table.Cases[0].Figure("delivery p99").Mean < 2.5 {
		t.Errorf("want delays as long as the partition:\n%s", table)
	}
}

func TestOutstandingDeliveries(t *testing.T) {
	o := newGossipObserver()
	o.sessions[2] = []session{{0, time.Hour}}
	o.sessions[3] = []session{{0, 2 * time.Second}, {3 * time.Second, time.Hour}}
	took, delivered := o.delays(&broadcast{writeRequest: writeRequest{host: 1, asked: time.Second}}, netsim.Hosts(1, 2, 3), 10*time.Second)
	if delivered != 0 || len(took) != 1 || took[0] != 9 {
		t.Errorf("want only host 2, waiting for 9 s; got %v, of which %d delivered", took, delivered)
	}
}

func TestOnlyBeaconsFollowPion(t *testing.T) {
	s := parseScenario(t, "network: {congestion: true}\ngroups: [{name: tabs, role: owner}, {name: servers, count: 3, beacon: true}]\nwork: [{kind: chat, operations: 3}]")
	out, err := scenarios.Run(*s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	hosts := map[netsim.Congestion]int{}
	for h := range netsim.HostRange(1, 12).All() {
		hosts[out.World.Net().CongestionOf(h)]++
	}
	if hosts[netsim.DCSCTP] != 9 || hosts[netsim.SCTPWithoutRestart] != 3 {
		t.Errorf("hosts by congestion control: %v", hosts)
	}
}

func TestCurrentColumn(t *testing.T) {
	for want, o := range map[string]GossipOptions{
		"plumtree 5, plumtree 12, gossipsub 12, flood 12": {},
		"plumtree 5, flood 5":                             {Strategies: []string{"plumtree", "flood"}},
		"plumtree 8, gossipsub 8, flood 8":                {Degrees: []int{8}},
		"plumtree 12, gossipsub 12, flood 5, flood 12":    {Scenario: parseScenario(t, "node: {strategy: flood}\nwork: [{kind: chat}]")},
	} {
		o.Current, o.Nodes = true, []int{20}
		cases, err := o.resolvedCases()
		var got []string
		for _, c := range cases {
			got = append(got, fmt.Sprint(c.Strategy, " ", c.Degree))
		}
		if err != nil || strings.Join(got, ", ") != want {
			t.Errorf("want %s, got %v: %v", want, got, err)
		}
	}
}

func TestComparisonKeepsTransport(t *testing.T) {
	for _, c := range []struct{ model, arg, want string }{
		{"20:50 Mbit sctp", "--nodes=8", "--set=transport=rfc4960 --set=unreliable=bypass"},
		{"20:50 Mbit shared-window sctp", "--nodes=8", "--set=transport=rfc4960"},
		{"20:50 Mbit shared-window sctp", "--set=transport=webrtc", ""},
		{"20:50 Mbit webrtc", "--nodes=8", "--set=unreliable=bypass"},
		{"20:50 Mbit webrtc", "--set=unreliable=shared", ""},
		{"20:50 Mbit shared-window webrtc", "--nodes=8", ""},
		{"", "--nodes=8", ""},
	} {
		row := GossipRow{GossipCase: GossipCase{Strategy: "flood", Model: c.model}}
		got := transportFlags([]results.Measure{{Name: row.measureName() + "events"}}, []string{c.arg})
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
