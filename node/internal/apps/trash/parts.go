package trash

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/kinds"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

const roomType = "Room"

// withParts returns some vertices, with their parts and the parts of those. It follows the links of WithWholes.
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
		if v.Type == roomType {
			parts = b.appendConversation(parts, whole)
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

// appendConversation appends the messages and threads of a closed room.
func (b bin) appendConversation(parts []op.Element, room op.Element) []op.Element {
	for _, channel := range b.AllOut(room, "talks_in") {
		for _, e := range b.appendParts(nil, channel.Vertex, kinds.PartLink{Relation: "in_channel"}) {
			if holder, found := b.RoomHolding(e); found && holder == room {
				parts = append(parts, e)
			}
		}
	}
	return parts
}

// deletedWholeOf returns the outermost deleted vertex of which another is a part.
func (b bin) deletedWholeOf(e op.Element) (_ graph.View, found bool) {
	for _, whole := range slices.Backward(b.WithWholes(e)[1:]) {
		if v, _ := b.graph.Get(whole); v.Deleted {
			return v, true
		}
	}
	return graph.View{}, false
}

// isShared reports whether others may have written in a type of vertex. It stays in the trash even if its creator has erased
// its own text.
func isShared(vertexType string) bool { return kinds.TypeOf(vertexType).Deletion == kinds.SharedTrash }
