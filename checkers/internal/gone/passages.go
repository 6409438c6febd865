package gone

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// An edit names a block and positions, not text. What it deletes is known if its host had shown the document, and had applied
// nothing since that may have changed it.

// documents follows the views and the deletions of documents.
type documents struct {
	shown map[sim.HostID]map[decode.ElementID][]byte // views that are still current
	cuts  map[decode.ElementID][]cut                 // by document

	suggested map[decode.ElementID]cut // by the suggestion, until its first acceptance
}

// cut is an edit that deletes known text from the main line.
type cut struct {
	op       *model.Operation // the edit, or the acceptance of a suggested one
	edit     *model.Operation
	document decode.ElementID
	text     string
	isBlock  bool // it deletes the block, and not its characters
}

func newDocuments() documents {
	return documents{
		shown: map[sim.HostID]map[decode.ElementID][]byte{}, cuts: map[decode.ElementID][]cut{},
		suggested: map[decode.ElementID]cut{},
	}
}

func (d *documents) onReply(r *model.Request, reply *step.Reply) {
	if r.Kind != "view_document" || reply.Status != step.Shown || r.FromExcerpt {
		return
	}
	fields, view := apps.As[apps.Values](r.Body), reply.Body
	if fields.Has("as_of") {
		return
	}
	if r.Patched {
		view = r.LastView
	}
	if d.shown[r.Host] == nil {
		d.shown[r.Host] = map[decode.ElementID][]byte{}
	}
	d.shown[r.Host][fields.Element("document")] = bytes.Clone(view)
}

func (d *documents) onNote(h *model.History, e *sim.Event) {
	kind, shown, o := e.Effect.(*step.Note).Kind, d.shown[e.Host], h.LastNotedOp
	isSignedHonestly := kind == step.NoteAuthored && o != nil && o.Honest
	if isSignedHonestly && o.Kind == "accept_suggestion" && h.RequestOf(o) != nil {
		d.accept(o, apps.As[apps.Values](h.RequestOf(o).Body).Element("suggestion"))
	}
	if len(shown) == 0 || kind != step.NoteApplied && kind != step.NoteAuthored {
		return
	}
	if o == nil || !o.Honest || o.Rights != nil || o.Governs() {
		clear(shown)
		return
	}
	r := h.RequestOf(o)
	if r == nil {
		return
	}
	if kind == step.NoteAuthored && (o.Kind == "apply_block_op" || o.Kind == "suggest_block_op") {
		d.addCut(o, apps.As[apps.Values](r.Body), shown)
	}
	decides := r.Kind == "merge_branch" || r.Kind == "accept_suggestion"
	maps.DeleteFunc(shown, func(document decode.ElementID, _ []byte) bool { return decides || bytes.Contains(r.Body, document[:]) })
}

func (d *documents) addCut(o *model.Operation, edit apps.Values, shown map[decode.ElementID][]byte) {
	document := edit.Element("document")
	if shown[document] == nil || edit.Has("branch") {
		return
	}
	blocks := apps.As[apps.Values](shown[document]).Maps("blocks")
	i := slices.IndexFunc(blocks, func(b apps.Values) bool { return b.Element("block") == edit.Element("block") })
	if i < 0 {
		return
	}
	text := []rune(blocks[i].Text("text"))
	from, to := edit.Int("at"), edit.Int("at")+edit.Int("length")
	c := cut{op: o, edit: o, document: document}
	switch {
	case edit.Text("op") == "delete":
		c.text, c.isBlock = string(text), true
	case edit.Text("op") == "type" && 0 <= from && from < to && to <= int64(len(text)):
		c.text = string(text[from:to])
	default:
		return
	}
	if o.Kind == "suggest_block_op" {
		d.suggested[model.ElementOf(o, 0)] = c
	} else {
		d.cuts[document] = append(d.cuts[document], c)
	}
}

// accept takes the acceptance of a suggestion for the deletion that it proposes, if that is known.
func (d *documents) accept(o *model.Operation, suggestion decode.ElementID) {
	c, deletes := d.suggested[suggestion]
	if deletes {
		delete(d.suggested, suggestion)
		c.op = o
		d.cuts[c.document] = append(d.cuts[c.document], c)
	}
}

// cutsOf returns the edits that delete a passage's mark.
func (a *audit) cutsOf(t *prose.Token, mark string) (all []deletion) {
	document, inDocument := t.Within("document")
	if !t.Kind.Body || !inDocument {
		return nil
	}
	for _, c := range a.documents.cuts[document.Element] {
		w := a.writes.WriteOf(c.op.Kind, c.op.ID)
		if w == nil || !strings.Contains(c.text, mark) {
			continue
		}
		all = append(all, deletion{w, document, a.doubtOfCut(t, c, w, document.Element)})
	}
	return all
}

// doubtOfCut returns why an edit that deletes a passage's mark need not have it erased, or nil.
func (a *audit) doubtOfCut(t *prose.Token, c cut, w *prose.Write, document decode.ElementID) *report.Excuse {
	isAfterCut := func(x *prose.Write) bool { return a.precedes(c.op.ID, x.Op) }
	mayShowPassage := func(version *prose.Write) bool { return version.MayFollow(t.Write) && !isAfterCut(version) }
	mayRescue := func(edit *prose.Write) bool {
		return edit.Restructures() && !isAfterCut(edit) && !a.precedes(edit.Op, c.edit.ID)
	}
	undoes := a.writes.Naming("document", document, "undo_edit", "redo_edit", "restore_blocks")
	switch {
	case t.IsProposed(), a.mayBeSuperseded(c):
		return a.props.excuses.proposed
	case c.op != c.edit && a.void[c.edit.ID]:
		return a.props.excuses.invalidated
	case !strings.Contains(c.text, t.Paragraph()):
		return a.props.excuses.partly
	case c.isBlock && slices.ContainsFunc(a.writes.Naming("document", document, "apply_block_op", "suggest_block_op"), mayRescue):
		return a.props.excuses.partly
	case slices.ContainsFunc(undoes, func(x *prose.Write) bool { return x.MayFollow(w) }):
		return a.props.excuses.undone
	case slices.ContainsFunc(a.writes.Naming("document", document, "save_version"), mayShowPassage):
		return a.props.excuses.version
	}
	return a.doubtOfWrite(w)
}

// mayBeSuperseded reports whether a cut is a suggestion that may have lost against a proposal which was accepted concurrently.
func (a *audit) mayBeSuperseded(c cut) bool {
	mayBeRival := func(w *prose.Write) bool {
		return w.Op != c.op.ID && !a.precedes(w.Op, c.edit.ID) && !a.precedes(c.op.ID, w.Op)
	}
	return c.op != c.edit && slices.ContainsFunc(slices.Concat(a.writes["accept_suggestion"], a.writes["merge_branch"]), mayBeRival)
}

// precedes reports whether an operation is known to be in the causal past of another.
func (a *audit) precedes(earlier, later decode.Key) bool {
	x, y := a.history.Ops[earlier], a.history.Ops[later]
	return x != nil && y != nil && x != y && x.Index >= 0 && y.Index >= 0 && a.space.PastOf(y).Has(x.Index)
}
