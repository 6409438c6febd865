package bench

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// pull announces every operation, and requests it from the first peer that announces it.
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

// A custom strategy is two methods and a name. A scenario gets it through Extensions.Strategies.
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

func TestLaterSeedsNeedOnlyOneCheckerForTheSameFigures(t *testing.T) {
	options := GossipOptions{Strategies: []string{"plumtree"}, Nodes: []int{12}, Set: map[string][]string{"broadcasts": {"20"}}, Seed: 4, Repeat: 2}
	fast, err := Gossip(options)
	if err != nil {
		t.Fatal(err)
	}
	options.AllCheckers = true
	full, err := Gossip(options)
	if err != nil {
		t.Fatal(err)
	}
	for i, got := range fast.Rows {
		want := full.Rows[i]
		if got.Digest != want.Digest || !slices.Equal(got.Figures, want.Figures) {
			t.Errorf("seed %d: want %v, got %v", got.Seed, want.Figures, got.Figures)
		}
		if got.AllCheckers != (i == 0) || !want.AllCheckers {
			t.Errorf("seed %d: all checkers ran: %t by default, and %t when asked for", got.Seed, got.AllCheckers, want.AllCheckers)
		}
	}
	for note, table := range map[string]GossipTable{"seed 4 had all checkers, and later seeds only conservation": fast, "every seed had all checkers": full} {
		if !strings.Contains(table.String(), note) {
			t.Errorf("the table does not say %q:\n%s", note, table)
		}
	}
}

// TestSteadyState checks that with many concurrent senders the tree settles, is fast, and costs a fraction of a mesh.
func TestSteadyState(t *testing.T) {
	table, err := Gossip(GossipOptions{Strategies: []string{"plumtree", "gossipsub"}, Nodes: []int{100}, Degrees: []int{0}, Set: map[string][]string{"broadcasts": {"160"}, "loss": {"0"}}, Seed: 1})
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

// TestEqualDegree checks that the strategies get the same number of neighbours, that the table says how many, and that a
// row at another degree than the strategy's default does not have the name that it has in a baseline without degrees.
func TestEqualDegree(t *testing.T) {
	o := GossipOptions{Strategies: []string{"plumtree", "gossipsub"}, Nodes: []int{24}, Set: map[string][]string{"broadcasts": {"9"}, "bandwidth": {"off"}}, Seed: 1}
	table, err := Gossip(o)
	if err != nil {
		t.Fatal(err)
	}
	tree, mesh := table.Cases[0].Figure("neighbours per node").Mean, table.Cases[1].Figure("neighbours per node").Mean
	if tree < 10 || math.Abs(tree-mesh) > 1 || strings.Count(table.String(), "degree 12") != 2 {
		t.Errorf("want degree 12 for both:\n%s", table)
	}
	names := map[string]bool{}
	for _, name := range measureNames(t, table) {
		names[name] = true
	}
	for name, want := range map[string]bool{
		"plumtree/24 nodes/broadcasts=9/events": false, "plumtree/24 nodes/broadcasts=9/degree 12/events": true, "gossipsub/24 nodes/broadcasts=9/events": true,
	} {
		if names[name] != want {
			t.Errorf("row %q: want %v, got %v", name, want, names[name])
		}
	}
	o.Strategies, o.Degrees = []string{"flood"}, []int{0, 7}
	if table, err = Gossip(o); err != nil || table.Cases[0].Degree != 5 || math.Round(table.Cases[1].Figure("neighbours per node").Mean) != 7 {
		t.Errorf("want degrees 5 and 7: %v\n%s", err, table)
	}
}

// TestMassFailure checks that a flood first reaches the giant component, and every host once the overlay is repaired.
func TestMassFailure(t *testing.T) {
	slow.Skip(t)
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
	if got := c.Figure("best reach in the first second"); got.Runs != 8 || math.Abs(got.Mean-c.Figure("by percolation at this size").Mean) > 3*got.StdErr {
		t.Error(table)
	}
}

// TestFinitePercolation checks that above the threshold the best of ten senders finds the giant component, and that
// below it one sender reaches the mean cluster size of a Bethe lattice, 1 + dp/(1 - (d-1)p).
func TestFinitePercolation(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	over, under := percolation{1000, 5, 0.5}.reach(10, r), 100*percolation{1000, 5, 0.1}.reach(1, r)
	if math.Abs(over-giantShare(0.5, 5)) > 0.005 || math.Abs(under-11.0/6) > 0.4 {
		t.Errorf("a share of %v, and %v hosts", over, under)
	}
}

// TestPaperFailure checks that the views alone recover from losing 80 % of the hosts, and explain the paper's value at
// 95 %.
func TestPaperFailure(t *testing.T) {
	table, err := Gossip(GossipOptions{Strategies: []string{"flood"}, Nodes: []int{100}, Fail: []float64{0.8}, Paper: true, Set: map[string][]string{"broadcasts": {"20"}}, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	if row := hyParViewRow(0.95); table.Cases[0].Figure("reliability after the failure").Mean != 100 || math.Abs(row[0].Value-row[1].Value) > 1 {
		t.Error(table, row)
	}
}

// TestGossipTable checks the margin (Student's t with two degrees of freedom is 4.303), and that every format has every
// metric, even one that some runs lack.
func TestGossipTable(t *testing.T) {
	var rows []GossipRow
	for _, v := range []float64{1, 2, 3} {
		rows = append(rows, GossipRow{GossipCase: GossipCase{Strategy: "flood", Nodes: 9, Set: []string{"fanout=6"}}, Figures: []results.Metric{{Name: "wait", Value: v, Unit: "s"}}})
	}
	rows[1].Figures = append(rows[1].Figures, results.Metric{Name: "rare", Value: 70})
	table := GossipTable{Cases: []GossipSummary{summarise(rows), summarise(rows[:1])}}
	table.Cases[1].Strategy = "other"
	csv, _ := table.CSV()
	svg, _ := table.Plot("svg")
	for text, wants := range map[string][]string{
		table.String(): {"2.000 ± 2.484", "70.00 (1)", " -\n"}, string(csv): {"flood,9,fanout=6,0,wait,s,3,2,0.577"}, string(svg): {">Wait<", ">Rare<", ">other<", "fanout=6<", ">70 (1 of 3 runs)<"},
	} {
		for _, want := range wants {
			if !strings.Contains(text, want) {
				t.Errorf("no %q in\n%s", want, text)
			}
		}
	}
}

func measureNames(t *testing.T, table GossipTable) (names []string) {
	b, _ := table.JSON()
	rows, err := Measures("gossip", b)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rows {
		names = append(names, r.Name)
	}
	return names
}

// TestNetworkModels checks that size costs time unless bandwidth is off, that the table says which network it is, and that
// only rows without rates have the names of older baselines.
func TestNetworkModels(t *testing.T) {
	set := map[string][]string{"broadcasts": {"6"}, "bytes": {"0", "30000"}, "bandwidth": {"on", "off"}}
	table, err := Gossip(GossipOptions{Strategies: []string{"flood"}, Nodes: []int{8}, Set: set, Curve: SizeCurve, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	median := func(i int) float64 { return table.Cases[i].Figure("delivery p50").Mean }
	if median(1) < 3*median(0) || median(3) > 1.2*median(2) {
		t.Errorf("want large messages slower only with rates:\n%s", table)
	}
	svg, err := table.Plot("svg")
	if err != nil {
		t.Fatal(err)
	}
	for text, wants := range map[string][]string{
		table.String(): {"20 Mbit/s up and 50 Mbit/s down, congestion control of Chromium and pion", "unlimited rates, no congestion control"},
		string(svg):    {">bytes of padding<", ">30 kB<", "with bandwidth=on: latencies"},
		strings.Join(measureNames(t, table), "\n"): {"every=1s/events", "every=1s/network 20:50 Mbit shared-window webrtc/events"},
	} {
		for _, want := range wants {
			if !strings.Contains(text, want) {
				t.Errorf("no %q in\n%s", want, text)
			}
		}
	}
}

// TestLoadCurve checks that the load doubles until the uplinks cannot carry it. Each of 6 hosts must receive every
// operation of 128 kbit, so at 500 kbit/s they cannot pass more than 4.7 a second.
func TestLoadCurve(t *testing.T) {
	table, err := Gossip(GossipOptions{Strategies: []string{"plumtree"}, Nodes: []int{6}, Set: map[string][]string{"bandwidth": {"500kbit"}}, Curve: LoadCurve, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	last := table.Cases[len(table.Cases)-1].position(LoadCurve)
	if last < 1 || last > 8 || strings.Count(table.String(), " saturated\n") != 1 {
		t.Errorf("want one saturated point, at 1 to 8 broadcasts a second:\n%s", table)
	}
}

// TestIDontWant checks that IDONTWANT saves copies of large operations.
func TestIDontWant(t *testing.T) {
	set := map[string][]string{"broadcasts": {"12"}, "bytes": {"16000"}, "every": {"1s"}, "idontwant": {"on", "off"}}
	table, err := Gossip(GossipOptions{Strategies: []string{"gossipsub"}, Nodes: []int{24}, Set: set, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	copies := func(i int) float64 { return table.Cases[i].Figure("copies per node and operation").Mean }
	if copies(0) > 0.9*copies(1) {
		t.Errorf("want a tenth fewer copies:\n%s", table)
	}
}
