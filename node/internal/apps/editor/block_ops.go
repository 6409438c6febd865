package editor

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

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

// checkNesting checks the number of containers around a leaf.
func checkNesting(s *kit.Space, containers int) error {
	most := document.NestingIn(s.Schema())
	if containers > most {
		return fmt.Errorf("content would be nested in more than %d containers, of which a list takes 2 and a table 3", most)
	}
	return nil
}

// checkSize checks that a draft fits in one operation.
func checkSize(d *kit.Draft) error {
	if len(d.Mutations) > op.MaxMutations {
		return errTooMany()
	}
	return nil
}

func errTooMany() error {
	return step.DenyLimit.Errorf("this changes too many blocks for one request; change 50 or fewer at a time")
}

func createDocument(s *kit.Space, a kit.Args, d *kit.Draft) error {
	content, err := document.Parse([]byte(cmp.Or(a.Text("content"), `{"type":"doc"}`)))
	if err != nil {
		return fmt.Errorf("content: %w", err)
	}
	err = cmp.Or(checkNesting(s, content.Nesting()-1), checkWeight(content.Content))
	if err != nil {
		return err
	}
	document.NewWriter(a.Text("title"), content).Fill(&d.Draft)
	return nil
}

func applyBlockOp(s *kit.Space, a kit.Args, d *kit.Draft) error {
	if !a.Has("branch") {
		return applyTo(s, a, d, mainLine(a.Element("document")))
	}
	doc, err := openProposal(s, a, "branch")
	if err != nil {
		return err
	}
	if doc != a.Element("document") {
		return errors.New("branch belongs to another document")
	}
	err = applyTo(s, a, d, line{doc, a.Element("branch")})
	d.Relate(a.Element("branch"), changeTo, doc)
	return cmp.Or(err, checkSize(d))
}

func suggestBlockOp(s *kit.Space, a kit.Args, d *kit.Draft) error {
	doc, suggestion := a.Element("document"), attach(a, d, suggestionType, proposalFor)
	d.Relate(suggestion, changeTo, doc)
	return applyTo(s, a, d, line{doc, suggestion})
}

// firstOps returns the values of op in schema 4, and laterOps those that schema 5 adds.
func firstOps() []string { return []string{"insert", "delete", "split", "merge", "annotate", "type"} }

func laterOps() []string {
	return []string{"retype", "wrap", "unwrap", "indent", "outdent", "reparent", "move", "insert_column", "delete_column"}
}

// blockEdit is a request about one block of a line.
type blockEdit struct {
	line
	space *kit.Space
	args  kit.Args
	draft *kit.Draft
	tree  *document.Tree // nil if only the block was read
	body  *crdt.Text
	block *document.Block

	layout  *document.Layout
	history *document.History
	records bool // the operation records its changes
	changes []document.Change
}

func applyTo(s *kit.Space, a kit.Args, d *kit.Draft, l line) error {
	name := a.Text("op")
	if s.Schema() < document.ChangesSchema && (slices.Contains(laterOps(), name) || a.Has("last") || a.Has("to")) {
		return fmt.Errorf("last, to and the ops %s need node release 5", strings.Join(laterOps(), ", "))
	}
	return edit(s, a, d, l, name == "type" || name == "annotate" && !a.Has("last"), (*blockEdit).apply)
}

// edit finds the request's block in a line, and lets a function draft the operation. If that needs only the block's text,
// the rest of the document is not read.
func edit(s *kit.Space, a kit.Args, d *kit.Draft, l line, onlyText bool, draft func(*blockEdit) error) (err error) {
	e := &blockEdit{line: l, space: s, args: a, draft: d}
	e.records = slices.Contains(laterOps(), a.Text("op")) || mayRecord(s, d.Kind, l.document)
	shown, describe := l.shown(s)
	layout, id := shown.Layout(s.Graph, describe), op.Element(a.Bytes("block"))
	e.layout, e.history = layout, layout.History
	run := func(block *document.Block, body *crdt.Text) {
		e.block = block
		e.body = body
		err = draft(e)
	}
	if !onlyText || !layout.WithLeaf(s.Graph, id, run) {
		err = step.DenyNotFound.Errorf("block is not in the document")
		shown.WithCopy(s.Graph, describe, func(tree *document.Tree, body *crdt.Text) {
			e.tree = tree
			block := tree.Find(id)
			if block != nil {
				run(block, body)
			}
		})
	}
	for i := 0; e.records && i < len(e.changes); i++ {
		document.Record(&d.Draft, l.document, e.changes[i])
	}
	return cmp.Or(err, checkSize(d))
}

func (e *blockEdit) apply() error {
	err := e.checkExpected()
	if err != nil {
		return err
	}
	name := e.args.Text("op")
	if e.block.Placeholder && name != "insert_column" && name != "delete_column" && (name != "insert" || !document.IsCell(e.block.Type)) {
		return e.fillPlaceholder()
	}
	return map[string]func() error{
		"type": e.typeText, "annotate": e.annotate, "insert": e.insert, "delete": e.delete, "split": e.split, "merge": e.merge,
		"retype": e.retype, "wrap": e.wrap, "unwrap": e.unwrap, "indent": e.indent, "outdent": e.outdent, "reparent": e.reparent,
		"move": e.move, "insert_column": e.insertColumn, "delete_column": e.deleteColumn,
	}[name]()
}

func (e *blockEdit) onMain() bool { return e.id == e.document }

func (e *blockEdit) record(c document.Change) { e.changes = append(e.changes, c) }

func errNoChange() error { return step.DenyNoChange.Errorf("this changes nothing") }

// namedLeaves returns those of the block or, if an annotation or a deletion has the field last, of all blocks up to that. It leaves
// out placeholders.
func (e *blockEdit) namedLeaves() ([]*document.Block, error) {
	if e.tree == nil {
		return []*document.Block{e.block}, nil
	}
	name := e.args.Text("op")
	if !e.args.Has("last") || name != "annotate" && name != "delete" {
		return e.leavesOf(e.block), nil
	}
	last, err := e.find("last")
	if err != nil {
		return nil, err
	}
	all, inLast := e.tree.Leaves, last.Leaves()
	from, to := slices.Index(all, e.block.Leaves()[0]), slices.Index(all, inLast[len(inLast)-1])
	return slices.DeleteFunc(slices.Clone(all[from:max(from, to+1)]), func(b *document.Block) bool { return b.Placeholder }), nil
}

func (e *blockEdit) leavesOf(container *document.Block) []*document.Block {
	return slices.DeleteFunc(slices.Clone(e.tree.Leaves), func(b *document.Block) bool { return b.Placeholder || !b.Within(container) })
}

// patch edits the body. It does nothing if the patches change nothing.
func (e *blockEdit) patch(patches ...crdt.Patch) error {
	edits, err := e.body.Edit(nil, patches)
	if len(edits) > 0 {
		e.draft.Add(op.Mutation{Code: op.Text, Element: e.document, Prop: document.Body, Edits: edits})
	}
	return err
}
