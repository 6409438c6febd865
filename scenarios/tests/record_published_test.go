package tests

import (
	"slices"
	"testing"

	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestPublished checks that a paper's scenario measures every result that it quotes, and warns where the run differs from
// the paper's (SIM-8).
func TestPublished(t *testing.T) {
	const smaller = "the published figures are for 10000 nodes, but this run has 60"
	for _, c := range []struct {
		scenario Scenario
		set      map[string]string
		payloads float64 // 0 where the degrees decide
		warnings []string
	}{
		{builtin("hyparview-paper"), nil, 0, []string{smaller}},
		{builtin("plumtree-paper"), map[string]string{"senders": "0"}, 59, []string{smaller, "the published figures are for the unmodified scenario, but this run sets senders"}},
	} {
		o, err := Run(c.scenario, Settings{Seed: 1, Nodes: 60, Set: c.set})
		if err != nil {
			t.Fatal(err)
		}
		r := &o.Record
		if len(r.Published) != len(c.scenario.Published) || !slices.Equal(r.Warnings, c.warnings) {
			t.Errorf("%s: figures %v, warnings %q", r.Scenario, r.Published, r.Warnings)
		}
		for _, p := range r.Published {
			if p.Name == "reliability" && p.Ours != p.Theirs || p.Name == "payload messages" && c.payloads > 0 && p.Ours != c.payloads {
				t.Errorf("%s: %+v", r.Scenario, p)
			}
		}
	}
}
