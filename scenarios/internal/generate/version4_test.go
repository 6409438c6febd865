package generate_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

func TestAQuarterOfTheRunsAreDeployments(t *testing.T) {
	const runs = 1000
	deployments := 0
	for n := range runs {
		s := scenario(n)
		features := generate.FeaturesOf(&s)
		has := func(feature string) bool { return slices.Contains(features, feature) }
		isNewest := s.Charters[0].Version == 0 && !has("old release") && !has("rollout")
		if isNewest && has("sealed space") && has("beacons") && has("signaling") {
			deployments++
		}
	}
	t.Logf("%d of %d runs are deployments", deployments, runs)
	if deployments < runs/4 {
		t.Error("want at least a quarter")
	}
}

// runFirstWith runs the first generated scenario with a strategy that matches, without its faults.
func runFirstWith(t *testing.T, matches func(byzantine.Spec) bool) (scenarios.Scenario, *results.Record) {
	t.Helper()
	for n := range 5000 {
		s := scenario(n)
		if !slices.ContainsFunc(s.Groups, func(g spec.Group) bool { return g.Liar != nil && matches(g.Liar.Spec) }) {
			continue
		}
		s.Faults = nil
		o, err := scenarios.Run(s, scenarios.Settings{Seed: 1, Device: "cpu"})
		if err != nil {
			t.Fatal(err)
		}
		return s, &o.Record
	}
	t.Fatal("no generated scenario has the strategy")
	return scenarios.Scenario{}, nil
}

func TestAttacksFillTheQueuesAtWhichTheyAim(t *testing.T) {
	slow.Skip(t)
	hoarder := func(matches func(*byzantine.Hoarder) bool) func(byzantine.Spec) bool {
		return func(s byzantine.Spec) bool {
			h, isHoarder := s.(*byzantine.Hoarder)
			return isHoarder && matches(h)
		}
	}
	for _, c := range []struct {
		limit, queue string
		strategy     func(byzantine.Spec) bool
	}{
		{"journal.waiting", "journal.waiting", hoarder(func(h *byzantine.Hoarder) bool { return h.Bytes == 0 && !h.Pages })},
		{"journal.waiting-bytes", "journal.share-bytes", hoarder(func(h *byzantine.Hoarder) bool { return h.Bytes > 0 })},
		{"journal.refused", "journal.refused", hoarder(func(h *byzantine.Hoarder) bool { return h.Refused > 0 })},
		{"overlay.reassembly-bytes", "overlay.reassembly-bytes", func(s byzantine.Spec) bool { return s.Kind() == "fragmenter" }},
	} {
		t.Run(c.limit, func(t *testing.T) {
			s, record := runFirstWith(t, c.strategy)
			limit, isLowered := spec.LoweredLimits(s.Node)[c.limit]
			if !isLowered {
				limit = spec.DeclaredLimits()[c.limit]
			}
			var most float64
			for _, v := range record.Verdicts {
				for _, m := range v.Metrics {
					if strings.TrimPrefix(m.Name, "most in ") == c.queue {
						most = m.Value
					}
				}
			}
			if most < 0.85*float64(limit) { // the item that exceeds it is dropped whole
				t.Errorf("%s held at most %v, want about its limit of %d", c.queue, most, limit)
			}
		})
	}
}
