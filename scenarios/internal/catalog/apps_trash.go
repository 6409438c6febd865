package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// trashDay has only hosts that know charter version 3. The removed users' offline work leaves placeholders.
// It covers APP, NODE-3.
func trashDay() Scenario {
	s := workday("trash-day", "Users delete things in all applications, and restore them from the trash. Nobody may destroy the work of others.", "", 0)
	s.Duration = 24 * time.Second
	s.Work = []Work{
		{Spec: &workload.Apps{Groups: []string{"owners", "people", "remote", "temps", "guests"}, Operations: 200, Users: 8, Trash: 0.4, Assigns: 0.1, Tokens: true}},
		{Spec: &workload.Apps{Groups: []string{"owners", "temps"}, Apps: []string{"chat", "editor"}, Operations: 60, Trash: 0.6, Closes: 0.3, Curates: 0.4, Tokens: true}},
		{Spec: &workload.Apps{Groups: []string{"liars"}, Apps: []string{"chat"}, Operations: 12}},
		s.Work[3],
	}
	return s
}
