package ci

import (
	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// countViolations counts a failing run for each property that it violated, apart from known failures. rec may be nil.
func (r *runner) countViolations(cases search.CaseTally, run *Find, scenario string, seed uint64, rec *results.Record) {
	for _, kind := range cases.Violated() {
		if r.excuse(kind, scenario, seed) != "" {
			continue
		}
		x := triage.Violation{
			Kind: kind, Scenario: keyOf(kind, results.Fail, scenario).scenario, Runs: map[string]int{phaseNames[run.Phase]: 1}, Command: run.Line,
		}
		if rec != nil {
			x.Message = kind.Why(rec)
		}
		r.report.violations = append(r.report.violations, x)
	}
}

// finishedByScenario counts the runs of each scenario that ci neither stopped nor left out.
func finishedByScenario(runs []Trial) (counts map[string]int) {
	for i := range runs {
		if runs[i].unfinished {
			continue
		}
		if counts == nil {
			counts = map[string]int{}
		}
		counts[runs[i].Scenario]++
	}
	return counts
}

// sweptByScenario counts the sweep's runs by the names that findings have for their scenarios.
func (r *Report) sweptByScenario() map[string]int {
	if len(r.Sweep.Bases) == 0 {
		return map[string]int{drawnName: r.Sweep.Runs}
	}
	return r.Sweep.ByScenario
}
