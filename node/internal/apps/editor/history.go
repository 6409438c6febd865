package editor

import (
	"fmt"
	"iter"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// maxEdits is the most edits that one request takes back.
const maxEdits = 100

// HistoryModule returns the module with the requests that take edits back. An edit that is undone stays in the log, and
// readers leave it out. So text comes back with its identity, and the edits of other users are not touched.
func HistoryModule() module.Module {
	doc, idBytes := kit.Element(document.DocumentType), len(op.ID{})
	edits := kit.Custom(fmt.Sprintf("a list of 1 to %d operation ids of %d bytes", maxEdits, idBytes), func(ids [][]byte) bool {
		return len(ids) > 0 && len(ids) <= maxEdits && !slices.ContainsFunc(ids, func(id []byte) bool { return len(id) != idBytes })
	})
	return kit.App{
		Name: "editor history", Extends: "editor", Since: wire.V5,
		Writes: map[string]kit.Write{
			"undo_edit":      {Fields: kit.Fields{"document": doc, "edits": edits.Optional()}, Draft: toggles(document.Undo)},
			"redo_edit":      {Fields: kit.Fields{"document": doc, "edits": edits.Optional()}, Draft: toggles(document.Redo)},
			"restore_blocks": {Fields: kit.Fields{"document": doc, "edit": kit.Bytes(idBytes, idBytes)}, Draft: restoreBlocks},
		},
		Views: map[string]kit.View{
			"view_deleted_blocks": {Fields: kit.Fields{"document": kit.Element(), "limit": kit.Int(1, 1000).Optional()}, Render: viewDeletedBlocks},
		},
	}.Module()
}

// toggles returns the draft that undoes or redoes some of the user's own edits.
func toggles(action document.Action) func(*kit.Space, kit.Args, *kit.Draft) error {
	return func(s *kit.Space, a kit.Args, d *kit.Draft) error {
		h := document.ReadHistory(s.Graph, mainLine(a.Element("document")).describe(s))
		edits, err := namedEdits(s, a)
		switch {
		case err != nil:
			return err
		case a.Has("edits"):
		case action == document.Undo:
			edits = newestEdit(s, h)
		default:
			edits = newestUndone(s, h)
		}
		edits = slices.DeleteFunc(edits, func(id op.ID) bool { return h.IsUndone(id) == (action == document.Undo) })
		if len(edits) == 0 {
			return step.DenyNoChange.Errorf("there is no such edit to undo or redo")
		}
		toggle(s, d, h.Line, action, edits)
		return nil
	}
}

// toggle drafts an Undo or a Redo, and brings the Sections of the resulting headings up to date.
func toggle(s *kit.Space, d *kit.Draft, l document.Line, action document.Action, edits []op.ID) {
	l.Next = document.Change{Action: action, To: l.Document, Blocks: kit.Each(edits, firstElement)}
	document.Record(&d.Draft, l.Document, l.Next)
	document.NewLayout(s.Graph, l).WithTree(s.Graph, func(t *document.Tree, _ *crdt.Text) {
		for _, leaf := range t.Leaves {
			provideSection(s, d, leaf)
		}
	})
}

func firstElement(id op.ID) op.Element { return op.ElementOf(id, 0) }

// ownOperations iterates over the user's effective operations, newest first.
func ownOperations(s *kit.Space) iter.Seq[*op.Operation] {
	return func(yield func(*op.Operation) bool) {
		host, log := s.Log()
		for _, entry := range slices.Backward(log.Entries) {
			if *log.User(entry) != s.Me {
				continue
			}
			o := host.Graph(log).Effective(entry.Index)
			if o != nil && !yield(o) {
				return
			}
		}
	}
}

// isEdit reports whether an operation edits the main line of a document.
func isEdit(o *op.Operation, doc op.Element) bool {
	return o.Kind == "apply_block_op" && !relates(o, changeTo) && slices.ContainsFunc(o.Mutations, func(m op.Mutation) bool { return m.Element == doc })
}

// relates reports whether an operation creates a relation of a type.
func relates(o *op.Operation, relation string) bool {
	return slices.ContainsFunc(o.Mutations, func(m op.Mutation) bool { return m.Code == op.CreateRelation && m.Type == relation })
}

// namedEdits returns those of the request, which must be the user's own.
func namedEdits(s *kit.Space, a kit.Args) (edits []op.ID, err error) {
	host, log := s.Log()
	for i, id := range kit.Get[[][]byte](a, "edits") {
		var o *op.Operation
		entry, known := log.Get(op.ID(id))
		if known && *log.User(entry) == s.Me {
			o = host.Graph(log).Effective(entry.Index)
		}
		if o == nil || !isEdit(o, a.Element("document")) {
			return nil, step.DenyNotFound.Errorf("edits[%d] is none of your own edits of this document's main line", i)
		}
		edits = append(edits, o.ID)
	}
	return edits, nil
}

// newestEdit returns the user's last edit that is not undone, if there is one.
func newestEdit(s *kit.Space, h *document.History) []op.ID {
	for o := range ownOperations(s) {
		if isEdit(o, h.Document) && !h.IsUndone(o.ID) {
			return []op.ID{o.ID}
		}
	}
	return nil
}

// newestUndone returns the edits of the user's last undo that still holds, unless the user has made an edit since.
func newestUndone(s *kit.Space, h *document.History) (edits []op.ID) {
	for o := range ownOperations(s) {
		if isEdit(o, h.Document) {
			return nil
		}
		for _, c := range document.ChangesOf(o, h.Document) {
			for _, e := range c.Blocks {
				if o.Kind == "undo_edit" && h.UndoneBy(e.Op(), o.ID) {
					edits = append(edits, e.Op())
				}
			}
		}
		if len(edits) > 0 {
			return edits
		}
	}
	return nil
}
