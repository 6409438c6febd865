package kit

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
)

// Forget discards the memos and indexes of a space, whose charter has changed.
func Forget(h module.Host, log *journal.Log) {
	caches := newInstance(h, "").shared.caches
	c := caches[log]
	if c != nil {
		c.graph.Unsubscribe(c.watch)
		delete(caches, log)
	}
}
