package compute

import (
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Cache keeps bytes from one life to the next, as long as the disk has room. The journal implements it.
type Cache interface {
	Cached(name string, out *step.Effects) []byte
	Cache(name string, value []byte, out *step.Effects)
}

// modelCache, with the name of a kernel, holds its model (TASK-4).
const modelCache = "model/"

// start runs a task, or fetches the model that it lacks.
func (c *Compute) start(job uint64, t *task, a *op.Task, out *step.Effects) {
	sum, needed := c.cfg.Models[a.Kernel]
	if needed && c.models[a.Kernel] == nil {
		if !c.adopt(a.Kernel, c.cfg.Cache.Cached(modelCache+a.Kernel, out), out) {
			t.lacks = a.Kernel
			out.Run(job, step.Fetch, sum[:])
			return
		}
		out.Note(step.NoteCache).Text = step.CacheModel
	}
	out.Run(job, a.Kernel, a.Input).Model = c.models[a.Kernel]
}

// fetched takes the model that a task lacked, which is the next to run then. If another file came, or none, it has no result.
func (c *Compute) fetched(t *task, file []byte, out *step.Effects) {
	kernel := t.lacks
	if c.models[kernel] == nil && c.adopt(kernel, file, out) {
		c.cfg.Cache.Cache(modelCache+kernel, file, out)
	}
	if t.lacks, t.work = "", finished; c.models[kernel] != nil {
		t.work, c.queue = waiting, append([]*task{t}, c.queue...)
	}
}

// adopt takes a file as the model of a kernel, if it is the one that this release names.
func (c *Compute) adopt(kernel string, file []byte, out *step.Effects) bool {
	out.Cost += op.HashCost(len(file))
	if sha256.Sum256(file) != c.cfg.Models[kernel] {
		return false
	}
	c.models[kernel] = file
	return true
}
