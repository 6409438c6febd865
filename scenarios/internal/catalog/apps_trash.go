package catalog

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// trashDay has only hosts that know charter version 3. The removed users' offline work leaves placeholders.
// It covers APP, NODE-3.
func trashDay() Scenario {
	s := appDay("trash-day", "Users delete things in all applications, and restore them from the trash. Nobody may destroy the work of others.", "", 0)
	s.Duration = 24 * time.Second
	s.Groups = slices.DeleteFunc(s.Groups, func(g Group) bool { return g.Name == "old" || g.Name == "former" })
	s.Work = []Work{
		{Spec: &workload.Apps{Groups: []string{"owners", "people", "remote", "temps", "guests"}, Operations: 200, Users: 8, Trash: 0.4, Assigns: 0.1, Tokens: true}},
		{Spec: &workload.Apps{Groups: []string{"owners", "temps"}, Apps: []string{"chat", "editor"}, Operations: 60, Trash: 0.6, Closes: 0.3, Curates: 0.4, Tokens: true}},
		{Spec: &workload.Apps{Groups: []string{"liars"}, Apps: []string{"chat"}, Operations: 12}},
		s.Work[3],
	}
	s.Faults[1].Spec.(*fault.TabCrashSpec).Who.Groups = []string{"people"}
	return s
}
