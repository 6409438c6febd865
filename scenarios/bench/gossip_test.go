package bench

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// pull announces every operation, and asks the first who announces one.
type pull struct{}

func (pull) Spread(t *gossip.Topic, r *gossip.Rumour) {
	for _, p := range t.Peers {
		if p != r.From {
			t.Announce(p, r.Mention())
		}
	}
}

func (pull) Hear(t *gossip.Topic, e gossip.Event) {
	if e.Kind == gossip.Announced || e.Kind == gossip.Overdue {
		t.Ask(e.Peer, e.ID)
	}
}

// A strategy of one's own is two methods and a name. In a scenario it is given as Settings.Strategies.
func ExampleGossip() {
	table, err := Gossip(GossipOptions{
		Own:        scenarios.Strategies{"pull": func() gossip.Strategy { return pull{} }},
		Strategies: []string{"pull", "flood"}, Nodes: []int{30}, Set: map[string][]string{"broadcasts": {"20"}},
	})
	if err != nil {
		panic(err)
	}
	for _, c := range table.Cases {
		fmt.Printf("%s: %.0f\n", c.Strategy, c.Figure("copies per node and operation").Mean)
	}
	// Output:
	// pull: 1
	// flood: 4
}

// TestSteadyState: under many senders at once the tree settles, is quick, and costs a part of what a mesh does.
func TestSteadyState(t *testing.T) {
	table, err := Gossip(GossipOptions{Strategies: []string{"plumtree", "gossipsub"}, Nodes: []int{100}, Set: map[string][]string{"broadcasts": {"160"}, "loss": {"0"}}, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	tree, mesh := table.Cases[0].Figure, table.Cases[1].Figure
	for name, bounds := range map[string][2]float64{
		"reliability": {99.9, 100}, "copies per node and operation": {1, 1.1}, "p99 over shortest paths": {1, 2.5},
		"bytes per delivery": {300, 0.4 * mesh("bytes per delivery").Mean}, "broadcasts held to their law": {1, 160},
	} {
		if got := tree(name).Mean; got < bounds[0] || got > bounds[1] {
			t.Errorf("%s: %v is not within %v\n%s", name, got, bounds, table)
		}
	}
}

// TestMassFailure: a flood reaches the giant component at first, and everybody once the overlay is mended.
func TestMassFailure(t *testing.T) {
	if above, below := giantShare(0.75, 3), giantShare(0.45, 3); math.Abs(above-26.0/27) > 1e-6 || below != 0 { // u = (1-p)/p
		t.Errorf("giant shares of a cubic graph: %v, %v", above, below)
	}
	table, err := Gossip(GossipOptions{Strategies: []string{"flood"}, Nodes: []int{200}, Fail: []float64{0.6}, Seed: 1, Repeat: 8})
	if err != nil {
		t.Fatal(err)
	}
	c := table.Cases[0]
	if c.Figure("reliability once mended").Mean != 100 || c.Figure("healing time").Mean < 1 {
		t.Error(table)
	}
	if got := c.Figure("best reach in the first second"); got.Runs != 8 || math.Abs(got.Mean-c.Figure("giant share by percolation").Mean) > 3*got.StdErr {
		t.Error(table)
	}
}

// TestGossipTable: Student's t of two degrees of freedom is 4.303, and every form has every figure, also one that some lack.
func TestGossipTable(t *testing.T) {
	var rows []GossipRow
	for _, v := range []float64{1, 2, 3} {
		rows = append(rows, GossipRow{GossipCase: GossipCase{"flood", 9, []string{"fanout=6"}, 0}, Figures: []results.Metric{{Name: "wait", Value: v, Unit: "s"}}})
	}
	rows[1].Figures = append(rows[1].Figures, results.Metric{Name: "rare", Value: 70})
	table := GossipTable{Cases: []GossipSummary{summarise(rows), summarise(rows[:1])}}
	table.Cases[1].Strategy = "other"
	csv, _ := table.CSV()
	svg, _ := table.Plot("svg")
	for text, wants := range map[string][]string{
		table.String(): {"2.000 ± 2.484", "70.00 (1)", " -\n"}, string(csv): {"flood,9,fanout=6,0,wait,s,3,2,0.577"}, string(svg): {">wait, s<", ">rare<", ">other<", ">fanout=6<"},
	} {
		for _, want := range wants {
			if !strings.Contains(text, want) {
				t.Errorf("no %q in\n%s", want, text)
			}
		}
	}
}
