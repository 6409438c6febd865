package generate_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

func focused(theme string, n int) (scenarios.Scenario, []string) {
	return generate.Focused(generate.Stream{Rand: sim.Seed(1).Stream(fmt.Sprint(theme, n))}, generate.NewestVersion, theme)
}

func focusOf(s *scenarios.Scenario) *workload.Focus {
	i := slices.IndexFunc(s.Work, func(w scenarios.Work) bool { return w.Kind() == "focus" })
	return s.Work[i].Spec.(*workload.Focus)
}

// TestEveryRequestAndStrategyBelongsToATheme goes by the scenarios that the themes generate, since a listed strategy may fit none.
func TestEveryRequestAndStrategyBelongsToATheme(t *testing.T) {
	requests, strategies := map[string]bool{}, map[string]bool{}
	for _, theme := range generate.Themes(generate.NewestVersion) {
		for _, name := range generate.RequestsOf(theme) {
			requests[name] = true
		}
		for n := range 30 + 10*len(generate.StrategiesOf(theme)) {
			s, _ := focused(theme, n)
			for _, name := range focusOf(&s).Requests() {
				requests[name] = true
			}
			for _, g := range s.Groups {
				if g.Liar != nil {
					strategies[g.Liar.Kind()] = true
				}
			}
		}
	}
	for _, r := range checkers.Requests() {
		if !requests[r.Name] {
			t.Errorf("the request %s belongs to no theme: add it to a subject of the workload focus", r.Name)
		}
	}
	for _, kind := range byzantine.Kinds() {
		if !strategies[kind] {
			t.Errorf("the strategy %s belongs to no theme: add it to one in themes.go", kind)
		}
	}
}

func TestFocusedRunsAreSmallAndHavePlans(t *testing.T) {
	runs := 60
	if testing.Short() {
		runs = 8
	}
	for _, theme := range generate.Themes(generate.NewestVersion) {
		for n := range runs {
			s, patterns := focused(theme, n)
			if s.Nodes < 2 || s.Nodes > 6 || len(patterns) < 1 || len(patterns) > 2 {
				t.Errorf("%s %d: want 2 to 6 hosts and one or two patterns, got %d and %q", theme, n, s.Nodes, patterns)
			}
			again, _ := focused(theme, n)
			if !reflect.DeepEqual(s, again) {
				t.Errorf("%s %d differs from itself", theme, n)
			}
			_, err := scenarios.NewPlan(s, scenarios.Settings{Seed: uint64(n + 1)})
			if err != nil {
				t.Errorf("%s %d with %v: %v", theme, n, generate.FeaturesOf(&s), err)
			}
		}
	}
}

func TestEveryThemeHasEveryPattern(t *testing.T) {
	for _, theme := range generate.Themes(generate.NewestVersion) {
		missing := generate.Patterns()
		for n := 0; n < 60 && len(missing) > 0; n++ {
			_, patterns := focused(theme, n)
			missing = slices.DeleteFunc(missing, func(name string) bool { return slices.Contains(patterns, name) })
		}
		if len(missing) > 0 {
			t.Errorf("the theme %s never has the patterns %q", theme, missing)
		}
	}
}
