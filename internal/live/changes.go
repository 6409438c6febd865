//go:build !wasm

package live

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// One reply has at most this many changes, and no further one after this many bytes. A tab stops at the first that is news.
const (
	maxNewsChanges = 32
	maxNewsBytes   = 8 << 10
)

// history is what a server knows of a space's operations without a key: their parents, authors and epochs.
type history struct {
	mu         sync.Mutex
	operations int            // that the node had at the last scan
	entries    []historyEntry // parents first
	indexOf    map[op.ID]int32
	chains     map[chainID]*chain
	epochs     map[epochID]*epoch
}

type historyEntry struct {
	id       op.ID
	parents  []int32
	chain    *chain
	epoch    *epoch // nil unless it is encrypted
	isChange bool   // of the graph, if it is not encrypted
}

type chainID struct {
	device      op.Key
	incarnation uint64
}

type chain struct {
	author  op.Key // only the chain's first operation names it
	changes int
}

type epochID struct {
	scope op.Scope
	name  op.Epoch
}

type epoch struct{ shares []op.Share }

// envelopeFor returns nil if the reader was not given the epoch's key.
func (e *epoch) envelopeFor(reader op.Key) []byte {
	for _, share := range e.shares {
		envelope := share.For(reader)
		if envelope != nil {
			return envelope
		}
	}
	return nil
}

// isByOtherUser leaves out what the servers write, such as checkpoints, which follow a user's last write and are no news to it.
func (m members) isByOtherUser(c *chain, reader op.Key) bool {
	return c.author != reader && !slices.Contains(m.space.Timekeepers, c.author)
}

func (m members) Changes(reader op.Key) (n int) {
	h := m.lockHistory()
	defer h.mu.Unlock()
	for _, c := range h.chains {
		if m.isByOtherUser(c, reader) {
			n += c.changes
		}
	}
	return n
}

func (m members) News(reader op.Key, heads []op.ID) (news setup.News) {
	h := m.lockHistory()
	defer h.mu.Unlock()
	seen, ok := h.pastOf(heads)
	if !ok {
		return setup.News{Behind: true}
	}
	size := 0
	for i, e := range h.entries {
		if seen[i] {
			continue
		}
		if len(news.Changes) == maxNewsChanges || size >= maxNewsBytes {
			news.More = true
			break
		}
		seen[i] = true
		if !e.isChange || !m.isByOtherUser(e.chain, reader) {
			continue
		}
		var change setup.Change
		if e.epoch != nil {
			change.Envelope = e.epoch.envelopeFor(reader)
			if change.Envelope == nil {
				continue
			}
		}
		change.Operation = m.operationBytes(e.id)
		size += len(change.Operation)
		news.Changes = append(news.Changes, change)
	}
	news.Heads = h.headsOf(seen)
	return news
}

// pastOf marks the entries of some operations and of their ancestors. It reports whether it knows all those operations.
func (h *history) pastOf(heads []op.ID) (past []bool, ok bool) {
	past = make([]bool, len(h.entries))
	for _, id := range heads {
		i, known := h.indexOf[id]
		if !known {
			return nil, false
		}
		past[i] = true
	}
	for i, e := range slices.Backward(h.entries) {
		if past[i] {
			for _, parent := range e.parents {
				past[parent] = true
			}
		}
	}
	return past, true
}

// headsOf is the inverse of pastOf.
func (h *history) headsOf(past []bool) (heads [][]byte) {
	isParent := make([]bool, len(past))
	for i, e := range slices.Backward(h.entries) {
		if !past[i] {
			continue
		}
		if !isParent[i] {
			heads = append(heads, slices.Clone(e.id[:]))
		}
		for _, parent := range e.parents {
			isParent[parent] = true
		}
	}
	return heads
}

// lockHistory returns the history with all that the node has now. The caller must unlock it.
func (m members) lockHistory() *history {
	h := &m.history
	h.mu.Lock()
	operations := m.Operations()
	if operations == h.operations {
		return h
	}
	h.operations = operations
	if h.indexOf == nil {
		h.indexOf, h.chains, h.epochs = map[op.ID]int32{}, map[chainID]*chain{}, map[epochID]*epoch{}
	}
	var fresh []*op.Operation
	store := op.NewStore(2 * op.MaxBytes)
	for id := range slices.Chunk(m.node.InspectSpace(step.InspectOps), len(op.ID{})) {
		if _, known := h.indexOf[op.ID(id)]; known {
			continue
		}
		o, err := store.Open(m.operationBytes(op.ID(id)))
		if err == nil { // or else the node has stopped
			fresh = append(fresh, o)
		}
	}
	slices.SortFunc(fresh, func(a, b *op.Operation) int { return cmp.Compare(a.Clock, b.Clock) })
	for _, o := range fresh {
		h.add(o)
	}
	return h
}

func (s *Server) operationBytes(id op.ID) []byte {
	b := s.node.Inspect(fmt.Sprintf("%s %x", step.InspectOp, id[:]))
	return b[min(1, len(b)):]
}

// add appends an operation after its parents.
func (h *history) add(o *op.Operation) {
	e := historyEntry{id: o.ID, chain: valueAt(h.chains, chainID{o.Device, o.Incarnation})}
	for _, id := range slices.Concat(o.Deps, []op.ID{o.Prev}) {
		if parent, known := h.indexOf[id]; known {
			e.parents = append(e.parents, parent)
		}
	}
	if o.Seq == 1 {
		e.chain.author = o.Identity
	}
	if share, ok := op.ShareOf(o); ok {
		shared := valueAt(h.epochs, epochID{share.Scope, share.Epoch})
		shared.shares = append(shared.shares, share)
	}
	if box, ok := op.BoxOf(o); ok {
		e.epoch = valueAt(h.epochs, epochID{box.Scope, box.Epoch})
	}
	e.isChange = e.epoch != nil || op.Sealable(o.Kind)
	if e.isChange {
		e.chain.changes++
	}
	h.indexOf[o.ID] = int32(len(h.entries))
	h.entries = append(h.entries, e)
}

// valueAt returns the value of a key, which it adds if it is missing.
func valueAt[K comparable, V any](m map[K]*V, key K) *V {
	if m[key] == nil {
		m[key] = new(V)
	}
	return m[key]
}
