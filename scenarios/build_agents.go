package scenarios

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// runsAgents reports whether a workload or a step of the scenario runs an agent.
func runsAgents(s *Scenario) bool {
	return slices.ContainsFunc(s.Work, func(w Work) bool { return workload.RunsAgents(w.Spec) }) ||
		slices.ContainsFunc(s.Steps, func(step script.Step) bool { return step.Do == "run_agent" })
}

// hostAgents puts the WebAssembly modules among the run's data files on its static hosting.
func (b *builder) hostAgents(r *runner.Runner) {
	for _, name := range b.data.names {
		if file := b.data.bytes[name]; bytes.HasPrefix(file, []byte("\x00asm")) {
			r.Hosting.Add(file)
		}
	}
}
