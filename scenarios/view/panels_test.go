package view

import (
	"net/http/httptest"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func serve(t *testing.T, v *Viewer) string {
	s := httptest.NewServer(v.Handler())
	t.Cleanup(s.Close)
	return s.URL
}

// TestPagePanels uses each panel in Chromium, and checks it with axe-core. It also opens a run whose violation comes
// minutes after its cause, and one with more hosts than lanes.
func TestPagePanels(t *testing.T) {
	slow.Skip(t)
	pagetest.Require(t)
	s, _ := scenarios.Find("canary")
	runCanary := func(set scenarios.Settings) (*scenarios.Outcome, error) { return scenarios.Run(s, set) }
	large, err := Open("run", runCanary, scenarios.Settings{Seed: 1, Nodes: 64})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(large.Close)
	pagetest.Run(t, "testdata/panels.mjs", serve(t, canary(t)), serve(t, evicted(t)), serve(t, large))
}
