package document

import "github.com/lifegraph-os/lgos-sim/node/op"

// SectionOf returns the live Section that stands for a heading, and whether there is one. That is the heading itself if it was
// created as one. In schema 5, a leaf that has become a heading, or has come back, has a Section whose block_of leads to it.
func SectionOf(source Source, schema uint64, heading op.Element) (op.Element, bool) {
	isSection := func(e op.Element) bool {
		view, visible := source(e).Get(e)
		return visible && !view.Deleted && !view.Relation && view.Type == SectionType && isOfFormat(view.Created)
	}
	if isSection(heading) {
		return heading, true
	}
	v := readVertex(source, heading)
	if schema < ChangesSchema || v == nil || !HoldsText(v.Type) {
		return heading, false
	}
	g := source(heading)
	for _, relation := range g.Incoming(heading, BlockOf) {
		edge, _ := g.Get(relation)
		if isOfFormat(edge.Created) && isSection(edge.From) {
			return edge.From, true
		}
	}
	return heading, false
}
