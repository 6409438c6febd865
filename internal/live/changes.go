//go:build !wasm

package live

import (
	"fmt"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// changeCounts counts the operations that change the graph, by their chains. It needs only headers and kinds, which are public
// in a sealed space too.
type changeCounts struct {
	mu         sync.Mutex
	operations int // that the node had at the last scan
	scanned    map[op.ID]bool
	chains     map[chain]chainCount
}

type chain struct {
	device      op.Key
	incarnation uint64
}

type chainCount struct {
	author  op.Key // only the chain's first operation names it
	changes int
}

// Changes leaves out what the servers write, such as checkpoints, which follow a user's last write and are no news to it.
func (m members) Changes(reader op.Key) (n int) {
	c := &m.changes
	c.mu.Lock()
	defer c.mu.Unlock()
	operations := m.Operations()
	if operations != c.operations {
		c.operations = operations
		m.scanChanges()
	}
	for _, count := range c.chains {
		if count.author != reader && !slices.Contains(m.space.Timekeepers, count.author) {
			n += count.changes
		}
	}
	return n
}

// scanChanges reads the operations that are new since the last call. The caller holds the lock.
func (s *Server) scanChanges() {
	c := &s.changes
	if c.scanned == nil {
		c.scanned, c.chains = map[op.ID]bool{}, map[chain]chainCount{}
	}
	store := op.NewStore(2 * op.MaxBytes)
	for id := range slices.Chunk(s.node.InspectSpace(step.InspectOps), len(op.ID{})) {
		if c.scanned[op.ID(id)] {
			continue
		}
		c.scanned[op.ID(id)] = true
		b := s.node.Inspect(fmt.Sprintf("%s %x", step.InspectOp, id))
		o, err := store.Open(b[min(1, len(b)):])
		if err != nil {
			continue // the node has stopped
		}
		count := c.chains[chain{o.Device, o.Incarnation}]
		if o.Seq == 1 {
			count.author = o.Identity
		}
		if o.Kind == op.Sealed || o.Kind == op.Private || op.Sealable(o.Kind) {
			count.changes++
		}
		c.chains[chain{o.Device, o.Incarnation}] = count
	}
}
