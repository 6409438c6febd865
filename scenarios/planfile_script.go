package scenarios

import (
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// ScriptProperties returns the ids of the properties that a plan's steps or assertions have. checker says which of the two.
func (p *PlanFile) ScriptProperties(checker string) (ids []string) {
	if checker == results.StepsChecker {
		for _, step := range script.StepsOf(&p.Plan) {
			ids = append(ids, checker+"/"+step.Label)
		}
		return ids
	}
	for _, a := range p.Scenario.NamedAssertions() {
		ids = append(ids, checker+"/"+a.Name)
	}
	return ids
}
