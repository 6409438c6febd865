package editor

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// signature returns what the same change by another user has too.
func (e *blockEdit) signature(parts ...any) []byte {
	sum := sha256.Sum256(e.space.Encode(parts))
	return sum[:16]
}

// leafAt names a leaf by its number for a signature, or the document beyond either end. A leaf whose creation has a
// signature is named by that, so that two users who repeat each other's insertions go on making equal ones.
func (e *blockEdit) leafAt(i int) any {
	if i < 0 || i >= len(e.tree.Leaves) {
		return e.document
	}
	leaf := e.tree.Leaves[i]
	if signature := e.signatureOf(leaf.ID.Op()); signature != nil {
		return append(slices.Clip(signature), leaf.ID.Index())
	}
	return leaf.ID
}

// signatureOf returns that of the blocks that an operation created, or nil.
func (e *blockEdit) signatureOf(creation op.ID) []byte {
	for _, r := range e.history.Recorded {
		for _, c := range r.Changes {
			if r.ID == creation && c.Action == document.Create && len(c.Data) > 0 {
				return c.Data
			}
		}
	}
	return nil
}

// positionBeside returns where in the body blocks go that are inserted before or after one.
func (e *blockEdit) positionBeside(b *document.Block, before bool) int {
	leaves := e.leavesOf(b)
	first, last := leaves[0], leaves[len(leaves)-1]
	if before && first.ID != e.document {
		return first.Segments[0].From - 1
	}
	return last.Segments[len(last.Segments)-1].End
}

// beside returns a change that names the place before or after a block.
func beside(action document.Action, b *document.Block, before bool) document.Change {
	entries := b.Entries()
	if before {
		return document.Change{Action: action, To: entries[0].ID, Before: true}
	}
	last := entries[len(entries)-1]
	c := document.Change{Action: action, To: last.ID}
	if len(last.Segments) > 0 {
		c.Seen = []op.Element{last.Segments[len(last.Segments)-1].Next}
	}
	return c
}

// write adds insertions to the draft.
func (e *blockEdit) write(insertions ...document.Insertion) error {
	w := document.NewInsertion(e.document, e.body, insertions...)
	w.Fill(&e.draft.Draft)
	if !w.Done() {
		return errTooMany()
	}
	return nil
}

// createdIn returns the blocks that the draft creates in a container.
func (e *blockEdit) createdIn(container op.Element) (blocks []op.Element) {
	for _, m := range e.draft.Mutations {
		if m.Code == op.CreateRelation && m.Type == document.BlockOf && m.To == container {
			blocks = append(blocks, m.From)
		}
	}
	return blocks
}

// insertedBlocks returns the request's content, as children of a container.
func (e *blockEdit) insertedBlocks(parent *document.Block) ([]document.Node, error) {
	content, err := document.ParseBlock([]byte(e.args.Text("content")))
	if err != nil {
		return nil, fmt.Errorf("content: %w", err)
	}
	blocks := []document.Node{content}
	isItems := document.IsList(content.Type) && document.IsList(parent.Type) && e.space.Schema() >= document.ChangesSchema
	if content.Type == document.Doc || isItems {
		blocks = content.Content
	}
	return blocks, e.checkContent(parent, blocks)
}

// checkContent checks that a container can take some blocks in one operation.
func (e *blockEdit) checkContent(parent *document.Block, blocks []document.Node) error {
	for _, b := range blocks {
		if !document.MayContain(parent.Type, b.Type) {
			return fmt.Errorf("content: a %s cannot contain a %s", parent.Type, b.Type)
		}
		err := checkNesting(e.space, parent.Depth+1+b.Nesting())
		if err != nil {
			return err
		}
	}
	return checkWeight(blocks)
}

func (e *blockEdit) insert() error {
	b, parent, before := e.block, e.block.Parent, e.args.Bool("before")
	blocks, err := e.insertedBlocks(parent)
	switch {
	case err != nil:
		return err
	case before && b.ID == e.document:
		return errors.New("before cannot be set for the block that has the document's id; insert after it")
	case document.IsCell(b.Type) && e.space.Schema() >= document.ChangesSchema:
		return e.insertCell(blocks[0])
	}
	err = e.write(document.Insertion{Parent: parent.Stored, Position: e.positionBeside(b, before), Blocks: blocks})
	if err != nil {
		return err
	}
	created := e.createdIn(parent.Stored)
	creation := beside(document.Create, b, before)
	if !slices.ContainsFunc(blocks, document.Node.HasText) {
		leaves := b.Leaves()
		gap := slices.Index(e.tree.Leaves, leaves[len(leaves)-1]) + 1
		if before {
			gap = slices.Index(e.tree.Leaves, leaves[0])
		}
		continues := gap > 0 && e.tree.Leaves[gap-1].Within(parent) // with its depth, this names the parent
		creation.Data = e.signature("insert", e.leafAt(gap-1), e.leafAt(gap), parent.Depth, continues, blocks)
	}
	if b.Type == document.TableRow {
		e.alignRow(created[0])
	}
	for _, id := range created {
		parent.Children = append(parent.Children, &document.Block{
			ID: id, Stored: id, Parent: parent, StoredParent: parent.Stored, Misplaced: parent.ID != parent.Stored,
		})
	}
	e.repair()
	e.record(creation)
	return nil
}

func (e *blockEdit) delete() error {
	if e.block.ID == e.document && e.block.Text == "" {
		return errNoChange()
	}
	blocks, err := e.siblings()
	if err != nil {
		return err
	}
	return e.remove(blocks...)
}

// remove deletes blocks with all that they contain. It also deletes their characters, for the nodes of schema 4.
func (e *blockEdit) remove(blocks ...*document.Block) error {
	e.repair()
	deletion := document.Change{Action: document.Delete, To: e.document}
	var runs []document.Run
	visit := func(b *document.Block) {
		if !b.Placeholder && len(b.Children) > 0 && !document.IsWrapper(b.Type) {
			deletion.Blocks = append(deletion.Blocks, b.ID)
		}
	}
	var segments []*document.Segment
	for _, b := range blocks {
		visit(b)
		b.Walk(visit)
		for _, leaf := range e.leavesOf(b) {
			segments = append(segments, leaf.Segments...)
			runs = append(runs, leaf.Runs...)
			e.retire(leaf)
		}
	}
	for i, s := range segments {
		deletion.Blocks = append(deletion.Blocks, s.ID)
		if i+1 == len(segments) || segments[i+1].ID != s.Next {
			deletion.Seen = append(deletion.Seen, s.Next)
		}
	}
	e.record(deletion)
	slices.SortFunc(runs, func(a, b document.Run) int { return a.From - b.From })
	var patches []crdt.Patch
	deleted := 0
	for _, r := range runs {
		if r.From == r.Segment.From && r.Segment.Visible {
			r.From--
		}
		patches = append(patches, crdt.Patch{Pos: r.From - deleted, Del: r.To - r.From})
		deleted += r.To - r.From
	}
	return e.patch(patches...)
}

// split gives the text from a position on to a new block of the same type. A heading's empty rest is a paragraph.
func (e *blockEdit) split() error {
	b := e.block
	if !document.HoldsText(b.Type) {
		return fmt.Errorf("block must hold text, but is a %s", b.Type)
	}
	at, _, err := e.textRange()
	if err != nil {
		return err
	}
	text, nodeType, point := []rune(b.Text), b.Type, b.Point(at)
	atEnd := at == len(text)
	if nodeType == document.Heading && atEnd {
		nodeType = document.Paragraph
	}
	rest := document.CreateBlock(&e.draft.Draft, nodeType, b.Attrs, point.Segment.Origin, string(text[at:]))
	e.retitle(b, string(text[:at]))
	right := e.leafAt(slices.Index(e.tree.Leaves, b) + 1)
	if !atEnd {
		right = e.body.Cursor(uint32(b.Range(at, 1)[0].To))
	}
	e.repair()
	e.record(document.Change{
		Action: document.Create, To: point.Segment.ID, Before: atEnd, Data: e.signature("split", e.body.Cursor(uint32(point.From)), right),
	})
	position, patches := e.placeMarker(point)
	return e.patch(append(patches,
		crdt.Patch{Pos: position, Insert: document.Terminator + document.Marker(rest)},
		crdt.Patch{Pos: position, Del: utf8.RuneCountInString(document.Terminator)})...)
}

// placeMarker returns where the marker of a split goes, and the deletions that must precede it.
//
// A leaf may show part of a deleted segment: the text that a node of schema 4 typed there after the deletion. Every reader gives a
// new marker all the rest of its segment, also what the deletion conceals. So the marker goes behind the concealed text that
// directly follows the point. What lies beyond more shown text cannot be passed, and is deleted.
func (e *blockEdit) placeMarker(point document.Run) (position int, deletions []crdt.Patch) {
	position = point.From
	for _, r := range slices.Backward(e.layout.ConcealedAfter(e.body, e.block, point)) {
		if r.From == point.From {
			position = r.To
		} else {
			deletions = append(deletions, crdt.Patch{Pos: r.From, Del: r.To - r.From})
		}
	}
	return position, deletions
}

// merge appends the block's text to the leaf before it.
func (e *blockEdit) merge() error {
	b := e.block
	i := slices.Index(e.tree.Leaves, b)
	if i <= 0 || b.ID == e.document || !document.HoldsText(b.Type) || !document.HoldsText(e.tree.Leaves[i-1].Type) {
		return errors.New("block and the one before it must both hold text")
	}
	previous := e.tree.Leaves[i-1]
	if previous.Flow() != b.Flow() {
		return errors.New("block cannot be merged across the border of a table cell")
	}
	e.retire(b)
	e.retitle(previous, previous.Text+b.Text)
	first, target := b.Segments[0], previous.Segments[len(previous.Segments)-1]
	e.repair()
	e.record(document.Change{Action: document.Merge, Blocks: []op.Element{b.ID, first.ID}, To: target.ID, Seen: []op.Element{target.Next}})
	switch {
	case e.space.Schema() < document.ChangesSchema || first.Visible && first.Previous == target.ID:
		return e.patch(crdt.Patch{Pos: first.From - 1, Del: 1})
	case !e.records:
		return step.DenyRights.Errorf("merging a block that was moved needs a policy that permits the field %s", document.LongMarks)
	}
	return nil // the marker stays, since a node of schema 4 would join the text to another block
}

// retype changes a block's type and attributes.
func (e *blockEdit) retype() error {
	b := e.block
	node, err := e.newType()
	if err != nil {
		return err
	}
	e.repair()
	e.record(document.Change{Action: document.Retype, Blocks: []op.Element{b.ID}, To: e.document, Data: document.EncodeNode(node.Type, node.Attrs)})
	b.Type = node.Type
	b.Attrs = node.Attrs
	_, hasSection := sectionOf(e.space, b)
	if e.onMain() || !hasSection {
		provideSection(e.space, e.draft, b)
	}
	return nil
}

// newType returns the type and attributes that the request gives the block.
func (e *blockEdit) newType() (document.Node, error) {
	b := e.block
	chain, err := document.ParseChain([]byte(e.args.Text("content")))
	switch {
	case err != nil:
		return document.Node{}, fmt.Errorf("content: %w", err)
	case len(chain) > 1:
		return document.Node{}, errors.New("content must have only type and attrs")
	case !document.MayBecome(b.Type, chain[0].Type):
		return document.Node{}, fmt.Errorf("content: a %s cannot become a %.40q; use wrap or unwrap to change its containers", b.Type, chain[0].Type)
	}
	stored := document.EncodeNode(chain[0].Type, chain[0].Attrs)
	if slices.Equal(stored, document.EncodeNode(b.Type, b.Attrs)) {
		err = errNoChange()
	}
	if len(stored) > maxStoredNode {
		err = cmp.Or(err, fmt.Errorf("content: the attributes take more than %d bytes", maxStoredNode))
	}
	return chain[0], err
}

// maxStoredNode leaves room for the rest of a change in a value.
const maxStoredNode = op.MaxValue - 128
