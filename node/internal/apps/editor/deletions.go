package editor

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// deletion is an operation that deleted blocks.
type deletion struct {
	id     op.ID
	blocks []op.Element
}

// deletionsOf returns those that hold in a line, oldest first.
func deletionsOf(h *document.History) (all []deletion) {
	for _, r := range h.Recorded {
		x := deletion{id: r.ID}
		for _, c := range r.Changes {
			if c.Action == document.Delete {
				x.blocks = append(x.blocks, c.Blocks...)
			}
		}
		if len(x.blocks) > 0 && !h.IsUndone(r.ID) {
			all = append(all, x)
		}
	}
	return all
}

// restoreBlocks takes back any user's deletion, and the other deletions of the same blocks.
func restoreBlocks(s *kit.Space, a kit.Args, d *kit.Draft) error {
	h := document.ReadHistory(s.Graph, mainLine(a.Element("document")).describe(s))
	all := deletionsOf(h)
	i := slices.IndexFunc(all, func(x deletion) bool { return x.id == op.ID(a.Bytes("edit")) })
	if i < 0 {
		return step.DenyNotFound.Errorf("edit is none of the deletions that view_deleted_blocks shows")
	}
	var edits []op.ID
	for _, other := range all {
		if slices.ContainsFunc(other.blocks, func(b op.Element) bool { return slices.Contains(all[i].blocks, b) }) {
			edits = append(edits, other.id)
		}
	}
	toggle(s, d, h.Line, document.Undo, edits)
	return nil
}

type deletionCard struct {
	Edit   op.ID         `cbor:"edit"`
	Author op.Key        `cbor:"author"`
	Blocks []deletedLeaf `cbor:"blocks"`
}

type deletedLeaf struct {
	Block op.Element `cbor:"block"`
	Type  string     `cbor:"type"`
	Text  string     `cbor:"text"`
}

// viewDeletedBlocks shows the leaves of each deletion as they would be if all deletions were taken back.
func viewDeletedBlocks(s *kit.Space, a kit.Args) kit.Object {
	doc := a.Element("document")
	if s.TypeOf(doc) != document.DocumentType {
		return kit.Object{"document": doc, "exists": false}
	}
	l := mainLine(doc).describe(s)
	all := deletionsOf(document.ReadHistory(s.Graph, l))
	l.Next = document.Change{Action: document.Undo, Blocks: kit.Each(all, func(x deletion) op.Element { return firstElement(x.id) })}
	holders := map[op.Element]*document.Block{} // by segment
	document.NewLayout(s.Graph, l).WithTree(s.Graph, func(t *document.Tree, _ *crdt.Text) {
		for _, leaf := range t.Leaves {
			for _, segment := range leaf.Segments {
				holders[segment.ID] = leaf
			}
		}
	})
	_, log := s.Log()
	var cards []deletionCard
	for _, x := range all[max(0, len(all)-int(cmp.Or(a.Int("limit"), defaultLimit))):] {
		entry, _ := log.Get(x.id)
		card := deletionCard{Edit: x.id, Author: *log.User(entry)}
		listed := map[*document.Block]bool{nil: true}
		for _, id := range x.blocks {
			leaf := holders[id]
			if !listed[leaf] {
				listed[leaf] = true
				card.Blocks = append(card.Blocks, deletedLeaf{leaf.ID, leaf.Type, leaf.Text})
			}
		}
		cards = append(cards, card)
	}
	return kit.Object{"document": doc, "exists": true, "deletions": cards}
}
