package scenarios

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// singles has five hosts, each in a group of its own.
const singles = `
duration: 6s
groups: [{name: a, count: 1, role: owner}, {name: b, count: 1, role: member}, {name: c, count: 1, role: member},
  {name: d, count: 1, role: member}, {name: e, count: 1, role: member}]
work: [{kind: chat, operations: 10}]
`

func prepareText(text string, set Settings) (*builder, error) {
	s, err := Parse("s.yaml", []byte(text))
	if err != nil {
		return nil, err
	}
	return prepare(s, set, nil, nil)
}

// dialRecorder records the pairs of hosts of which one dials the other.
type dialRecorder map[[2]sim.HostID]bool

func (dialRecorder) Name() string                   { return "dials" }
func (dialRecorder) Wants() sim.Kinds               { return sim.OnDial }
func (dialRecorder) Sample(time.Duration, sim.View) {}
func (dialRecorder) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Outcome: sim.Pass, Checked: 1} }
func (d dialRecorder) Observe(e *sim.Event) {
	d[[2]sim.HostID{e.Host, sim.HostOf(e.Effect.(*step.Dial).Peer)}] = true
}

// groupPairs lists the recorded pairs by the names of their groups.
func (d dialRecorder) groupPairs(b *builder) string {
	links := map[string]bool{}
	for pair := range d {
		x, y := b.layout.hosts[pair[0]-1].group.Name, b.layout.hosts[pair[1]-1].group.Name
		links[min(x, y)+max(x, y)] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(links)), " ")
}

func TestTopologyFixesTheConnections(t *testing.T) {
	for topology, want := range map[string]string{
		"topology: Line": "ab bc cd de",
		"topology: ring": "ab ae bc cd de",
		"topology: star": "ab ac ad ae",
		"topology: grid": "ab ad bc be de",
		"topology: full": "ab ac ad ae bc bd be cd ce de",
		"edges: [[a, c], [c, b], [d, c], [d, e]]": "ac bc cd de",
	} {
		for _, release := range []string{"2", "3"} {
			dials := dialRecorder{}
			set := Settings{Seed: 2, Set: map[string]string{"kernel": release}, Observe: dials}
			b, err := prepareText(singles+"faults: [{kind: tab-crash, groups: c, begin: 2s}]\n"+topology, set)
			if err != nil {
				t.Fatal(err)
			}
			if err := Check(b.scenario, set); err != nil {
				t.Errorf("%s, release %s: %v", topology, release, err)
			}
			if got := dials.groupPairs(b); got != want {
				t.Errorf("%s, release %s: hosts dialled %s, want %s", topology, release, got, want)
			}
		}
	}
}

// The neighbours of c need two receipts, and have one peer left.
func TestHostsWithoutReceiptsKeepToTheTopology(t *testing.T) {
	dials := dialRecorder{}
	set := Settings{Seed: 2, Observe: dials}
	b, err := prepareText(strings.NewReplacer("6s", "30s", "work: [{kind: chat, operations: 10}]", "").Replace(singles)+`
topology: ring
faults: [{kind: offline, groups: c, begin: 3s, end: 30s}]
steps: [{at: 5s, by: b, do: create_channel, with: {name: hall}}]
`, set)
	if err != nil {
		t.Fatal(err)
	}
	if err := Check(b.scenario, set); err != nil {
		t.Error(err)
	}
	if got, want := dials.groupPairs(b), "ab ae bc cd de"; got != want {
		t.Errorf("hosts dialled %s, want %s", got, want)
	}
}

func TestLineClosesOverAbsentHosts(t *testing.T) {
	b, err := prepareText("topology: line\nwork: [chat]\ngroups: [{name: all, count: 6, role: owner}]", Settings{Hosts: netsim.Hosts(1, 4, 6)})
	if err != nil {
		t.Fatal(err)
	}
	if want := (linkGraph{1: {4}, 4: {1, 6}, 6: {4}}); !reflect.DeepEqual(b.topology[0], want) {
		t.Errorf("links %v, want %v", b.topology[0], want)
	}
}

func TestPlacementAndTopologyMistakes(t *testing.T) {
	for text, want := range map[string]string{
		singles + "topology: lines":                                                                             "did you mean line?",
		singles + "edges: [[a, bb]]":                                                                            `edges[0][1]: unknown group "bb"`,
		singles + "edges: [[a, 9]]":                                                                             "there is no host 9",
		singles + "edges: [a, b]":                                                                               "an edge is a pair",
		singles + "edges: [[a, b], [c, d], [d, e]]":                                                             "no path leads from",
		singles + "topology: line\nnode: {receipts: 2}":                                                         "too few for 2 receipts",
		singles + "topology: line\nnode: {gone: 2}":                                                             "node.gone",
		singles + "faults: [{kind: hold, groups: a, to: a}]":                                                    "same single host",
		"work: [chat]\ntopology: star\nnode: {kernel: 2}":                                                       "use release 3",
		"work: [chat]\ngroups: [{name: a, role: owner, site: EUR}]":                                             "(did you mean EU?); the choices are NA, EU, SA, AP, JP, AU",
		"work: [chat]\ngroups: [{name: a, role: owner, site: EU}]\nnetwork: {kind: lognormal}":                  "has no sites",
		"work: [chat]\ntopology: star\ngroups: [{name: x, count: 1, liar: withholder}, {name: a, role: owner}]": "through a Byzantine host",
	} {
		if _, err := prepareText(text, Settings{}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s\nerror %v, want %q", text, err, want)
		}
	}
}

const twoRegions = `
duration: 8s
network: {kind: regions, bandwidth: true}
groups: [{name: europe, count: 4, role: owner, site: eu}, {name: japan, count: 4, role: member, site: JP}]
work: [{kind: chat, operations: 20}]
faults: [{kind: hold, groups: europe, to: japan, begin: 2s, end: 6s}]
`

func TestGroupsAreAtTheirSites(t *testing.T) {
	b, err := prepareText(twoRegions, Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	net := b.config.Net
	for _, m := range b.layout.hosts {
		if got, want := net.Site(m.host), map[string]string{"europe": "EU", "japan": "JP"}[m.group.Name]; got != want {
			t.Errorf("host %d of %s is in %s", m.host, m.group.Name, got)
		}
	}
	if got := net.MinLatency(); got != 11*time.Millisecond {
		t.Errorf("the least latency is %v, want that within EU", got)
	}
}

func TestHoldIsTheSameInBothEngines(t *testing.T) {
	s, err := Parse("s.yaml", []byte(twoRegions))
	if err != nil {
		t.Fatal(err)
	}
	var runs []*Outcome
	for _, workers := range []int{0, 2} {
		o, err := Run(s, Settings{Seed: 1, Workers: workers})
		if err != nil {
			t.Fatal(err)
		}
		if ok, why := Expected(o); !ok || o.Result.Ledger.Kind("hold")["packets held"] == 0 {
			t.Fatalf("%d workers: %s; hold counted %v", workers, why, o.Result.Ledger.Kind("hold"))
		}
		runs = append(runs, o)
	}
	if a, b := runs[0].Result, runs[1].Result; a.Digest != b.Digest || a.Ledger.String() != b.Ledger.String() {
		t.Errorf("the engines differ:\n%v\n%v", a.Ledger, b.Ledger)
	}
}
