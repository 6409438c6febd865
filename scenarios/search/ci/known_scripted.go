package ci

import (
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// scriptedProperties returns the properties of the steps or the assertions of the scenarios and regression plans with a name.
// They are unknown for generated scenarios, and if a plan cannot be made, which its run reports.
func (o *Options) scriptedProperties(name, checker string) (ids []string, known bool) {
	for _, s := range o.Scenarios {
		if s.Scenario.Name != name {
			continue
		}
		plan, err := scenarios.NewPlan(s.Scenario, scenarios.Settings{Seed: 1})
		if err != nil {
			return nil, false
		}
		ids, known = append(ids, propertiesOfScript(plan, checker)...), true
	}
	for _, p := range o.Plans {
		if planName(p.File) != name {
			continue
		}
		plan, err := scenarios.ReadPlan(p.File, p.Text)
		if err != nil {
			return nil, false
		}
		ids, known = append(ids, propertiesOfScript(plan, checker)...), true
	}
	return ids, known
}

func propertiesOfScript(p *scenarios.PlanFile, checker string) (ids []string) {
	if checker == script.StepsChecker {
		for _, step := range script.StepsOf(&p.Plan) {
			ids = append(ids, checker+"/"+step.Label)
		}
		return ids
	}
	for _, a := range script.Named(p.Scenario.Assert) {
		ids = append(ids, checker+"/"+a.Name)
	}
	return ids
}
