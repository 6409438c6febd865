package kit

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The vertex of a document's block does not say what became of the block. An accepted suggestion, a merged branch, an undo, a
// concurrent edit or a checkpoint can remove, restore or reword it, and no operation then touches the vertex. So a Description of a
// block is read from its document. A Section's own title and deletion are written only for older nodes.

// ShownBlock is what the main line of its document shows for the vertex of a block.
type ShownBlock struct {
	Document  op.Element // zero if the vertex was created outside any
	State     string     // live, deleted, or missing while the block is only proposed
	IsHeading bool
	Title     string // the whole text of a heading
}

// Editor is a host that reads documents. Package editor does that, and imports this one.
type Editor interface {
	// ShownBlock takes a visible Block or Section, which may be deleted.
	ShownBlock(s *Space, e op.Element) ShownBlock
}

// The types of the vertices of blocks, as in package document.
const (
	blockType   = "Block"
	sectionType = "Section"
)

// describesFromDocument reports whether the Description of a vertex is that of a ShownBlock.
func (s *Space) describesFromDocument(t status) bool {
	_, hasEditor := s.host.(Editor)
	return (t.kind == blockType || t.kind == sectionType) && hasEditor && feature.LinksToBlocks.InSchema(s.Schema())
}

func (s *Space) describeBlock(e op.Element) Description {
	shown := s.host.(Editor).ShownBlock(s.forDocuments(), e)
	s.reads.addDocument(shown.Document)
	d := Description{Element: e, State: shown.State}
	switch {
	case shown.IsHeading:
		d.Type, d.App, d.Title = sectionType, AppOf(sectionType), shortTitle(shown.Title)
	case shown.State == "live":
		d.Type, d.App = blockType, AppOf(blockType)
	}
	return d
}

// typeOfRestoredBlock returns the type of a deleted vertex whose block its document shows again, as after an undo, or else "".
func (s *Space) typeOfRestoredBlock(e op.Element) string {
	if d := s.Describe(e); d.State == "live" {
		return d.Type
	}
	return ""
}

// forDocuments returns the space through which all applications read documents for their links, so that the node keeps each
// document once for them. Readers with memos and readers without do not share a State: whoever follows the log first learns what
// has changed, and a reader without memos would leave those of the others stale.
func (s *Space) forDocuments() *Space {
	const app = "linked documents"
	x, shared := *s, s.instance.shared
	x.reads = nil
	kept := &shared.plainDocuments
	if s.cache != nil {
		kept, x.scope = &shared.memoDocuments, s.cache.scopeOf(app)
	}
	if *kept == nil {
		*kept = newInstance(s.host, app)
	}
	x.instance = *kept
	return &x
}
