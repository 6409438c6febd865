// Package storageapi handles the requests about a node's copy of a space: its storage status, export and import.
package storageapi

import (
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// Host is what the module needs from the node.
type Host interface {
	module.Replier
	content.Provider
	Schema() uint64
	Journal() *journal.Journal
	Rights() *rights.Rights
	Store() *op.Store
	// Undurable returns how many of the node's own operations in a space still lack receipts.
	Undurable(op.SpaceID) int
	// Backlog returns how many more operations of a space a neighbour has advertised.
	Backlog(*journal.Log) int
	// Import admits encoded operations that did not come from a peer, and returns how many were newly admitted.
	Import(log *journal.Log, ops [][]byte) int
}

// Module returns the module.
func Module() module.Module {
	m := module.Stateless("storage", module.Handlers[Host]{
		"view_storage": viewStorage,
		"export_space": exportSpace,
		"import_space": importSpace,
	})
	m.Lenient = map[string][]string{"view_storage": {}, "export_space": {}, "import_space": {"bundle"}}
	return m
}

// viewStorage shows how safely a space is stored on this node, and what was lost.
func viewStorage(h Host, r module.Request) error {
	j, log := h.Journal(), r.Log
	usage := j.Usage(log)
	view := map[string]any{
		"operations": log.Count(),
		"unsaved":    j.Unsaved(log),                      // operations that are not on disk yet
		"undurable":  h.Undurable(log.ID),                 // own operations that lack receipts
		"missing":    log.Lacking(),                       // operations that the node knows of but does not have
		"damaged":    j.Damaged(),                         // records of any space that were corrupt at boot
		"stable":     log.Stable(h.Rights().Writers(log)), // operations that every writer is proven to have seen
		"bytes":      usage.Journal,
		"cached":     usage.Caches,
		"full":       usage.Full,
	}
	if behind := h.Backlog(log); behind > 0 {
		view["behind"] = behind
	}
	if !log.Charter().Voters.IsZero() {
		erasures := h.Rights().Erasures(log)
		view["erased"] = erasures.Count()           // payloads
		view["withheld"] = len(erasures.Withheld()) // operations that lack one without the proof of its erasure
	}
	if h.Schema() >= content.Schema {
		view["content"] = h.Content().Usage(log)
	}
	if store := h.Content(); store.Limits.File > 0 {
		view["max_attachment"], view["max_room_file"] = store.MaxFile(log, content.MaxSize), store.MaxFile(log, content.MaxRoomFile)
	}
	if b, known := j.Budget(); known { // these cover all spaces
		view["quota"], view["budget"], view["used"], view["reclaiming"] = b.Quota, b.Limit, b.Used, b.Reclaiming
	}
	h.Show(r.ID, view)
	return nil
}

// exportSpace shows all admitted operations of a space as one bundle.
func exportSpace(h Host, r module.Request) error {
	h.Show(r.ID, map[string]any{"bundle": r.Log.Bundle(), "operations": r.Log.Count()})
	return nil
}

// importSpace admits the operations of an exported bundle and shows how many were new. Peers learn of them through
// anti-entropy. From a damaged bundle it takes what is intact, and reports the damage.
func importSpace(h Host, r module.Request) error {
	var f struct {
		Bundle []byte `cbor:"bundle"`
	}
	if err := r.Decode(&f); err != nil {
		return err
	}
	ops, damage := journal.Unbundle(f.Bundle)
	if len(ops) == 0 {
		return fmt.Errorf("import_space: the bundle has no operation: %w", damage)
	}
	if first, err := h.Store().Open(ops[0]); err != nil {
		return fmt.Errorf("import_space: the bundle's first operation is damaged: %v", err) // not the node's own refusal
	} else if first.ID != r.Log.Genesis {
		return errors.New("import_space: the bundle belongs to another space")
	}
	admitted := h.Import(r.Log, ops)
	for i, b := range ops {
		if _, err := h.Store().Open(b); err != nil {
			damage = fmt.Errorf("operation %d of %d is damaged: %w", i+1, len(ops), err)
			break
		}
	}
	view := map[string]any{"operations": len(ops), "new": admitted}
	if damage != nil {
		view["damage"] = damage.Error()
	}
	h.Show(r.ID, view)
	return nil
}
