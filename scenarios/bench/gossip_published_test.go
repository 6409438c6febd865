package bench

import (
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// lineOfSix has one sender at the end of a line, so that each broadcast takes 5 messages and 5 hops of 100 ms.
const lineOfSix = `
nodes: 6
duration: 6s
network: {latency: 100ms}
topology: line
groups: [{name: first, count: 1, role: owner}, {name: others, role: member}]
node: {strategy: flood}
work: [{kind: broadcasts, groups: [first], begin: 4s, every: 100ms, operations: 10}]
published:
  - {metric: payload messages, value: 24, source: A manual, nodes: 25}
  - {metric: delivery p50, value: 0.25, source: A paper}
  - {metric: elegance, value: 1, source: A poem}
`

func runGossip(t *testing.T, o GossipOptions) GossipTable {
	t.Helper()
	o.Seed = max(o.Seed, 1)
	table, err := Gossip(o)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

func TestFullMeshIsMeasuredAsItIs(t *testing.T) {
	s := parseWhole(t, `
nodes: 14
duration: 6s
network: {latency: 100ms}
groups: [{name: all, role: owner}]
edges: [[all, all]]
work: [{kind: broadcasts, begin: 4s, every: 100ms, operations: 4}]
`)
	table := runGossip(t, GossipOptions{Scenario: s, Strategies: []string{"flood"}})
	if got := table.Cases[0].Figure("copies per node and operation").Mean; got != 13 {
		t.Errorf("want a copy from each of 13 neighbours:\n%s", table)
	}
}

func TestFixedTopologyHasNoDegree(t *testing.T) {
	for _, degrees := range [][]int{nil, {0}, {5, 12}} {
		o := GossipOptions{Scenario: parseWhole(t, lineOfSix), Degrees: degrees, Current: true}
		table := runGossip(t, o)
		if text := table.String(); len(table.Cases) != 3 || strings.Contains(text, "degree") || !strings.Contains(text, "fixed topology: line") {
			t.Errorf("degrees %v: want one column for each strategy, without a degree:\n%s", degrees, text)
		}
		warned := slices.ContainsFunc(o.Warnings(), func(w string) bool { return strings.HasPrefix(w, "--degree has no effect") })
		if warned != (len(degrees) == 2) {
			t.Errorf("degrees %v: the warnings are %q", degrees, o.Warnings())
		}
	}
}

func TestTimeToAllHosts(t *testing.T) {
	table := runGossip(t, GossipOptions{Scenario: parseWhole(t, lineOfSix), Strategies: []string{"flood"}})
	const commit = 0.008
	for name, want := range map[string]float64{
		"time to all hosts p50": 0.5 + commit, "time to all hosts p100": 0.5 + commit, "time to 100% of hosts p50": 0.5,
		"delivery p50": 0.3 + commit, "delivery p50 after saving": 0.3,
	} {
		if got := table.Cases[0].Figure(name).Mean; math.Abs(got-want) > 0.002 {
			t.Errorf("%s: want %v, got %v", name, want, got)
		}
	}
	for _, table.AllMetrics = range []bool{false, true} {
		if strings.Contains(table.String(), "time to all hosts p50, s") != table.AllMetrics {
			t.Errorf("want the time only with all metrics:\n%s", table)
		}
	}
}

func TestPublishedFiguresStandBesideOurs(t *testing.T) {
	o := GossipOptions{Scenario: parseWhole(t, lineOfSix), Strategies: []string{"plumtree", "flood"}}
	table := runGossip(t, o)
	for _, want := range []string{
		`payload.* 5\.000 +24 +25 nodes; A manual`, `delivery p50, s +0\.308 +0\.25 +6 nodes; A paper`, `elegance +not measured +1 +6 nodes; A poem`,
	} {
		if len(regexp.MustCompile(want).FindAllString(table.String(), -1)) != 1 {
			t.Errorf("want one line %q:\n%s", want, table)
		}
	}
	if text, _ := table.JSON(); len(table.Cases[0].Published) > 0 || !strings.Contains(string(text), `"theirs": 24`) {
		t.Errorf("want the figures in the JSON, for flooding alone:\n%s", text)
	}
	if warnings := o.Warnings(); len(warnings) > 0 {
		t.Errorf("want no warning, got %q", warnings)
	}
	for _, other := range []GossipOptions{{Strategies: []string{"plumtree"}}, {Curve: SizeCurve}} {
		other.Scenario = o.Scenario
		if warnings := other.Warnings(); len(warnings) != 1 || !strings.Contains(warnings[0], "published figures are left out") {
			t.Errorf("%v %s: the warnings are %q", other.Strategies, other.Curve, warnings)
		}
	}
}
