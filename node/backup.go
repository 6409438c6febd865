package node

import (
	"errors"
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// viewStorage tells a person how safe her space is here, and what of it was lost: how many operations the node has, how many of
// those are not on its disk yet, and how many are her own and not durable; how many it knows of and does not have; and how many
// records, of all spaces, it found damaged when the tab opened. Stable are those that all who may write are proven to have seen.
// Bytes, cached and full are its journal.Usage.
func (n *Node) viewStorage(in *step.Request, log *journal.Log) {
	used := n.journal.Usage(log)
	n.show(in.ID, map[string]any{
		"operations": log.Count(), "unsaved": n.journal.Unsaved(log), "undurable": n.replica.Undurable(log.ID), "missing": log.Lacking(), "damaged": n.journal.Damaged(),
		"stable": log.Stable(n.rights.Writers(log)), "bytes": used.Journal, "cached": used.Caches, "full": used.Full,
	})
}

// exportSpace shows a person all operations of a space that her node has admitted, as one file.
func (n *Node) exportSpace(in *step.Request, log *journal.Log) {
	n.show(in.ID, map[string]any{"bundle": log.Bundle(), "operations": log.Count()})
}

// importSpace takes in the operations of a file that somebody exported, and says how many were new. Others learn of them when
// heads are compared. Of a damaged file it takes what is whole, and says what is wrong with the rest.
func (n *Node) importSpace(in *step.Request, log *journal.Log) error {
	var f struct {
		Bundle []byte `cbor:"bundle"`
	}
	if err := cbor.Unmarshal(in.Body, &f); err != nil {
		return fmt.Errorf("import_space: %w", err)
	}
	ops, damage := journal.Unbundle(f.Bundle)
	if len(ops) == 0 {
		return fmt.Errorf("import_space: the bundle has no operation: %w", damage)
	}
	if first, err := n.cfg.Store.Open(ops[0]); err != nil {
		return fmt.Errorf("import_space: the bundle's first operation is damaged: %w", err)
	} else if first.ID != log.Genesis {
		return errors.New("import_space: the bundle is of another space")
	}
	fresh := n.receive(log, nil, ops)
	n.promise(nil, log, new(wire.Push), fresh) // neighbours may wait for receipts of what the file set free
	n.missing(log)
	for i, b := range ops {
		if _, err := n.cfg.Store.Open(b); err != nil {
			damage = fmt.Errorf("operation %d of %d is damaged: %w", i+1, len(ops), err)
			break
		}
	}
	view := map[string]any{"operations": len(ops), "new": len(fresh)}
	if damage != nil {
		view["damage"] = damage.Error()
	}
	n.show(in.ID, view)
	return nil
}
