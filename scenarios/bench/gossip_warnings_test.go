package bench

import (
	"slices"
	"strings"
	"testing"
)

func TestGossipWarnsOfSettings(t *testing.T) {
	type set = map[string][]string
	plumtree := []string{"plumtree"}
	ownDegree := parseScenario(t, "work: chat\nnode: {membership: {active: 6}}")
	for name, c := range map[string]struct {
		options GossipOptions
		want    string
	}{
		"degree":       {GossipOptions{Degrees: []int{6}, Set: set{"fanout": {"8"}}}, "--set fanout=8 has no effect, because --degree gives a node 6 neighbours"},
		"own degree":   {GossipOptions{Scenario: ownDegree, Set: set{"fanout": {"8"}}}, "--set fanout=8 has no effect, because node.membership.active"},
		"usual degree": {GossipOptions{Degrees: []int{0}, Set: set{"fanout": {"3", "5"}}}, ""},
		"equal degree": {GossipOptions{Set: set{"fanout": {"2", "3"}}}, ""},
		"least degree": {GossipOptions{Strategies: plumtree, Set: set{"fanout": {"2", "3"}}}, "--set fanout=2 applies only in part"},
		"strategy":     {GossipOptions{Strategies: []string{"flood", "plumtree"}, Set: set{"threshold": {"2"}}}, "the nodes run flood"},
		"paper":        {GossipOptions{Paper: true, Fail: []float64{0.2}, Set: set{"transport": {"webrtc"}}}, "congestion control is off"},
		"curve":        {GossipOptions{Curve: SizeCurve, Strategies: plumtree, Set: set{"bandwidth": {"1Mbit"}}}, ""},
	} {
		c.options.Nodes = []int{20}
		got := c.options.Warnings()
		isSilent := c.want == "" && len(got) == 0
		isWarned := c.want != "" && len(got) == 1 && strings.Contains(got[0], c.want)
		if !isSilent && !isWarned {
			t.Errorf("%s: want %q, got %q", name, c.want, got)
		}
	}
}

// No rule foresees that these operations are too small for IDONTWANT.
func TestGossipNamesEqualColumns(t *testing.T) {
	table, err := Gossip(GossipOptions{
		Scenario:   parseScenario(t, "work: {kind: broadcasts, begin: 4s, every: 200ms, operations: 6}"),
		Strategies: []string{"gossipsub"}, Nodes: []int{8}, Set: map[string][]string{"idontwant": {"on", "off"}, "bytes": {"10", "4000"}}, Seed: 1,
	})
	if err != nil {
		t.Fatal(err)
	}
	const want = "equal results for idontwant=on | idontwant=off (with gossipsub, 8 nodes, bytes=10, degree 7)"
	got := table.Warnings()
	if len(got) != 1 || !strings.HasPrefix(got[0], want) {
		t.Fatalf("want %q, got %q", want, got)
	}
	if text := strings.Join(strings.Fields(table.String()), " "); !strings.Contains(text, want) {
		t.Errorf("the table lacks the warning:\n%s", table)
	}
	if !slices.Equal(table.sheet().Warnings, got) {
		t.Errorf("the page has the warnings %q", table.sheet().Warnings)
	}
}
