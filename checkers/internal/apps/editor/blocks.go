package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// shownBlock is the apps.BlockReader. It reads the line that view_document must show, and never a Section's title.
func shownBlock(s *apps.Scene, e apps.ID) apps.ShownBlock {
	document := documentEditedBy(s.History.Ops[apps.CreatorOf(e[:])])
	if !s.Is(document, "Document") {
		return apps.ShownBlock{State: "deleted"}
	}
	x := rebuild(s, document, document)
	isShown := func(id apps.ID) bool { return slices.ContainsFunc(x.leaves, func(l leaf) bool { return l.within(id) }) }
	if !isShown(e) {
		e = standsFor(s, e)
	}
	i := slices.IndexFunc(x.leaves, func(l leaf) bool { return l.id == e })
	switch {
	case i >= 0 && x.leaves[i].kind == "heading":
		return apps.ShownBlock{State: "live", Type: "Section", Heading: x.leaves[i].text()}
	case isShown(e):
		return apps.ShownBlock{State: "live", Type: "Block"}
	case x.history.pending[x.history.creatorOf(e)]:
		return apps.ShownBlock{State: "missing"}
	}
	return apps.ShownBlock{State: "deleted"}
}

// documentEditedBy returns the document of the blocks that an operation creates, or the zero id.
func documentEditedBy(o *model.Operation) apps.ID {
	for _, m := range o.Changes() {
		if m.Code == model.EditText && m.Name == "body" || m.Code == model.AddValue && m.Name == "long_marks" {
			return m.Element
		}
	}
	return apps.ID{}
}

// standsFor returns the leaf that got a Section when it became a heading or came back, and for any other vertex that itself.
func standsFor(s *apps.Scene, e apps.ID) apps.ID {
	section, parent, ok := blockOf(s, e)
	if !ok || section.kind != "heading" {
		return e
	}
	if b, _, ok := blockOf(s, parent); ok && isTextBlock(b.kind) {
		return parent
	}
	return e
}
