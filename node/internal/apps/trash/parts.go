package trash

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/kinds"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// withParts returns some vertices, with their parts and the parts of those. Only a link that the part's own creation made
// counts, so nobody can have another user's text go with something else.
func (b bin) withParts(wholes []op.Element) map[op.Element]bool {
	all, queue := map[op.Element]bool{}, slices.Clone(wholes)
	for len(queue) > 0 {
		whole := queue[len(queue)-1]
		queue = queue[:len(queue)-1]
		if all[whole] {
			continue
		}
		all[whole] = true
		v, _ := b.graph.Get(whole)
		var parts []op.Element
		for _, link := range kinds.PartsOf(v.Type) {
			parts = b.appendParts(parts, whole, link)
		}
		queue = b.appendLaterSections(append(queue, parts...), parts)
	}
	return all
}

// appendLaterSections appends the Sections that the restored headings among some parts have got. Those hang on the heading's first
// Section, and so outlast its deletion, but not that of its container.
func (b bin) appendLaterSections(all, parts []op.Element) []op.Element {
	for _, part := range parts {
		if v, _ := b.graph.Get(part); v.Type == document.SectionType {
			all = b.appendParts(all, part, kinds.PartLink{Relation: document.BlockOf})
		}
	}
	return all
}

func (b bin) appendParts(parts []op.Element, whole op.Element, link kinds.PartLink) []op.Element {
	relations := b.graph.Outgoing
	if !link.FromWhole {
		relations = b.graph.Incoming
	}
	for _, id := range relations(whole, link.Relation) {
		relation, _ := b.graph.Get(id)
		part := relation.To
		if !link.FromWhole {
			part = relation.From
		}
		v, _ := b.graph.Get(part)
		isOfApp := b.TypeOf(part) != "" || b.WasA(part, v.Type)
		if part.Op() == id.Op() && isOfApp && (link.Types == nil || slices.Contains(link.Types, v.Type)) {
			parts = append(parts, part)
		}
	}
	return parts
}

// isShared reports whether others may have written in a type of vertex. It stays in the trash even if its creator has erased
// its own text.
func isShared(vertexType string) bool { return kinds.TypeOf(vertexType).Deletion == kinds.SharedTrash }
