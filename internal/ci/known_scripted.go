package ci

import (
	"github.com/lifegraph-os/lgos-sim/scenarios"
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
		ids, known = append(ids, plan.ScriptProperties(checker)...), true
	}
	for _, p := range o.Plans {
		if planName(p.File) != name {
			continue
		}
		plan, err := scenarios.ReadPlan(p.File, p.Text)
		if err != nil {
			return nil, false
		}
		ids, known = append(ids, plan.ScriptProperties(checker)...), true
	}
	return ids, known
}
