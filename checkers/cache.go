package checkers

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// caches are the records on a host's disk that it can make or fetch again (NODE-4).
type caches struct {
	keys    []string
	pending []cacheCommit
}

// cacheCommit is what a transaction does to them.
type cacheCommit struct {
	id        uint64
	put, gone []string
}

func isCache(key string) bool { return strings.HasPrefix(key, "cache/") }

func cacheKeys(records []step.Record) (keys []string) {
	for i := range records {
		if isCache(records[i].Key) {
			keys = append(keys, records[i].Key)
		}
	}
	return keys
}

func (c *caches) commit(x *step.Commit) {
	if put := cacheKeys(x.Put); len(put) > 0 || slices.ContainsFunc(x.Delete, isCache) {
		c.pending = append(c.pending, cacheCommit{x.ID, put, slices.Clone(x.Delete)})
	}
}

func (c *caches) committed(in *step.Committed) {
	if len(c.pending) == 0 || c.pending[0].id != in.ID {
		return
	}
	x := c.pending[0]
	if c.pending = c.pending[1:]; in.Err == 0 {
		c.keys = append(slices.DeleteFunc(c.keys, func(key string) bool { return slices.Contains(x.gone, key) }), x.put...)
	}
}

// hoards judges that caches are the first to give way on a full disk, at a step in which something else does.
func (d *durability) hoards(e *sim.Event, deed string) {
	if keys := d.debtors[e.Host].caches.keys; len(keys) > 0 {
		d.fail(e.Key.At, e.ID(), "host %d %s for want of room on its disk, and keeps a cache there (%.30s)", e.Host, deed, keys[0])
	}
}

// models judges that a job brings the model of its kernel, and that nobody fetches one which its disk holds whole, or with which it
// has computed in this life (TASK-4).
func (c *compute) models(e *sim.Event) {
	switch e.Kind {
	case sim.OnBoot:
		c.modelled[e.Host] = nil
		for _, r := range e.Input.(*step.Boot).Disk {
			if isCache(r.Key) && len(r.Value) > sha256.Size && !c.truth.damaged(e.Host, 0, e.Key.At) {
				c.modelled[e.Host] = append(c.modelled[e.Host], sha256.Sum256(r.Value[:len(r.Value)-sha256.Size]))
			}
		}
	case sim.OnRun:
		job := e.Effect.(*step.Run)
		k, _ := gpu.Find(job.Kernel)
		switch {
		case job.Kernel == step.Fetch && slices.Contains(c.modelled[e.Host], array(job.Input)):
			c.fail(e.Key.At, e.ID(), "host %d fetches model %.6x, which it has", e.Host, job.Input)
		case job.Kernel == step.Fetch:
			delete(c.leisure.begun, c.leisure.taken) // it is to be taken again
		case !bytes.Equal(job.Model, k.Model):
			c.fail(e.Key.At, e.ID(), "host %d runs %s with another model than its own: %s", e.Host, job.Kernel, differ(k.Model, job.Model))
		case k.Model != nil:
			c.modelled[e.Host] = append(c.modelled[e.Host], sha256.Sum256(k.Model))
		}
	}
}
