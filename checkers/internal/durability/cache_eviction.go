package durability

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// caches tracks the records on a host's disk that the host can recompute or fetch again (NODE-4).
type caches struct {
	keys    []string
	pending []cacheCommit
}

// cacheCommit is the effect of a pending transaction on the caches.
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

// checkCachesEvicted checks that no cache is left on a full disk when a host evicts an operation or denies a request.
func (d *Checker) checkCachesEvicted(e *sim.Event, action string) {
	d.props.cachesEvictedFirst.Check()
	if keys := d.hosts[e.Host].caches.keys; len(keys) > 0 {
		d.props.cachesEvictedFirst.Fail(report.On(e, e.Host),
			"host %d %s because its disk was full, but kept a cache there (%.30s)", e.Host, action, keys[0])
	}
}
