package scenarios

import (
	"cmp"
	"errors"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/assist"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// ErrNoModel matches the error of a run that needed a pretrained model which this machine cannot run.
var ErrNoModel = errors.New("a pretrained model is missing")

// noModel is an error that also matches ErrNoModel.
type noModel struct{ error }

func (e noModel) Unwrap() []error { return []error{e.error, ErrNoModel} }

// ModelCheck finds the scenarios that need a pretrained model which this machine cannot run. It checks each model once,
// and downloads nothing. The zero value is ready to use.
type ModelCheck struct {
	missing map[string]string // by job
}

// Missing says what this machine lacks to run the scenario, or returns "". What an agent in a file of its own needs
// shows only when it runs: see ErrNoModel.
func (c *ModelCheck) Missing(s Scenario) string {
	if c.missing == nil {
		c.missing = map[string]string{}
	}
	for _, job := range modelJobs(&s) {
		if job == gpu.TextEmbed && s.Embedding != nil && models.RuledOut() == "" {
			continue // the run finds or downloads the model that its scenario names
		}
		_, checked := c.missing[job]
		if !checked {
			c.missing[job] = models.Missing(job)
		}
		if c.missing[job] != "" {
			return "a pretrained model is needed, and " + c.missing[job]
		}
	}
	return ""
}

// modelJobs returns the jobs of pretrained models that a scenario's workloads and steps ask for.
func modelJobs(s *Scenario) (jobs []string) {
	for _, w := range s.Work {
		switch w := w.Spec.(type) {
		case *workload.Tasks:
			jobs = append(jobs, w.Kernels...)
		case *workload.Calls:
			jobs = append(jobs, w.Translate)
		case *workload.Agents:
			if len(w.Agents) == 0 && w.File == "" {
				jobs = append(jobs, agentJobs("summary", w.Args)...)
			}
			for _, agent := range w.Agents {
				jobs = append(jobs, agentJobs(agent, w.Args)...)
			}
		}
	}
	for _, step := range s.Steps {
		if script.Exercises([]Step{step}, func(string, bool) bool { return true }) {
			if step.Do == "translate_speech" {
				job, _ := step.With["job"].(string)
				jobs = append(jobs, cmp.Or(job, gpu.SpeechTranslate))
			}
			kernel, _ := step.With["kernel"].(string)
			agent, _ := step.With["agent"].(string)
			args, _ := step.With["args"].(map[string]any)
			jobs = append(append(jobs, kernel), agentJobs(agent, args)...)
		}
	}
	return slices.DeleteFunc(jobs, func(job string) bool { return !slices.Contains(gpu.ModelJobs(), job) })
}

// agentJobs returns the jobs of pretrained models that a built-in agent may run with these arguments.
func agentJobs(agent string, args map[string]any) []string {
	allowed := assist.Allowed(args)
	only := func(usable ...string) []string {
		return slices.DeleteFunc(usable, func(job string) bool { return !slices.Contains(allowed, job) })
	}
	embeds := slices.Contains(allowed, gpu.TextEmbedMultilingual)
	switch {
	case embeds && slices.Contains([]string{"search", "roomsearch", "linker"}, agent):
		return only(gpu.TextEmbedMultilingual)
	case slices.Contains([]string{"writer", "course", "digest"}, agent):
		return only(gpu.TextInstruct)
	case agent == "summary" && args["generate"] == true:
		return append(only(gpu.TextEmbedMultilingual), gpu.TextGenerate)
	case agent == "triage", agent == "summary":
		return only(gpu.TextEmbedMultilingual, gpu.TextInstruct)
	case agent == "search", agent == "roomsearch" && args["semantic"] == true:
		return []string{gpu.TextEmbed}
	}
	return nil
}
