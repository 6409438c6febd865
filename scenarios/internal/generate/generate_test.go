package generate_test

import (
	"fmt"
	"reflect"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func scenario(n int) scenarios.Scenario {
	return generate.Scenario(generate.Stream{Rand: sim.Seed(1).Stream(fmt.Sprint(n))}, generate.NewestVersion)
}

func TestEveryKindIsGenerated(t *testing.T) {
	seen, small := map[string]bool{}, 0
	const runs = 2000
	for n := range runs {
		s := scenario(n)
		for _, feature := range generate.FeaturesOf(&s) {
			seen[feature] = true
		}
		if s.Nodes <= 10 {
			small++
		}
	}
	s, _ := focused("map", 0)
	for _, feature := range generate.FeaturesOf(&s) {
		seen[feature] = true
	}
	omitted := map[string]bool{}
	for _, o := range generate.NeverGenerated() {
		omitted[o.Kind] = o.Why != ""
	}
	if len(omitted) > 5 {
		t.Errorf("%d kinds are never generated, want at most 5", len(omitted))
	}
	for sort, kinds := range map[string][]string{"workload": workload.Kinds(), "fault": fault.Kinds(), "strategy": byzantine.Kinds()} {
		for _, kind := range kinds {
			if seen[sort+" "+kind] == omitted[kind] {
				t.Errorf("%s %s: generated is %v, and so is omitted", sort, kind, omitted[kind])
			}
		}
	}
	if small < runs/2 {
		t.Errorf("%d of %d runs have at most 10 hosts, want most", small, runs)
	}
}

func TestScenariosHavePlans(t *testing.T) {
	runs := 1500
	if testing.Short() {
		runs = 300
	}
	for n := range runs {
		s := scenario(n)
		_, err := scenarios.NewPlan(s, scenarios.Settings{Seed: uint64(n + 1)})
		if err != nil {
			t.Errorf("scenario %d with %v: %v", n, generate.FeaturesOf(&s), err)
		}
	}
}

func TestSameDiceGiveSameScenario(t *testing.T) {
	for n := range 100 {
		if !reflect.DeepEqual(scenario(n), scenario(n)) {
			t.Errorf("scenario %d differs from itself", n)
		}
	}
}
