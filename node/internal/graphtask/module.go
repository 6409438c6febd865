package graphtask

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// costLoadKB is the virtual CPU cost of loading and searching an index, estimated with BenchmarkJobs.
const costLoadKB = 10 * time.Microsecond

// Module returns the module with which a client searches an index that a worker has built.
func Module() module.Module {
	m := module.Stateless("graph tasks", module.Handlers[module.Host]{"search_index": searchIndex})
	m.MinProtocol = wire.V3
	m.Lenient = map[string][]string{"search_index": {"index", "words"}}
	return m
}

// searchIndex shows the elements that had all the given words at the index's version. It does not read the replica.
func searchIndex(h module.Host, r module.Request) error {
	var f struct {
		Index []byte `cbor:"index"`
		Words string `cbor:"words"`
	}
	if err := r.Decode(&f); err != nil {
		return err
	}
	if len(f.Words) > maxArgs || len(slices.Collect(graph.CaselessWords(f.Words))) == 0 {
		return r.Wrap(fmt.Errorf("words must be a text with a word, of at most %d bytes", maxArgs))
	}
	h.Effects().Cost += costLoadKB * time.Duration(1+len(f.Index)/1024)
	x, err := loadIndex(f.Index)
	if err != nil {
		return r.Wrap(fmt.Errorf("index is not the output of a %s task: %w", Index, err))
	}
	h.Show(r.ID, map[string]any{"elements": x.search(f.Words)})
	return nil
}
