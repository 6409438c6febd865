package bench

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// GossipOptions say what to run: every strategy at every size with every choice of the settings (SIM-8). The zero value is our
// three strategies in steady-gossip at 100 and 1,000 nodes, once.
type GossipOptions struct {
	Strategies []string
	Own        scenarios.Strategies // a user's own, which Strategies may name
	Nodes      []int
	Set        map[string][]string // values of keys of the scenario
	Fail       []float64           // shares of the hosts that fail at once; with any the scenario is scenarios.MassFailure
	Paper      bool                // it is scenarios.PaperFailure instead
	Seed       uint64              // of the first run of each case
	Repeat     int                 // runs of each case, with the seeds that follow; 0 is 1
	Progress   func(GossipRow)     // called after each run
	Stop       func() string
}

// GossipCase is what runs have in common that differ by their seed alone.
type GossipCase struct {
	Strategy string   `json:"strategy"`
	Nodes    int      `json:"nodes"`
	Set      []string `json:"set,omitempty"` // as KEY=VALUE
	Fail     float64  `json:"fail,omitempty"`
}

// GossipRow is one run.
type GossipRow struct {
	GossipCase
	Seed    uint64           `json:"seed"`
	Figures []results.Metric `json:"figures"`
	Events  uint64           `json:"events"`
	Wall    float64          `json:"wall_s"`          // of the run
	CPU     float64          `json:"cpu_s,omitempty"` // over all cores; building the world and its records included
	Digest  string           `json:"digest"`
}

// maxWriters of the people of a larger run have a role: one operation founds the space, and must name them all.
const maxWriters = 1000

// aftermath is for how long a run goes on after the work. The liveness phase, in which nothing more is measured, would take ten
// times as long as the rest: its length is that of the slowest pair of all hosts.
const aftermath = 15 * time.Second

// Gossip measures how operations spread among whole nodes. All checkers watch, and a violation is an error; what they
// judge only at the end of the liveness phase they do not judge here.
func Gossip(o GossipOptions) (t GossipTable, err error) {
	cases := o.cases()
	for _, c := range cases { // mistakes are found before the work
		if _, _, err := o.run(c, o.Seed); err != nil {
			return t, err
		}
	}
	for _, c := range cases {
		first := len(t.Rows)
		for i := range uint64(max(o.Repeat, 1)) {
			r, err := o.measure(c, o.Seed+i)
			if err != nil {
				return t, err
			}
			if t.Rows = append(t.Rows, r); o.Progress != nil {
				o.Progress(r)
			}
		}
		t.Cases = append(t.Cases, summarise(t.Rows[first:]))
	}
	return t, nil
}

func (o *GossipOptions) cases() []GossipCase {
	all := vary([]GossipCase{{}}, o.Nodes, []int{100, 1000}, func(c *GossipCase, n int) { c.Nodes = n })
	for _, key := range slices.Sorted(maps.Keys(o.Set)) {
		all = vary(all, o.Set[key], []string{""}, func(c *GossipCase, v string) { c.Set = append(slices.Clip(c.Set), key+"="+v) })
	}
	all = vary(all, o.Fail, []float64{0}, func(c *GossipCase, share float64) { c.Fail = share })
	return vary(all, o.Strategies, []string{"plumtree", "gossipsub", "flood"}, func(c *GossipCase, s string) { c.Strategy = s })
}

// vary gives each case with each of some values, or of the usual ones where there are none.
func vary[T any](cases []GossipCase, values, usual []T, set func(*GossipCase, T)) (all []GossipCase) {
	if len(values) == 0 {
		values = usual
	}
	for _, c := range cases {
		for _, v := range values {
			all = append(all, c)
			set(&all[len(all)-1], v)
		}
	}
	return all
}

// words name a case, the strategy first.
func (c GossipCase) words() []string {
	words := append([]string{c.Strategy, fmt.Sprintf("%d nodes", c.Nodes)}, c.Set...)
	if c.Fail > 0 {
		words = append(words, fmt.Sprintf("%.4g %% fail", 100*c.Fail))
	}
	return words
}

// Name says what a run is of.
func (r GossipRow) Name() string {
	return fmt.Sprintf("%s, seed %d", strings.Join(r.words(), ", "), r.Seed)
}

// run is the scenario and the settings of one run.
func (o *GossipOptions) run(c GossipCase, seed uint64) (scenarios.Scenario, scenarios.Settings, error) {
	set := scenarios.Settings{Seed: seed, Nodes: c.Nodes, Set: map[string]string{}, Strategies: o.Own, Device: "cpu", NoHashes: true, Stop: o.Stop}
	for _, pair := range c.Set {
		key, value, _ := strings.Cut(pair, "=")
		set.Set[key] = value
	}
	set.Set["strategy"] = c.Strategy
	s, after := scenarios.SteadyGossip(), aftermath
	if c.Fail != 0 {
		s, after = scenarios.MassFailure(c.Fail), -1 // before those who failed return
		if o.Paper {
			s = scenarios.PaperFailure(c.Fail)
		}
	}
	if (1-c.Fail)*float64(c.Nodes) > 1.1*maxWriters {
		s.Groups[1].Count = maxWriters
		s.Groups = append(s.Groups, scenarios.Group{Name: "readers"})
	}
	s, err := s.Under(set)
	set.Until = &sim.Key{At: s.Duration + after}
	return s, set, err
}

func (o *GossipOptions) measure(c GossipCase, seed uint64) (GossipRow, error) {
	row, began, tap := GossipRow{GossipCase: c, Seed: seed}, cpuTime(), newTap()
	s, set, err := o.run(c, seed)
	if err != nil {
		return row, err
	}
	set.Observe = tap
	out, err := scenarios.Run(s, set)
	if err != nil {
		return row, err
	}
	r := &out.Record
	if g := r.Grade(); g.Outcome == results.Fail || g.Outcome == results.Invalid || o.Stop != nil && o.Stop() != "" {
		return row, fmt.Errorf("bench: %s: %s: %s: %s", row.Name(), g.Outcome, g.Name, g.Why)
	}
	row.Events, row.Wall, row.CPU, row.Digest = r.Events, time.Duration(r.Cost.Wall).Seconds(), (cpuTime() - began).Seconds(), r.Digest
	v, _ := r.Verdict("conservation")
	take := func(names ...string) {
		row.Figures = append(row.Figures, slices.DeleteFunc(slices.Clone(v.Metrics), func(m results.Metric) bool { return !slices.Contains(names, m.Name) })...)
	}
	if c.Fail == 0 {
		take("reliability", "relative message redundancy", "last delivery hop", "copies per node and operation", "broadcasts held to their law")
		row.Figures = slices.Concat(row.Figures, tap.latencies(out.World.Net()), tap.traffic())
		return row, nil
	}
	take("reliability after the failure", "relative message redundancy", "last delivery hop")
	if o.Paper {
		row.Figures = append(row.Figures, hyParViewRow(c.Fail)...)
	} else if i := slices.IndexFunc(v.Series, func(s results.Series) bool { return s.Name == "reliability" }); i >= 0 {
		at := r.Faults[0].Begin
		row.Figures = append(row.Figures, recovery(v.Series[i], at, percolation{c.Nodes, tap.degree(time.Duration(at)), 1 - c.Fail}, seed)...)
	}
	return row, nil
}
