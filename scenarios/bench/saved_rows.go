package bench

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// The names of the rows that a baseline has beside the benchmark's own.
const (
	byRoundSuffix = ", by round"
	scenarioRow   = "scenario"
)

// SavedRows is what a baseline holds of a benchmark.
type SavedRows struct {
	Rows     []results.Measure // see Series.Rows
	Costs    []results.Measure // see Series.Costs
	Scenario string            // the ScenarioHash of --scenario; empty without one, and in baselines up to v0.5

	// LowerBounds names the costs that open deliveries could have raised in some round. A baseline knows it of the first only.
	LowerBounds []string
}

func appendLowerBounds(names []string, rows []results.Measure) []string {
	for _, m := range rows {
		if name, isBound := strings.CutSuffix(m.Name, lowerBoundSuffix); isBound {
			names = appendNew(names, withoutSeed(name))
		}
	}
	return names
}

func (s SavedRows) isLowerBound(cost string) bool {
	return slices.ContainsFunc(s.LowerBounds, func(name string) bool { return cost == name || strings.HasPrefix(cost, name+" (") })
}

// values returns the value in each round of a cost, or else of a row.
func (s SavedRows) values(name string) []float64 {
	for _, m := range slices.Concat(s.Costs, s.Rows) {
		if m.Name == name {
			return m.Values
		}
	}
	return nil
}

// Flatten returns the rows of the baseline.
func (s SavedRows) Flatten() []results.Measure {
	rows := slices.Clone(s.Rows)
	for _, m := range s.Costs {
		m.Name += byRoundSuffix
		rows = append(rows, m)
	}
	return append(rows, digest(scenarioRow, s.Scenario)...)
}

// SplitSaved reverses Flatten. Up to v0.5 all rounds had the same seed, so the costs of such a baseline have one value.
func SplitSaved(rows []results.Measure) (s SavedRows) {
	for _, m := range rows {
		name, isCost := strings.CutSuffix(m.Name, byRoundSuffix)
		switch {
		case isCost:
			m.Name = name
			s.Costs = append(s.Costs, m)
		case m.Name == scenarioRow:
			s.Scenario = m.Text
		default:
			s.Rows = append(s.Rows, m)
		}
	}
	if len(s.Costs) == 0 {
		s.Costs = costsOf(s.Rows)
	}
	s.LowerBounds = appendLowerBounds(nil, s.Rows)
	return s
}

// ScenarioHash identifies what bench gossip runs of a scenario, with the files that it reads. Comments, descriptions,
// steps, assertions and other workloads have no part in it.
func ScenarioHash(s scenarios.Scenario) (string, error) {
	work, _ := broadcastsOf(&s)
	s.Work = []scenarios.Work{{Spec: &work}}
	s.Steps, s.Promises = nil, nil
	return TasksScenarioHash(s)
}

// TasksScenarioHash is ScenarioHash for bench tasks, which runs all of a scenario's workloads and steps.
func TasksScenarioHash(s scenarios.Scenario) (string, error) {
	s.About, s.Assert, s.Expect, s.Published = "", nil, nil, nil
	plan, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1, Device: "cpu"})
	if err != nil {
		return "", err
	}
	s.DataFolder = "" // it differs between checkouts
	text, err := s.YAML()
	if err != nil {
		return "", err
	}
	for _, hash := range slices.Sorted(maps.Values(plan.Data)) {
		text = append(text, hash...)
	}
	return fmt.Sprintf("%x", sha256.Sum256(text)), nil
}
