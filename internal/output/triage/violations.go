package triage

import (
	"cmp"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Violation counts the runs that violated a property. A run counts for one finding only, but for each of these.
type Violation struct {
	Kind     search.Kind
	Scenario string         // only for a step or an assertion
	Runs     map[string]int // by Phase.Name
	Message  string         // of one of the runs; may be empty
	Command  string         // repeats that run; may be empty
}

// AddViolation adds runs that violated a property. The page keeps the first message, with its command.
func (p *Page) AddViolation(x Violation) {
	sum := entry(&p.Violations, Violation{Kind: x.Kind, Scenario: x.Scenario}, func(y Violation) bool {
		return y.Kind == x.Kind && y.Scenario == x.Scenario
	})
	if sum.Runs == nil || sum.Message == "" && x.Message != "" {
		sum.Message, sum.Command = x.Message, x.Command
	}
	sum.Runs = sumRuns(sum.Runs, x.Runs)
}

// sumRuns adds counts by name, in a new map. It is nil if there are none, as it is after encoding/gob.
func sumRuns(a, b map[string]int) map[string]int {
	if len(a)+len(b) == 0 {
		return nil
	}
	sum := map[string]int{}
	maps.Copy(sum, a)
	for name, n := range b {
		sum[name] += n
	}
	return sum
}

// findingsOf returns the number of findings that are of a violated property: up to one new and one older one.
func (p *Page) findingsOf(x *Violation) (n int) {
	for i := range p.Findings {
		if p.Findings[i].isOf(x) {
			n++
		}
	}
	return n
}

func (f *Finding) isOf(x *Violation) bool {
	return f.Status != Changed && f.Outcome == results.Fail && f.Kind == x.Kind && f.Scenario == x.Scenario
}

// runsShowing returns all runs that violated a finding's property, also those that count for another finding. If a new and an
// older finding share the property, each has only its own runs.
func (p *Page) runsShowing(f *Finding) map[string]int {
	for i := range p.Violations {
		if x := &p.Violations[i]; f.isOf(x) && p.findingsOf(x) == 1 {
			return x.Runs
		}
	}
	return f.Runs
}

// violationView is a violated property that no finding stands for.
type violationView struct {
	*Violation
	Total frequency
}

// Brief returns the message without the property's name, which stands beside it.
func (v violationView) Brief() string { return withoutName(v.Message, v.Kind) }

// otherViolations returns the properties that only the runs of other findings have violated, by name.
func (p *Page) otherViolations() (list []violationView) {
	for i := range p.Violations {
		x := &p.Violations[i]
		if p.findingsOf(x) == 0 {
			total, _ := p.frequencies(x.Runs, x.Kind, x.Scenario)
			list = append(list, violationView{x, total})
		}
	}
	slices.SortFunc(list, func(a, b violationView) int {
		return cmp.Or(cmp.Compare(a.Kind.String(), b.Kind.String()), cmp.Compare(a.Scenario, b.Scenario))
	})
	return list
}
