package apps

import (
	"bytes"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// ShownBlock is what the main line of its document shows for the vertex of a block.
type ShownBlock struct {
	State   string // live, deleted, or missing while it is only proposed
	Type    string // of a live one: Section for a heading, and otherwise Block
	Heading string // its text
}

// BlockReader reads the document of a Block or a Section, which may be deleted.
type BlockReader func(s *Scene, e ID) ShownBlock

// summarizesFromDocument reports whether the summary of an element is that of a ShownBlock.
func (s *Scene) summarizesFromDocument(e ID) bool {
	return s.blocks != nil && isBlockType(s.TypeEver(e))
}

func isBlockType(vertexType string) bool { return vertexType == "Block" || vertexType == "Section" }

// mayBeNamed reports whether a request may name an element where it needs one of some types, or of any if none is given. The latter
// includes a block that its document shows again after an undo, although its vertex stays deleted.
func (s *Scene) mayBeNamed(e ID, types []string) bool {
	if s.Is(e, types...) {
		return true
	}
	return len(types) == 0 && s.summarizesFromDocument(e) && s.blocks(s, e).State == "live"
}

// mayShowBlocks spares most views a walk. A block that both the right view and the reply show as gone goes uncounted.
func mayShowBlocks(view []byte) bool {
	return bytes.Contains(view, []byte("\x65Block")) || bytes.Contains(view, []byte("\x67Section"))
}

// checkBlockSummaries checks what a reply shows of the blocks of this space's documents, wherever it refers to them.
func (o *ProjectionOracle) checkBlockSummaries(where report.Violation, r *model.Request, s *Scene, got Values, missed func() *model.Operation) {
	const form = "%s, with the title %q"
	p := o.shared.blockLinks
	got.Walk(func(part Values) {
		if !part.Has("element") || !part.Has("state") || isFarLink(part) || !s.summarizesFromDocument(part.Element("element")) {
			return
		}
		e := part.Element("element")
		summary := s.Summary(e)
		want, shown := fmt.Sprintf(form, summary["state"], summary["title"]), fmt.Sprintf(form, part.Text("state"), part.Text("title"))
		p.Check()
		if want != shown {
			p.Fail(Blame(p, where, missed).Want("%s", want).Got("%s", shown),
				"host %d showed block %.6x in %s for request %d otherwise than its document does", r.Host, e, r.Kind, r.ID)
		}
	})
}
