package bench

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// GossipOptions selects the cases to run: every combination of strategy, size, degree and settings (SIM-8). The zero value runs
// the three built-in strategies once in steady-gossip, at 100 and 1,000 nodes. Except in the paper's setup, the network has
// finite rates and congestion control, unless the settings bandwidth and congestion say otherwise.
type GossipOptions struct {
	Strategies []string
	Own        scenarios.Strategies // custom strategies, beside those of Scenario's extensions; all run unless Strategies selects
	Nodes      []int
	Degrees    []int               // sizes of the active view, where 0 is each strategy's default; nil gives all strategies the same one
	Set        map[string][]string // values to try for each scenario setting
	Fail       []float64           // shares of hosts that fail at once, in scenarios.MassFailure
	Paper      bool                // use scenarios.PaperFailure instead
	Seed       uint64              // of the first run of each case
	Repeat     int                 // runs per case, with consecutive seeds; 0 means 1
	Progress   func(GossipRow)     // called after each run
	Stop       func() string

	// Jobs is the most runs at once; 0 means 1. Runs that share the process have no CPU time of their own; no other figure changes.
	Jobs int

	AllCheckers bool // every run has all checkers, and not only the first of each case; the figures stay the same

	Curve string // SizeCurve, LoadCurve or ""; the table then shows delay against that, by default at 100 nodes

	// Limit, if not nil, searches for each case's highest rate of broadcasts that meets it. The table is then a LoadCurve.
	Limit    *Objective
	Forecast func(Forecast) // called after the first two rates of such a search, and again if that proves far off

	// Scenario, if not nil, replaces steady-gossip, by default at its own size. Of its workloads and steps, only the first
	// workload of the kind broadcasts runs. If there is none, its honest members broadcast.
	Scenario *scenarios.Scenario

	// Current adds, unless Degrees are given, the scenario's own strategy at its own degree: what nodes run if nothing is changed.
	Current bool
}

// GossipCase is a configuration whose runs differ only in their seed.
type GossipCase struct {
	Strategy string   `json:"strategy"`
	Nodes    int      `json:"nodes"`
	Set      []string `json:"set,omitempty"` // as KEY=VALUE
	Fail     float64  `json:"fail,omitempty"`
	Degree   int      `json:"degree,omitempty"` // size of the active view; missing in a fixed topology, and in the tables of older builds

	Network string `json:"network,omitempty"` // in words
	Model   string `json:"model,omitempty"`   // its rates and congestion control; empty if it has neither, as in older builds

	Scenario string `json:"scenario,omitempty"` // name of GossipOptions.Scenario
	Current  bool   `json:"current,omitempty"`  // GossipOptions.Current added it
}

// GossipRow is one run.
type GossipRow struct {
	GossipCase
	Seed    uint64           `json:"seed"`
	Figures []results.Metric `json:"figures"`
	Events  uint64           `json:"events"`
	Wall    float64          `json:"wall_s"`          // of the run
	CPU     float64          `json:"cpu_s,omitempty"` // over all cores, including setup and building the record
	Digest  string           `json:"digest"`

	AllCheckers bool `json:"all_checkers"` // otherwise only conservation ran, so that Wall and CPU are lower

	DefaultDegree int `json:"default_degree,omitempty"` // what the strategy has outside this benchmark

	LowerBounds []string `json:"lower_bounds,omitempty"` // the figures that deliveries still open at the end could raise

	// DelayPercentiles has the 1st to the 100th percentile of the delivery delay. It ends before the first that is only a lower bound.
	DelayPercentiles []float64 `json:"delay_percentiles_s,omitempty"`

	Busiest *Usage `json:"busiest,omitempty"` // only with GossipOptions.Limit

	published []results.Metric // its values of the scenario's published figures
}

// maxWriters caps the users with a role in a large run, because the genesis operation must list them all.
const maxWriters = 1000

// drainTime is how long a run continues after the workload ends. The full liveness phase is sized for the slowest pair
// of hosts; it would take ten times as long as the rest and measure nothing more.
const drainTime = 15 * time.Second

// measuringChecker is the checker whose metrics the benchmark reports.
const measuringChecker = "conservation"

// Gossip measures how operations spread among whole nodes. The first run of each case has all checkers, and the others only
// conservation, unless AllCheckers is set. A violation is an error. Checks at the end of the liveness phase are skipped.
// With an error, the table has the cases that were finished before it.
func Gossip(o GossipOptions) (t GossipTable, err error) {
	o, err = o.withScenario()
	if err != nil {
		return t, err
	}
	o, err = o.withCurve()
	if err != nil {
		return t, err
	}
	t.Curve, t.Objective = o.Curve, o.Limit
	cases, err := o.resolvedCases()
	if err != nil {
		return t, err
	}
	if o.Limit != nil {
		err = o.addLimits(&t, cases)
	} else {
		err = o.addCases(&t, cases)
	}
	return t, err
}

// resolvedCases returns the cases with their degrees and networks. It finds configuration errors before anything runs.
func (o *GossipOptions) resolvedCases() (all []GossipCase, err error) {
	for _, c := range o.cases() {
		if c.Degree == 0 {
			c.Degree, err = o.degree(c)
			if err != nil {
				return nil, err
			}
		}
		s, _, err := o.run(c, o.Seed)
		if err != nil {
			return nil, err
		}
		c.Network, c.Model = describeNetwork(&s), networkModel(&s)
		var node scenarios.Node
		if o.Scenario != nil {
			node = o.Scenario.Node
			c.Scenario = s.Name
			c.Network += describeScenario(&s)
		}
		if o.Current && len(o.Degrees) == 0 && c.Strategy == spec.BroadcastFigures(node).Strategy {
			current := c
			current.Current = true
			current.Degree, err = o.defaultDegree(c)
			if err != nil {
				return nil, err
			}
			if current.possibleDegree() != c.possibleDegree() {
				all = append(all, current)
			}
		}
		all = append(all, c)
	}
	return all, nil
}

func (o *GossipOptions) cases() []GossipCase {
	all := vary([]GossipCase{{}}, o.Nodes, []int{100, 1000}, func(c *GossipCase, n int) { c.Nodes = n })
	for _, key := range slices.Sorted(maps.Keys(o.Set)) {
		all = vary(all, o.Set[key], []string{""}, func(c *GossipCase, v string) { c.Set = append(slices.Clip(c.Set), key+"="+v) })
	}
	all = vary(all, o.Fail, []float64{0}, func(c *GossipCase, share float64) { c.Fail = share })
	all = vary(all, o.Degrees, []int{0}, func(c *GossipCase, d int) { c.Degree = d })
	return vary(all, o.strategies(), nil, func(c *GossipCase, s string) { c.Strategy = s })
}

func (o *GossipOptions) strategies() []string {
	if len(o.Strategies) > 0 {
		return o.Strategies
	}
	own := scenarios.Strategies{}
	maps.Copy(own, o.Own)
	if o.Scenario != nil {
		maps.Copy(own, o.Scenario.Extensions().Strategies)
	}
	names := []string{"plumtree", "gossipsub", "flood"}
	for _, name := range names {
		delete(own, name)
	}
	return append(names, slices.Sorted(maps.Keys(own))...)
}

// degree returns the degree of a case that has none. Unless each strategy's default was asked for, all get the largest
// default among them, since GossipSub needs its own for a mesh. In the paper's setup they get the smallest, which is the
// paper's.
func (o *GossipOptions) degree(c GossipCase) (int, error) {
	if len(o.Degrees) > 0 {
		return o.defaultDegree(c)
	}
	var defaults []int
	for _, c.Strategy = range o.strategies() {
		d, err := o.defaultDegree(c)
		if err != nil {
			return 0, err
		}
		defaults = append(defaults, d)
	}
	if o.Paper {
		return slices.Min(defaults), nil
	}
	return slices.Max(defaults), nil
}

// defaultDegree returns the size of the active view that a case's strategy and settings give a node by default. It is 0 in a
// fixed topology, where each host has the neighbours that its links give it.
func (o *GossipOptions) defaultDegree(c GossipCase) (int, error) {
	if o.hasFixedTopology() {
		return 0, nil
	}
	c.Degree = 0
	s, _, err := o.run(c, o.Seed)
	return spec.MembershipOf(s.Node).Active, err
}

// vary returns the product of the cases and values, or of the cases and usual if values is empty.
func vary[C, T any](cases []C, values, usual []T, set func(*C, T)) (all []C) {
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

// possibleDegree returns the degree, or the number of other nodes if that is lower.
func (c GossipCase) possibleDegree() int { return min(c.Degree, c.Nodes-1) }

// words returns the parts of a case's name, starting with the strategy.
func (c GossipCase) words() []string {
	c.Degree = c.possibleDegree()
	return c.settings()
}

// settings is words with the degree as it was set, which the names in baselines have.
func (c GossipCase) settings() []string {
	words := append([]string{c.Strategy, fmt.Sprintf("%d nodes", c.Nodes)}, c.Set...)
	if c.Fail > 0 {
		words = append(words, fmt.Sprintf("%.4g %% fail", 100*c.Fail))
	}
	if c.Degree > 0 {
		words = append(words, fmt.Sprintf("degree %d", c.Degree))
	}
	return words
}

// Name returns the run's case and seed.
func (r GossipRow) Name() string {
	return fmt.Sprintf("%s, seed %d", strings.Join(r.words(), ", "), r.Seed)
}

// run returns the scenario and settings of one run.
func (o *GossipOptions) run(c GossipCase, seed uint64) (scenarios.Scenario, scenarios.Settings, error) {
	set := scenarios.Settings{Seed: seed, Nodes: c.Nodes, Set: map[string]string{}, Strategies: o.Own, Device: "cpu", NoHashes: true, Stop: o.Stop}
	for _, pair := range c.Set {
		key, value, _ := strings.Cut(pair, "=")
		set.Set[key] = value
	}
	set.Set["strategy"] = c.Strategy
	if o.Scenario != nil {
		return o.scenarioRun(c, set)
	}
	if n := c.curveBroadcasts(); o.Curve != "" && n != "" && c.value("broadcasts") == "" {
		set.Set["broadcasts"] = n
	}
	s, after := scenarios.SteadyGossip(), drainTime
	if c.Fail != 0 {
		s, after = scenarios.MassFailure(c.Fail), -1 // stop just before the failed hosts return
		if o.Paper {
			s = scenarios.PaperFailure(c.Fail)
		}
	}
	if (1-c.Fail)*float64(c.Nodes) > 1.1*maxWriters {
		s.Groups[1].Count = maxWriters
		s.Groups = append(s.Groups, scenarios.Group{Name: "readers"})
	}
	s.Network.Bandwidth, s.Network.Congestion = !o.Paper, !o.Paper
	s.Network.Transport = spec.WebRTC
	s.Network.TabTimeout = spec.BrowserTimeout
	s.Network.Unreliable = spec.SharedWindow
	s.Node.Membership.Active = c.Degree
	s, err := s.Under(set)
	set.Until = &sim.Key{At: s.Duration + after}
	return s, set, err
}

func (o *GossipOptions) measure(c GossipCase, seed uint64) (GossipRow, error) {
	row, began, observer := GossipRow{GossipCase: c, Seed: seed}, cpuTime(), newGossipObserver()
	s, set, err := o.run(c, seed)
	if err != nil {
		return row, err
	}
	if row.DefaultDegree, err = o.defaultDegree(c); err != nil {
		return row, err
	}
	set.Observe, set.ObserveLate = observer, true
	row.AllCheckers = o.AllCheckers || seed == o.Seed
	if !row.AllCheckers {
		set.OnlyChecker = measuringChecker
	}
	work, _ := broadcastsOf(&s)
	usage := newUsageMeter(&work)
	if o.Limit != nil {
		set.Links = usage
	}
	out, err := scenarios.Run(s, set)
	if err != nil {
		return row, err
	}
	r := &out.Record
	if g := r.Grade(); g.Outcome == results.Fail || g.Outcome == results.Invalid || o.Stop != nil && o.Stop() != "" {
		return row, fmt.Errorf("bench: %s: %s: %s: %s", row.Name(), g.Outcome, g.Name, g.Why)
	}
	observer.finish(waitingWrites(out.World), r.Faults)
	if len(observer.broadcasts) == 0 {
		return row, fmt.Errorf("bench: %s: no operation was broadcast, so there is nothing to measure; set broadcasts above 0", row.Name())
	}
	row.Events, row.Wall, row.Digest = r.Events, time.Duration(r.Cost.Wall).Seconds(), r.Digest
	if o.Jobs <= 1 {
		row.CPU = (cpuTime() - began).Seconds()
	}
	v, _ := r.Verdict(measuringChecker)
	replicas := out.HonestReplicas()
	load := observer.load(replicas)
	if c.Fail > 0 {
		row.Figures = append(o.failureMetrics(row, v, r.Faults[0].Begin, observer), load.metrics()...)
		return row, nil
	}
	delays := observer.latencies(out.World.Net(), replicas, set.Until.At)
	row.LowerBounds, row.DelayPercentiles = delays.bounds, delays.percentiles
	row.Figures = metricsNamed(v, "reliability", "relative message redundancy", "last delivery hop", "copies per node and operation", "broadcasts held to their law")
	load.countUnsentIn(row.Figures)
	row.Figures = slices.Concat(row.Figures, delays.metrics, load.metrics(), observer.traffic())
	row.Figures = append(row.Figures, results.Metric{Name: "neighbours per node", Value: observer.degree(s.Duration)})
	if o.Scenario != nil {
		row.Figures = append(row.Figures, observer.adversity()...)
	}
	if o.Limit != nil {
		row.Figures = append(row.Figures, observer.growth(replicas, set.Until.At)...)
		row.Figures = append(row.Figures, observer.standing(replicas, set.Until.At))
		row.Busiest = usage.busiest(observer.saving(usage.begin, usage.end), out.Groups)
	}
	row.published = o.publishedMetrics(row, r)
	return row, nil
}

func metricsNamed(v results.Verdict, names ...string) []results.Metric {
	return where(v.Metrics, func(m results.Metric) bool { return slices.Contains(names, m.Name) })
}
