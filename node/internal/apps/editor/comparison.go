package editor

import (
	"reflect"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// compareVersions lists the leaves that differ between two lines: the removed ones, and then the others.
func compareVersions(s *kit.Space, a kit.Args) kit.Object {
	from, fromExists := lineOf(s, a, "from")
	to, toExists := lineOf(s, a, "to")
	var changes []kit.Object
	note := func(b *document.Block, change, before, after string) {
		changes = append(changes, kit.Object{"block": b.ID, "type": b.Type, "change": change, "before": before, "after": after})
	}
	if fromExists && toExists {
		before, after := from.snapshot(s, true), to.snapshot(s, true)
		for _, leaf := range before.Leaves {
			if !leaf.Placeholder && after.Find(leaf.ID) == nil {
				note(leaf, "removed", leaf.Text, "")
			}
		}
		moved := movedLeaves(before.Tree, after.Tree)
		for _, leaf := range after.Leaves {
			switch old := before.Find(leaf.ID); {
			case leaf.Placeholder:
			case old == nil:
				note(leaf, "added", "", leaf.Text)
			case old.Text != leaf.Text:
				note(leaf, "edited", old.Text, leaf.Text)
			case (document.HoldsText(leaf.Type) || leaf.Type == document.Image) && !reflect.DeepEqual(old.Node(), leaf.Node()):
				note(leaf, "formatted", old.Text, leaf.Text)
			case s.Schema() >= document.ChangesSchema && (moved[leaf] || !slices.Equal(containersOf(old), containersOf(leaf))):
				note(leaf, "moved", old.Text, leaf.Text)
			}
		}
	}
	return kit.Object{"document": from.document, "exists": fromExists && toExists, "changes": changes}
}

// containersOf returns the types of the containers around a block.
func containersOf(b *document.Block) (types []string) {
	for b = b.Parent; b != nil; b = b.Parent {
		types = append(types, b.Type)
	}
	return types
}

// movedLeaves returns those that follow another leaf than before, among the leaves of both trees.
func movedLeaves(before, after *document.Tree) map[*document.Block]bool {
	shared := func(t, other *document.Tree) []*document.Block {
		return slices.DeleteFunc(slices.Clone(t.Leaves), func(b *document.Block) bool { return b.Placeholder || other.Find(b.ID) == nil })
	}
	old, moved := shared(before, after), map[*document.Block]bool{}
	previous := map[op.Element]op.Element{}
	for i := 1; i < len(old); i++ {
		previous[old[i].ID] = old[i-1].ID
	}
	var last op.Element
	for _, leaf := range shared(after, before) {
		moved[leaf] = previous[leaf.ID] != last
		last = leaf.ID
	}
	return moved
}
