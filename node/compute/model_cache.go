package compute

import (
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Cache keeps bytes across boots, as long as the disk has room. The journal implements it.
type Cache interface {
	Cached(name string, out *step.Effects) []byte
	Cache(name string, value []byte, out *step.Effects)
}

// modelCache, followed by the name of a compute kernel, is the cache key of its model (TASK-4).
const modelCache = "model/"

// start runs a task, or first fetches its model if that is missing.
func (c *Compute) start(job uint64, t *task, a *op.Task, out *step.Effects) {
	if _, missing := c.Model(a.Kernel, out); missing != nil {
		t.missingModel = a.Kernel
		out.Run(job, step.Fetch, missing)
		return
	}
	out.Run(job, a.Kernel, a.Input).Model = c.models[a.Kernel]
}

// onModelFetched accepts a task's model and puts the task at the front of the queue. If the file is wrong or missing,
// it is fetched again later.
func (c *Compute) onModelFetched(t *task, file []byte, out *step.Effects) {
	kernel := t.missingModel
	c.StoreModel(kernel, file, out)
	if t.missingModel, t.work = "", finished; c.models[kernel] != nil {
		t.work, c.queue = waiting, append([]*task{t}, c.queue...)
	} else {
		c.retryLater(t)
	}
}

// acceptModel stores a file as a compute kernel's model if it has the hash that this release expects, and reports
// whether it does.
func (c *Compute) acceptModel(kernel string, file []byte, out *step.Effects) bool {
	out.Cost += op.HashCost(len(file))
	if sha256.Sum256(file) != c.cfg.Models[kernel] {
		return false
	}
	c.models[kernel] = file
	return true
}

// Model returns the model file of a compute kernel, or nil if it needs none. If the file must be fetched first, it
// returns its hash instead.
func (c *Compute) Model(kernel string, out *step.Effects) (file, missing []byte) {
	if sum, needed := c.cfg.Models[kernel]; needed && c.models[kernel] == nil {
		if !c.acceptModel(kernel, c.cfg.Cache.Cached(modelCache+kernel, out), out) {
			return nil, sum[:]
		}
		out.Note(step.NoteCache).Text = step.CacheModel
	}
	return c.models[kernel], nil
}

// StoreModel keeps a fetched file if it is the model of a compute kernel, and reports whether the node has that model.
func (c *Compute) StoreModel(kernel string, file []byte, out *step.Effects) bool {
	if c.models[kernel] == nil && c.acceptModel(kernel, file, out) {
		c.cfg.Cache.Cache(modelCache+kernel, file, out)
	}
	return c.models[kernel] != nil
}
