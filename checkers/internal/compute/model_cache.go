package compute

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkModels checks that a job runs with its kernel's model, and that a host does not fetch a model that is intact on
// its disk or that it has used since it booted (TASK-4).
func (c *Checker) checkModels(e *sim.Event) {
	switch e.Kind {
	case sim.OnBoot:
		c.models[e.Host] = nil
		for _, r := range e.Input.(*step.Boot).Disk {
			if decode.IsCacheKey(r.Key) && len(r.Value) > sha256.Size && !c.History.Truth.DiskDamaged(e.Host, 0, e.Key.At) {
				c.models[e.Host] = append(c.models[e.Host], sha256.Sum256(r.Value[:len(r.Value)-sha256.Size]))
			}
		}
	case sim.OnRun:
		job := e.Effect.(*step.Run)
		k, builtIn := gpu.Find(job.Kernel)
		hash, announced := c.History.Truth.Models[job.Kernel]
		if job.Kernel == step.Fetch {
			c.props.modelCached.Check()
		} else {
			c.props.correctModel.Check()
		}
		switch {
		case job.Kernel == step.Fetch && slices.Contains(c.models[e.Host], decode.ToKey(job.Input)):
			c.props.modelCached.Fail(report.On(e, e.Host), "host %d fetched model %.6x, which it already had", e.Host, job.Input)
		case job.Kernel == step.Fetch:
			delete(c.idle.begun, c.idle.taken) // the task must be started again after the fetch
		case !builtIn && announced: // a pretrained model, of which the checkers know only the hash
			if sha256.Sum256(job.Model) != hash {
				c.props.correctModel.Fail(report.On(e, e.Host), "host %d ran %s with the wrong model, of %d bytes", e.Host, job.Kernel, len(job.Model))
			}
			c.models[e.Host] = append(c.models[e.Host], hash)
		case !bytes.Equal(job.Model, k.Model):
			c.props.correctModel.Fail(report.On(e, e.Host),
				"host %d ran kernel %s with the wrong model: %s", e.Host, job.Kernel, report.Diff(k.Model, job.Model))
		case k.Model != nil:
			c.models[e.Host] = append(c.models[e.Host], sha256.Sum256(k.Model))
		}
	}
}
