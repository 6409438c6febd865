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

// models judges that a job brings the model of its kernel, and that nobody fetches one which its disk holds whole, or with which it
// has computed in this life (TASK-4).
func (c *Checker) models(e *sim.Event) {
	switch e.Kind {
	case sim.OnBoot:
		c.modelled[e.Host] = nil
		for _, r := range e.Input.(*step.Boot).Disk {
			if decode.IsCacheKey(r.Key) && len(r.Value) > sha256.Size && !c.Truth.DiskDamaged(e.Host, 0, e.Key.At) {
				c.modelled[e.Host] = append(c.modelled[e.Host], sha256.Sum256(r.Value[:len(r.Value)-sha256.Size]))
			}
		}
	case sim.OnRun:
		job := e.Effect.(*step.Run)
		k, _ := gpu.Find(job.Kernel)
		switch {
		case job.Kernel == step.Fetch && slices.Contains(c.modelled[e.Host], decode.ToKey(job.Input)):
			c.Fail(e.Key.At, e.ID(), "host %d fetches model %.6x, which it has", e.Host, job.Input)
		case job.Kernel == step.Fetch:
			delete(c.leisure.begun, c.leisure.taken) // it is to be taken again
		case !bytes.Equal(job.Model, k.Model):
			c.Fail(e.Key.At, e.ID(), "host %d runs %s with another model than its own: %s", e.Host, job.Kernel, report.Diff(k.Model, job.Model))
		case k.Model != nil:
			c.modelled[e.Host] = append(c.modelled[e.Host], sha256.Sum256(k.Model))
		}
	}
}
