package trash

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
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

// withWholes returns a vertex and those of which it is a part, from the inside out. It follows the links of withParts.
func (b bin) withWholes(e op.Element) []op.Element {
	all := []op.Element{e}
	for next := 0; next < len(all); next++ {
		part, visible := b.graph.Get(all[next])
		for i := 0; visible && i < len(part.Created.Mutations); i++ {
			whole, found := b.wholeBy(&part.Created.Mutations[i], &part)
			if found && !slices.Contains(all, whole) {
				all = append(all, whole)
			}
		}
	}
	return all
}

// wholeBy returns the vertex of which a mutation of its creation makes another a part.
func (b bin) wholeBy(m *op.Mutation, part *graph.View) (_ op.Element, found bool) {
	isLink := m.Code == op.CreateRelation && (m.From == part.ID || m.To == part.ID)
	if !isLink || !b.graph.Live(m.Element) {
		return op.Element{}, false
	}
	relation, _ := b.graph.Get(m.Element)
	near, far, fromWhole := relation.From, relation.To, relation.To == part.ID
	if fromWhole {
		near, far = far, near
	}
	whole, _ := b.graph.Get(far)
	return far, near == part.ID && slices.ContainsFunc(kinds.PartsOf(whole.Type), func(link kinds.PartLink) bool {
		return link.Relation == m.Type && link.FromWhole == fromWhole && (link.Types == nil || slices.Contains(link.Types, part.Type))
	})
}

// deletedWholeOf returns the outermost deleted vertex of which another is a part.
func (b bin) deletedWholeOf(e op.Element) (_ graph.View, found bool) {
	for _, whole := range slices.Backward(b.withWholes(e)[1:]) {
		if v, _ := b.graph.Get(whole); v.Deleted {
			return v, true
		}
	}
	return graph.View{}, false
}

// isShared reports whether others may have written in a type of vertex. It stays in the trash even if its creator has erased
// its own text.
func isShared(vertexType string) bool { return kinds.TypeOf(vertexType).Deletion == kinds.SharedTrash }
