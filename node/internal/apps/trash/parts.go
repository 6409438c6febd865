package trash

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// partLink is a relation by which a vertex of some types is a part of another, and goes with it.
type partLink struct {
	relation string
	types    []string // of the part; nil permits any of an application
	fromPart bool
}

func linkFrom(relation string, types ...string) partLink { return partLink{relation, types, true} }

// linksOfParts returns the links of the parts of a type of vertex.
func linksOfParts(vertexType string) []partLink {
	var links []partLink
	switch vertexType {
	case "Channel":
		links = []partLink{linkFrom("in_channel", "Thread", "Message"), linkFrom("project_of")}
	case "Message":
		links = []partLink{linkFrom("attached_to")}
	case "Room":
		links = []partLink{linkFrom("in_room")}
	case document.DocumentType:
		for _, relation := range []string{document.BlockOf, document.ImageOf, "comment_on", "proposal_for", "version_of"} {
			links = append(links, linkFrom(relation))
		}
	case document.BlockType:
		links = []partLink{linkFrom(document.BlockOf)}
	case "Branch":
		links = []partLink{linkFrom("review_of")}
	case "Course", "Module", "Lesson":
		links = []partLink{linkFrom(kit.PartOf)}
	case "Assignment":
		links = []partLink{linkFrom(kit.PartOf), {"completed_by", []string{"ProgressRecord"}, false}}
	case "ProgressRecord":
		links = []partLink{linkFrom("grades")}
	}
	return append(links, linkFrom(kit.About, kit.Hint))
}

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
		for _, link := range linksOfParts(v.Type) {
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
			all = b.appendParts(all, part, linkFrom(document.BlockOf))
		}
	}
	return all
}

func (b bin) appendParts(parts []op.Element, whole op.Element, link partLink) []op.Element {
	relations := b.graph.Outgoing
	if link.fromPart {
		relations = b.graph.Incoming
	}
	for _, id := range relations(whole, link.relation) {
		relation, _ := b.graph.Get(id)
		part := relation.To
		if link.fromPart {
			part = relation.From
		}
		v, _ := b.graph.Get(part)
		isOfApp := b.TypeOf(part) != "" || b.WasA(part, v.Type)
		if part.Op() == id.Op() && isOfApp && (link.types == nil || slices.Contains(link.types, v.Type)) {
			parts = append(parts, part)
		}
	}
	return parts
}

// isShared reports whether others may have written in a type of vertex. It stays in the trash even if its creator has erased
// its own text.
func isShared(vertexType string) bool {
	return slices.Contains([]string{"Channel", document.DocumentType, "Room", "Course", "Module", "Lesson", "Assignment"}, vertexType)
}
