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

// EditedBy returns the document whose text or structure an operation changes. That is also the document of the blocks that it
// creates, and of the Sections to which it gives titles.
func EditedBy(o *op.Operation) (document op.Element, found bool) {
	for i := range o.Mutations {
		m := &o.Mutations[i]
		if m.Code == op.Text && m.Prop == Body || m.Code == op.SetAdd && m.Prop == LongMarks {
			return m.Element, true
		}
	}
	return document, false
}

// BlockFor is the reverse of SectionOf. It returns the leaf for which a later Section stands, and any other vertex itself.
func BlockFor(source Source, e op.Element) op.Element {
	v := readVertex(source, e)
	if v == nil || v.Type != Heading {
		return e
	}
	if leaf := readVertex(source, v.parent); leaf != nil && HoldsText(leaf.Type) {
		return leaf.id
	}
	return e
}
