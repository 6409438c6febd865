package editor

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The limits of the content in one request, within which it always fits in one operation.
const (
	maxContentBytes = 16 << 10
	maxWeight       = 220
	blockWeight     = 4
	markWeight      = 2 // of a marked range
	// maxDeletedSections is the most Sections that one operation deletes. Further headings only leave the text.
	maxDeletedSections = 200
)

// checkWeight checks that blocks fit in one operation.
func checkWeight(blocks []document.Node) error {
	weight := 0
	for _, block := range blocks {
		for _, e := range document.List(block) {
			weight += blockWeight + markWeight*len(e.Marks)
		}
	}
	if weight > maxWeight {
		return fmt.Errorf("content weighs %d, at %d for a block and %d for a marked range; insert at most %d at a time",
			weight, blockWeight, markWeight, maxWeight)
	}
	return nil
}

func createDocument(_ *kit.Space, a kit.Args, d *kit.Draft) error {
	content, err := document.Parse([]byte(cmp.Or(a.Text("content"), `{"type":"doc"}`)))
	if err != nil {
		return fmt.Errorf("content: %w", err)
	}
	if err := checkWeight(content.Content); err != nil {
		return err
	}
	document.NewWriter(a.Text("title"), content).Fill(&d.Draft)
	return nil
}

func applyBlockOp(s *kit.Space, a kit.Args, d *kit.Draft) error {
	if !a.Has("branch") {
		return edit(s, a, d, mainLine(a.Element("document")), (*blockEdit).apply)
	}
	doc, err := openProposal(s, a, "branch")
	if err != nil {
		return err
	}
	if doc != a.Element("document") {
		return errors.New("branch belongs to another document")
	}
	err = edit(s, a, d, line{doc, a.Element("branch")}, (*blockEdit).apply)
	d.Relate(a.Element("branch"), changeTo, doc)
	return err
}

func suggestBlockOp(s *kit.Space, a kit.Args, d *kit.Draft) error {
	doc, suggestion := a.Element("document"), attach(a, d, suggestionType, proposalFor)
	d.Relate(suggestion, changeTo, doc)
	return edit(s, a, d, line{doc, suggestion}, (*blockEdit).apply)
}

// blockEdit is a request about one block of a line.
type blockEdit struct {
	line
	space *kit.Space
	args  kit.Args
	draft *kit.Draft
	tree  *document.Tree
	body  *crdt.Text
	block *document.Block
}

// edit finds the request's block in a line, and lets a function draft the operation.
func edit(s *kit.Space, a kit.Args, d *kit.Draft, l line, draft func(*blockEdit) error) (err error) {
	l.open(s, func(tree *document.Tree, body *crdt.Text) {
		err = step.DenyNotFound.Errorf("block is not in the document")
		if block := tree.Find(op.Element(a.Bytes("block"))); block != nil {
			err = draft(&blockEdit{l, s, a, d, tree, body, block})
		}
	})
	return err
}

func (e *blockEdit) apply() error {
	if err := e.checkExpected(); err != nil {
		return err
	}
	switch e.args.Text("op") {
	case "insert":
		return e.insert()
	case "delete":
		return e.delete()
	case "split":
		return e.split()
	case "merge":
		return e.merge()
	case "annotate":
		return e.annotate()
	}
	return e.typeText()
}

func (e *blockEdit) onMain() bool { return e.id == e.document }

// hasMarker is false for the paragraph that stands for the text before the first marker.
func (e *blockEdit) hasMarker() bool { return e.block.ID != e.document }

// leaves returns those of the block, in the order of the body.
func (e *blockEdit) leaves() []*document.Block {
	return slices.DeleteFunc(slices.Clone(e.tree.Leaves), func(b *document.Block) bool {
		for b != nil && b != e.block {
			b = b.Parent
		}
		return b == nil
	})
}

func (e *blockEdit) patch(patches ...crdt.Patch) error {
	edits, err := e.body.Edit(nil, patches)
	if err == nil && len(edits) == 0 {
		return step.DenyNoChange.Errorf("this changes nothing")
	}
	e.draft.Add(op.Mutation{Code: op.Text, Element: e.document, Prop: document.Body, Edits: edits})
	return err
}

// textRange returns the position in the body and the length of the request's range of the block's text.
func (e *blockEdit) textRange() (from, length int, err error) {
	at, n, size := e.args.Int("at"), e.args.Int("length"), e.block.End-e.block.Start
	if !document.HoldsText(e.block.Type) && size == 0 {
		return 0, 0, fmt.Errorf("block must hold text, but is a %s", e.block.Type)
	}
	if at+n > int64(size) {
		return 0, 0, fmt.Errorf("at and length must be within the block's %d characters", size)
	}
	return e.block.Start + int(at), int(n), nil
}

func (e *blockEdit) nonEmptyRange() (from, length int, err error) {
	if e.args.Int("length") == 0 {
		return 0, 0, errors.New("length must be at least 1")
	}
	return e.textRange()
}

// retitle keeps the title of a Section, which links to it show, equal to its heading in the main line.
func (e *blockEdit) retitle(b *document.Block, text string) {
	if e.onMain() && e.space.TypeOf(b.ID) == document.SectionType {
		e.draft.Set(b.ID, document.Title, document.AsTitle(text))
	}
}

// retire deletes the Section of a heading that leaves the main line, so that links to it say so.
func (e *blockEdit) retire(b *document.Block) {
	if e.onMain() && e.space.TypeOf(b.ID) == document.SectionType && len(e.draft.Mutations) < maxDeletedSections {
		e.draft.Delete(b.ID)
	}
}

func (e *blockEdit) insert() error {
	content, err := document.ParseBlock([]byte(e.args.Text("content")))
	if err != nil {
		return fmt.Errorf("content: %w", err)
	}
	blocks, parent := []document.Node{content}, e.block.Parent
	if content.Type == document.Doc {
		blocks = content.Content
	}
	for _, b := range blocks {
		if !document.MayContain(parent.Type, b.Type) {
			return fmt.Errorf("content: a %s cannot contain a %s", parent.Type, b.Type)
		}
		if e.block.Depth+b.Nesting() > document.MaxNesting {
			return fmt.Errorf("content would be nested in more than %d containers", document.MaxNesting)
		}
	}
	if err := checkWeight(blocks); err != nil {
		return err
	}
	leaves := e.leaves()
	position := leaves[len(leaves)-1].End
	if e.args.Bool("before") {
		if !e.hasMarker() {
			return errors.New("before cannot be set for the block that has the document's id; insert after it")
		}
		position = leaves[0].Start - 1
	}
	document.NewInsertion(e.document, parent.ID, e.body, position, blocks).Fill(&e.draft.Draft)
	return nil
}

func (e *blockEdit) delete() error {
	var patches []crdt.Patch
	deleted := 0
	for _, leaf := range e.leaves() {
		from := max(leaf.Start-1, 0)
		patches = append(patches, crdt.Patch{Pos: from - deleted, Del: leaf.End - from})
		deleted += leaf.End - from
		e.retire(leaf)
	}
	return e.patch(patches...)
}

// split gives the text from a position on to a new block of the same type. A heading's empty rest is a paragraph.
func (e *blockEdit) split() error {
	b := e.block
	if !document.HoldsText(b.Type) {
		return fmt.Errorf("block must hold text, but is a %s", b.Type)
	}
	from, _, err := e.textRange()
	if err != nil {
		return err
	}
	text, nodeType := []rune(b.Text), b.Type
	if nodeType == document.Heading && from == b.End {
		nodeType = document.Paragraph
	}
	rest := document.CreateBlock(&e.draft.Draft, nodeType, b.Attrs, b.Parent.ID, string(text[from-b.Start:]))
	e.retitle(b, string(text[:from-b.Start]))
	return e.patch(crdt.Patch{Pos: from, Insert: document.Terminator + document.Marker(rest)},
		crdt.Patch{Pos: from, Del: utf8.RuneCountInString(document.Terminator)})
}

// merge appends the block's text to the leaf before it.
func (e *blockEdit) merge() error {
	i := slices.Index(e.tree.Leaves, e.block)
	if i <= 0 || !document.HoldsText(e.block.Type) || !document.HoldsText(e.tree.Leaves[i-1].Type) {
		return errors.New("block and the one before it must both hold text")
	}
	previous := e.tree.Leaves[i-1]
	if cellOf(previous) != cellOf(e.block) {
		return errors.New("block cannot be merged across the border of a table cell")
	}
	e.retire(e.block)
	e.retitle(previous, previous.Text+e.block.Text)
	return e.patch(crdt.Patch{Pos: e.block.Start - 1, Del: 1})
}

// cellOf returns the innermost table cell around a block, or nil.
func cellOf(b *document.Block) *document.Block {
	for b != nil && b.Type != document.TableCell && b.Type != document.TableHeader {
		b = b.Parent
	}
	return b
}

func (e *blockEdit) typeText() error {
	from, length, err := e.textRange()
	if err != nil {
		return err
	}
	typed, text, at := document.Plain(e.args.Text("text")), []rune(e.block.Text), from-e.block.Start
	e.retitle(e.block, string(text[:at])+typed+string(text[at+length:]))
	return e.patch(crdt.Patch{Pos: from, Del: length, Insert: typed})
}

func (e *blockEdit) annotate() error {
	from, length, err := e.nonEmptyRange()
	if err != nil {
		return err
	}
	name, remove := e.args.Text("mark"), e.args.Bool("remove")
	if name == "" || e.block.Type == document.CodeBlock {
		return errors.New("mark is required, and block must not be a code block")
	}
	mark, value, bounds := document.Mark{Type: name}, e.space.Encode(nil), e.body.Unmark
	if name == document.Link && !remove {
		if mark.Attrs, err = e.link(); err != nil {
			return err
		}
	}
	if !remove {
		value, bounds = document.MarkValue(&e.draft.Draft, e.document, mark), e.body.Mark
	}
	span, err := bounds(from, length, name != document.Link)
	if name != document.Link || remove {
		// The next visible character may be the next block's marker, and blocks are inserted before that.
		span.Right, _, _ = e.body.Gap(from + length)
		span.Right.Offset *= 2
	}
	e.draft.Add(op.Mutation{Code: op.TextMark, Element: e.document, Prop: document.Body, Key: name, Value: value, Edits: []op.TextEdit{span}})
	return err
}

// link returns the attributes of a new link. One to an element also gets a Reference from the block.
func (e *blockEdit) link() (document.Attrs, error) {
	if e.args.Has("href") == e.args.Has("target") {
		return nil, errors.New("a link needs either href or target")
	}
	if e.args.Has("href") {
		return document.Attrs{"href": e.args.Text("href")}, nil
	}
	if !e.onMain() {
		return nil, errors.New("target cannot be set in a branch, since its Reference would show before the merge")
	}
	e.draft.Link(e.block.ID, e.args.Element("target"), "embedded")
	return document.Attrs{"href": "lgos:" + e.args.Element("target").String()}, nil
}
