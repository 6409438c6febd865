package editor

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// textRange returns the request's range of the block's text.
func (e *blockEdit) textRange() (at, length int, err error) {
	from, n, size := e.args.Int("at"), e.args.Int("length"), e.block.Length()
	if !document.HoldsText(e.block.Type) && size == 0 {
		return 0, 0, fmt.Errorf("block must hold text, but is a %s", e.block.Type)
	}
	if from+n > int64(size) {
		return 0, 0, fmt.Errorf("at and length must be within the block's %d characters", size)
	}
	return int(from), int(n), nil
}

// nonEmptyRange returns where the request's range is in the body.
func (e *blockEdit) nonEmptyRange() ([]document.Run, error) {
	if e.args.Int("length") == 0 {
		return nil, errors.New("length must be at least 1")
	}
	at, length, err := e.textRange()
	return e.block.Range(at, length), err
}

func (e *blockEdit) typeText() error {
	at, length, err := e.textRange()
	if err != nil {
		return err
	}
	typed, text := document.Plain(e.args.Text("text")), []rune(e.block.Text)
	if typed == "" && length == 0 {
		return errNoChange()
	}
	e.retitle(e.block, string(text[:at])+typed+string(text[at+length:]))
	if e.block.Tentative {
		e.repair()
	}
	return e.patch(replacement(e.block.Point(at).From, e.block.Range(at, length), typed)...)
}

// replacement returns the patches that delete some runs and insert a text. They descend, so that none shifts the next.
func replacement(position int, deleted []document.Run, typed string) []crdt.Patch {
	patches := []crdt.Patch{{Pos: position, Insert: typed}}
	for _, r := range deleted {
		if r.From == position {
			patches[0].Del = r.To - r.From
		} else {
			patches = append(patches, crdt.Patch{Pos: r.From, Del: r.To - r.From})
		}
	}
	slices.SortFunc(patches, func(a, b crdt.Patch) int { return b.Pos - a.Pos })
	return patches
}

// markedRuns returns the ranges of the body that an annotation is about. None spans two leaves, since it would also cover the blocks
// that others insert between them.
func (e *blockEdit) markedRuns() (runs []document.Run, err error) {
	if !e.args.Has("last") {
		runs, err = e.nonEmptyRange()
		return acrossMarkers(runs), err
	}
	leaves, err := e.namedLeaves()
	if err != nil {
		return nil, err
	}
	takesMarks := func(b *document.Block) bool { return b.Type == document.Paragraph || b.Type == document.Heading }
	last, _ := e.find("last")
	if len(leaves) < 2 || !takesMarks(e.block) || !takesMarks(last) || last.Placeholder {
		return nil, errors.New("block must be a paragraph or a heading, and last a later one")
	}
	at, length := int(e.args.Int("at")), int(e.args.Int("length"))
	if at > e.block.Length() || length > last.Length() {
		return nil, fmt.Errorf("at must be within the block's %d characters, and length within the %d of last", e.block.Length(), last.Length())
	}
	for _, leaf := range leaves {
		end := leaf.Length()
		if leaf == last {
			end = length
		}
		if takesMarks(leaf) {
			runs = append(runs, acrossMarkers(leaf.Range(at, end-at))...)
		}
		at = 0
	}
	if len(runs) == 0 {
		return nil, errors.New("the range from block to last must have a character")
	}
	return runs, nil
}

func (e *blockEdit) annotate() error {
	runs, err := e.markedRuns()
	if err != nil {
		return err
	}
	name, remove := e.args.Text("mark"), e.args.Bool("remove")
	if name == "" || e.block.Type == document.CodeBlock {
		return errors.New("mark is required, and block must not be a code block")
	}
	mark, value, bounds := document.Mark{Type: name}, e.space.Encode(nil), e.body.Unmark
	if name == document.Link && !remove {
		mark.Attrs, err = e.link()
		if err != nil {
			return err
		}
	}
	if !remove {
		value, bounds = document.MarkValue(&e.draft.Draft, e.document, mark), e.body.Mark
	}
	for _, r := range runs {
		span, err := bounds(r.From, r.To-r.From, name != document.Link)
		if err != nil {
			return err
		}
		if name != document.Link || remove {
			// The next visible character may be the next block's marker, and blocks are inserted before that.
			span.Right, _, _ = e.body.Gap(r.To)
			span.Right.Offset *= 2
		}
		e.draft.Add(op.Mutation{Code: op.TextMark, Element: e.document, Prop: document.Body, Key: name, Value: value, Edits: []op.TextEdit{span}})
	}
	return nil
}

// acrossMarkers joins the runs between which the body has only a marker.
func acrossMarkers(runs []document.Run) (joined []document.Run) {
	for _, r := range runs {
		last := len(joined) - 1
		if last >= 0 && joined[last].To+1 == r.From && r.From == r.Segment.From {
			joined[last].To = r.To
		} else {
			joined = append(joined, r)
		}
	}
	return joined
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
