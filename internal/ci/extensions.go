package ci

import (
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// readPlan reads the plan that a run of the named scenario left, with that scenario's extensions.
func (r *runner) readPlan(file string, text []byte, scenario string) (*scenarios.PlanFile, error) {
	for _, source := range r.Scenarios {
		if source.Scenario.Name == scenario {
			return scenarios.ReadPlanWith(file, text, source.Scenario.Extensions())
		}
	}
	return scenarios.ReadPlan(file, text)
}
