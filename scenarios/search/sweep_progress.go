package search

import (
	"maps"
	"slices"
	"strings"
)

// Discovery is a run of a sweep that showed new behaviour.
type Discovery struct {
	Runs       int // up to and including it
	Behaviours int // the features that these runs have shown, apart from pairs of settings
}

// ViolatedProperty counts the runs of a sweep that violated a property, whichever finding they count for.
type ViolatedProperty struct {
	Kind     Kind
	Scenario string // only for a step or an assertion
	Runs     int
	First    SweepRun
}

// Violated returns the properties that have failed a run, sorted.
func (t CaseTally) Violated() (kinds []Kind) {
	for _, id := range slices.Sorted(maps.Keys(t)) {
		if t[id].FailedRuns > 0 {
			kinds = append(kinds, kindOfProperty(id))
		}
	}
	return kinds
}

// addDiscovery notes the new behaviours of the run that was counted last.
func (s *SweepSummary) addDiscovery(r *SweepRun) {
	if r.Fresh == 0 {
		return
	}
	d := Discovery{s.Runs, r.Fresh}
	if n := len(s.Discoveries); n > 0 {
		d.Behaviours += s.Discoveries[n-1].Behaviours
	}
	s.Discoveries = append(s.Discoveries, d)
}

// addViolations counts a run for each property that it violated.
func (s *SweepSummary) addViolations(r *SweepRun) {
	if r.Sort == "" {
		return
	}
	for _, kind := range r.Cases.Violated() {
		x := ViolatedProperty{Kind: kind, First: *r}
		if kind.Scripted() {
			x.Scenario = r.Scenario
		}
		i := slices.IndexFunc(s.Violated, func(y ViolatedProperty) bool { return y.Kind == x.Kind && y.Scenario == x.Scenario })
		if i < 0 {
			i, s.Violated = len(s.Violated), append(s.Violated, x)
		}
		s.Violated[i].Runs++
	}
}

// In names the failure of a step or an assertion in a scenario.
func (k Kind) In(scenario string) string { return k.String() + inScenario + scenario }

// addToScenario counts a run for its scenario, and for each step and assertion that it checked. A varied run may leave them out.
func (s *SweepSummary) addToScenario(r *SweepRun) {
	if s.ByScenario == nil {
		s.ByScenario = map[string]int{}
	}
	s.ByScenario[r.Scenario]++
	for id, c := range r.Cases {
		if kind := kindOfProperty(id); kind.Scripted() && c.Checked+c.FailedRuns > 0 {
			s.ByScenario[kind.In(r.Scenario)]++
		}
	}
}

func kindOfProperty(id string) Kind {
	checker, _, _ := strings.Cut(id, "/")
	return Kind{checker, id}
}
