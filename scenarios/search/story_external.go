package search

import (
	"bytes"
	"cmp"
	"path/filepath"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// externalFiller returns a request that the external nodes of a plan understand, for a story whose failure needs none.
func externalFiller(p *scenarios.PlanFile) scenarios.Step {
	step := scenarios.Step{At: time.Second, By: "1", Do: "read", Reply: []string{script.AnyReply}}
	for _, s := range p.Plan.Scripts {
		for _, a := range s.Args {
			if s.Kind == "history" && a.Name == "type" {
				step.With = map[string]any{"type": a.Value, "key": a.Value + "-1"}
				return step
			}
		}
	}
	if steps := script.StepsOf(&p.Plan); len(steps) > 0 {
		step.Do, step.With = steps[0].Do, steps[0].With
	}
	return step
}

// TextIn returns Text for a file in a folder. The folder of external nodes is then relative to that, so that each checkout
// runs its own code.
func (s *Story) TextIn(folder string) []byte {
	folder, absErr := filepath.Abs(folder)
	relative, relErr := filepath.Rel(folder, s.programFolder)
	if cmp.Or(absErr, relErr) != nil { // as without external nodes
		return s.Text
	}
	line := func(folder string) []byte { return []byte("\ndata_folder: " + flowText(folder) + "\n") }
	return bytes.Replace(s.Text, line(s.programFolder), line(filepath.ToSlash(relative)), 1)
}
