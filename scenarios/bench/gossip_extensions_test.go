package bench

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestOwnStrategiesRunBesideOurs(t *testing.T) {
	newPull := func() gossip.Strategy { return pull{} }
	s := parseScenario(t, "work: chat").With(scenarios.Extensions{Strategies: scenarios.Strategies{"pull": newPull}})
	table, err := Gossip(GossipOptions{Scenario: &s, Own: scenarios.Strategies{"own": newPull}, Set: map[string][]string{"broadcasts": {"5"}}, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, c := range table.Cases {
		got = append(got, c.Strategy)
	}
	if want := []string{"plumtree", "gossipsub", "flood", "own", "pull"}; !slices.Equal(got, want) {
		t.Errorf("want %v, got %v", want, got)
	}
}
