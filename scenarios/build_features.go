package scenarios

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// editsDocuments reports whether a client's script may edit the blocks of a document.
func editsDocuments(s sim.Script) bool {
	switch s.Kind {
	case "coediting":
		return true
	case script.StepKind:
		step, _ := script.ParseStep(s) // a malformed one is reported when its client is made
		return step.Do == "apply_block_op" || step.Do == "suggest_block_op"
	case "apps", "collisions":
		return worksIn(s, "editor")
	}
	return false
}

// usesRooms reports whether a client may create a room.
func usesRooms(s sim.Script) bool {
	if s.Kind == script.StepKind {
		step, _ := script.ParseStep(s)
		return step.Do == "create_room"
	}
	return s.Kind == "calls" || s.Kind == "turnover" || (s.Kind == "apps" || s.Kind == "collisions") && worksIn(s, "messenger")
}

// asksForErasure reports whether a client may have text erased, or give a space a retention by its upgrade.
func asksForErasure(s sim.Script) bool {
	if s.Kind == script.StepKind {
		step, _ := script.ParseStep(s)
		return step.Do == "erase_text" || step.Do == "upgrade_space" && step.With["retention_ms"] != nil
	}
	return s.Kind == "upgrade" || slices.ContainsFunc(s.Args, func(a sim.Arg) bool { return a.Name == "erases" })
}

// usesCourses reports whether a client may answer an assignment.
func usesCourses(s sim.Script) bool {
	if s.Kind == script.StepKind {
		step, _ := script.ParseStep(s)
		return step.Do == "submit_assignment"
	}
	return s.Kind == "turnover" || (s.Kind == "apps" || s.Kind == "collisions") && worksIn(s, "learn")
}

// mayRunTasks reports whether a client may start a private task or an agent. An unknown kind of client may.
func mayRunTasks(s sim.Script) bool {
	return !isProbe(s) && !slices.Contains([]string{"chat", "graph", "compute", "roles", "quorum", "across", "passes", "typing", "outline", "broadcasts", "history", "races", "upgrade", "membership", "finality", "contests"}, s.Kind)
}

// worksIn reports whether a client of the workload "apps" or "collisions" uses an application.
func worksIn(s sim.Script, app string) bool {
	return !slices.ContainsFunc(s.Args, func(a sim.Arg) bool {
		return a.Name == "apps" && a.Value != "" && !slices.Contains(strings.Fields(a.Value), app)
	})
}

// startsAgents reports whether a client may run an agent.
func startsAgents(s sim.Script) bool {
	switch s.Kind {
	case script.StepKind:
		step, _ := script.ParseStep(s)
		return step.Do == "run_agent"
	case "collisions":
		return worksIn(s, "agents")
	}
	onlyIngests := slices.Contains(s.Args, sim.Arg{Name: "apps", Value: "ingest"})
	return s.Kind == "agents" || slices.Contains(s.Args, sim.Arg{Name: "agents", Value: "true"}) && !onlyIngests
}
