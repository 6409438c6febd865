package durability

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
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

func cacheKeys(records []step.Record) (keys []string) {
	for i := range records {
		if decode.IsCacheKey(records[i].Key) {
			keys = append(keys, records[i].Key)
		}
	}
	return keys
}

func (c *caches) commit(x *step.Commit) {
	if put := cacheKeys(x.Put); len(put) > 0 || slices.ContainsFunc(x.Delete, decode.IsCacheKey) {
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
func (d *Checker) hoards(e *sim.Event, deed string) {
	if keys := d.debtors[e.Host].caches.keys; len(keys) > 0 {
		d.Fail(e.Key.At, e.ID(), "host %d %s for want of room on its disk, and keeps a cache there (%.30s)", e.Host, deed, keys[0])
	}
}
