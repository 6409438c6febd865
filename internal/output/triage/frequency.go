package triage

import (
	"cmp"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// frequency says how many runs showed a finding.
type frequency struct {
	Runs, Of   int // Of is 0 if it is not known
	Phase      string
	ofScenario bool // Of counts the runs of one scenario
}

func newFrequency(runs, of int) frequency {
	if runs > of { // the phase was abandoned before it had counted its runs
		of = 0
	}
	return frequency{Runs: runs, Of: of}
}

func (f frequency) String() string {
	switch {
	case f.Of == 0:
		return count(f.Runs, "run")
	case f.ofScenario:
		return results.Integer(f.Runs) + " of its " + count(f.Of, "run")
	}
	return results.Integer(f.Runs) + " of " + count(f.Of, "run")
}

// Percent returns the length of the frequency's bar.
func (f frequency) Percent() string { return fmt.Sprintf("%.1f", 100*float64(f.Runs)/float64(f.Of)) }

func totalRuns(byPhase map[string]int) (runs int) {
	for _, n := range byPhase {
		runs += n
	}
	return runs
}

// findingFrequencies returns how often a finding occurred among all runs, and in each phase that showed it.
func (p *Page) findingFrequencies(f *Finding) (total frequency, byPhase []frequency) {
	if f.Status == Changed && !p.Unfinished {
		return newFrequency(totalRuns(f.Runs), p.Compared), nil
	}
	return p.frequencies(p.runsShowing(f), f.Kind, f.Scenario)
}

// frequencies relates counts of runs by phase to all runs, or to those of a scenario: no other can have its failures.
func (p *Page) frequencies(runs map[string]int, kind search.Kind, scenario string) (total frequency, byPhase []frequency) {
	if p.Unfinished {
		return frequency{Runs: totalRuns(runs)}, nil
	}
	all, isKnown := 0, true
	for _, phase := range p.Phases {
		of := phase.Runs
		if scenario != "" {
			of = cmp.Or(phase.ByScenario[kind.In(scenario)], phase.ByScenario[scenario])
		}
		all += of
		if n := runs[phase.Name]; n > 0 {
			x := newFrequency(n, of)
			x.Phase, x.ofScenario = phase.Name, scenario != ""
			byPhase = append(byPhase, x)
			isKnown = isKnown && (scenario == "" || x.Of > 0)
		}
	}
	if !isKnown {
		all = 0
	}
	total = newFrequency(totalRuns(runs), all)
	total.ofScenario = scenario != ""
	return total, byPhase
}
