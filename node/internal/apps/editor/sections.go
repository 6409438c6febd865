package editor

import (
	"errors"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// maxSectionMutations is the size up to which a draft takes changes of Sections. Further headings only change in the text.
const maxSectionMutations = 200

// sectionOf returns the Section of a leaf, and whether it has a live one.
func sectionOf(s *kit.Space, b *document.Block) (op.Element, bool) {
	return document.SectionOf(s.Graph, s.Schema(), b.ID)
}

// ShownBlock implements kit.Editor.
func ShownBlock(s *kit.Space, e op.Element) kit.ShownBlock {
	doc, _ := document.EditedBy(s.Creation(e))
	shown := kit.ShownBlock{Document: doc, State: "deleted"}
	if s.TypeOf(doc) != document.DocumentType {
		return shown
	}
	main := mainLine(doc).snapshot(s, false)
	b := main.Find(e)
	if b == nil {
		e = document.BlockFor(s.Graph, e)
		b = main.Find(e)
	}
	switch {
	case b != nil && b.Type == document.Heading:
		shown.State, shown.IsHeading, shown.Title = "live", true, b.Text
	case b != nil:
		shown.State = "live"
	case slices.Contains(main.layout.Hidden, e.Op()):
		shown.State = "missing"
	}
	return shown
}

// provideSection gives a heading a Section with its title, if it lacks one.
func provideSection(s *kit.Space, d *kit.Draft, b *document.Block) {
	if b.Type != document.Heading || len(d.Mutations) >= maxSectionMutations || s.TypeOf(b.ID) == document.DocumentType {
		return
	}
	section, live := sectionOf(s, b)
	if !live {
		document.CreateBlock(&d.Draft, b.Type, b.Attrs, b.ID, b.Text)
	} else if s.Text(section, document.Title) != document.AsTitle(b.Text) {
		d.Set(section, document.Title, document.AsTitle(b.Text))
	}
}

// retitle keeps the title of a Section, which the links of older nodes show, equal to its heading in the main line.
func (e *blockEdit) retitle(b *document.Block, text string) {
	section, live := sectionOf(e.space, b)
	if e.onMain() && live {
		e.draft.Set(section, document.Title, document.AsTitle(text))
	}
}

// retire deletes the Section of a heading that leaves the main line, which ends its locks, and older nodes' links to it.
func (e *blockEdit) retire(b *document.Block) {
	section, live := sectionOf(e.space, b)
	if e.onMain() && live && len(e.draft.Mutations) < maxSectionMutations {
		e.draft.Delete(section)
	}
}

// lockSection takes a soft lock: it informs other users, and prevents no edit. Of concurrent locks the oldest holds.
func lockSection(s *kit.Space, a kit.Args, d *kit.Draft) error {
	section, live := document.SectionOf(s.Graph, s.Schema(), op.Element(a.Bytes("section")))
	if !live {
		return step.DenyNotFound.Errorf("section is no heading, or was deleted")
	}
	if len(s.Sources(section, lockOn, lockType)) > 0 {
		return errors.New("section is locked; its holder or an admin can unlock it")
	}
	d.Relate(d.Create(lockType), lockOn, section)
	return nil
}
