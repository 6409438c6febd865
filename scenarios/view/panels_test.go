package view

import (
	"net/http/httptest"
	"os"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/pagetest"
	"github.com/lifegraph-os/lgos-sim/internal/slow"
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
	const path = "../testdata/failing-plans/ancestors-evicted-after-a-receipt.yaml"
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := scenarios.ReadPlan(path, text)
	if err != nil {
		t.Fatal(err)
	}
	open := func(run func(scenarios.Settings) (*scenarios.Outcome, error), set scenarios.Settings) string {
		v, err := Open("run", run, set)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(v.Close)
		return serve(t, v)
	}
	s, _ := scenarios.Find("canary")
	runCanary := func(set scenarios.Settings) (*scenarios.Outcome, error) { return scenarios.Run(s, set) }
	stranded, large := open(plan.Run, scenarios.Settings{}), open(runCanary, scenarios.Settings{Seed: 1, Nodes: 64})
	pagetest.Run(t, "testdata/panels.mjs", serve(t, canary(t)), stranded, large)
}
