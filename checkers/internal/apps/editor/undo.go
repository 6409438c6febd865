package editor

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func mainHistory(s *apps.Scene, f apps.Values) *history {
	return rebuild(s, f.Element("document"), f.Element("document")).history
}

// ownEdits returns the user's edits of a main line.
func (h *history) ownEdits(user decode.Key) []*model.Operation {
	return slices.DeleteFunc(slices.Clone(h.effective), func(o *model.Operation) bool {
		_, proposed := h.proposals[o]
		touches := slices.ContainsFunc(o.Changes(), func(m model.Change) bool { return m.Element == h.document })
		return o.User != user || o.Kind != "apply_block_op" || proposed || !touches
	})
}

// candidates returns the edits that a request may undo or redo. ok is false if it names another operation.
func candidates(s *apps.Scene, f apps.Values, action uint8) (edits []*model.Operation, ok bool) {
	h, named := mainHistory(s, f), apps.As[[]decode.Key](f["edits"])
	edits = h.ownEdits(s.User)
	ok = !slices.ContainsFunc(named, func(id decode.Key) bool { return !slices.Contains(edits, s.History.Ops[id]) })
	return slices.DeleteFunc(edits, func(o *model.Operation) bool {
		return h.isUndone(o) == (action == undo) || f.Has("edits") && !slices.Contains(named, o.ID)
	}), ok
}

// toggling describes undo_edit or redo_edit.
func toggling(action uint8) apps.WriteSpec {
	return apps.WriteSpec{
		Since: changesSchema, Required: apps.Fields{"document": apps.ElementID}, Optional: apps.Fields{"edits": editIDs},
		Names: map[string][]string{"document": {"Document"}},
		Denial: func(s *apps.Scene, f apps.Values) string {
			edits, ok := candidates(s, f, action)
			if !ok || len(edits) == 0 {
				return "the user has no such edit"
			}
			return ""
		},
		MayDeny: func(s *apps.Scene, f apps.Values) bool { return action == redo && !f.Has("edits") && !justUndid(s, f) },
		Effect: func(before, after *apps.Scene, f apps.Values, _ *model.Operation) string {
			allowed, _ := candidates(before, f, action)
			then, now := mainHistory(before, f), mainHistory(after, f)
			toggled := slices.DeleteFunc(slices.Clone(then.effective), func(o *model.Operation) bool { return then.isUndone(o) == now.isUndone(o) })
			switch {
			case len(toggled) == 0 || slices.ContainsFunc(toggled, func(o *model.Operation) bool { return !slices.Contains(allowed, o) }):
				return "that takes back nothing, or what it must not"
			case f.Has("edits") && len(toggled) < len(allowed):
				return "that leaves out one of the edits"
			case !f.Has("edits") && action == undo &&
				(len(toggled) > 1 || slices.ContainsFunc(allowed, func(o *model.Operation) bool { return then.follows(o, toggled[0]) })):
				return "that does not take back the user's newest edit alone"
			}
			return ""
		},
	}
}

// justUndid reports whether the user has an undo that still holds, and follows all of the user's edits.
func justUndid(s *apps.Scene, f apps.Values) bool {
	h := mainHistory(s, f)
	edits := h.ownEdits(s.User)
	return slices.ContainsFunc(edits, func(o *model.Operation) bool {
		last := h.toggles[o]
		return last.undoes && last.by.User == s.User && last.by.Kind == "undo_edit" &&
			!slices.ContainsFunc(edits, func(edit *model.Operation) bool { return !h.follows(last.by, edit) })
	})
}

// deletedBy returns the blocks that an operation deletes, unless it is undone.
func (h *history) deletedBy(o *model.Operation) (blocks []apps.ID) {
	for _, c := range h.changes[o] {
		if c.action == remove && !h.isUndone(o) {
			blocks = append(blocks, c.blocks...)
		}
	}
	return blocks
}

func noDeletion(s *apps.Scene, f apps.Values) string {
	if len(mainHistory(s, f).deletedBy(s.History.Ops[f.Identity("edit")])) == 0 {
		return "its edit is no deletion that holds"
	}
	return ""
}

func restored(before, after *apps.Scene, f apps.Values, _ *model.Operation) string {
	then, now := mainHistory(before, f), mainHistory(after, f)
	wanted := then.deletedBy(before.History.Ops[f.Identity("edit")])
	for _, o := range then.effective {
		overlaps := slices.ContainsFunc(then.deletedBy(o), func(id apps.ID) bool { return slices.Contains(wanted, id) })
		if now.isUndone(o) != (overlaps || then.isUndone(o)) {
			return "that does not take back exactly the deletions of those blocks"
		}
	}
	return ""
}

func viewDeletedBlocks(s *apps.Scene, f apps.Values) apps.Object {
	document := f.Element("document")
	if !s.Is(document, "Document") {
		return apps.Object{"document": document, "exists": false}
	}
	h, imagined := mainHistory(s, f), newHistory(s, document, document, nil)
	deletions := slices.DeleteFunc(slices.Clone(h.effective), func(o *model.Operation) bool { return len(h.deletedBy(o)) == 0 })
	for _, o := range deletions {
		imagined.toggles[o] = toggle{undoes: true}
	}
	leaves := imagined.read().leaves
	var cards []apps.Object
	for _, o := range deletions[max(0, len(deletions)-s.PageLength(f, "limit")):] {
		var blocks []apps.Object
		listed := map[int]bool{-1: true}
		for _, id := range h.deletedBy(o) {
			i := slices.IndexFunc(leaves, func(l leaf) bool { return slices.Contains(l.segments, id) })
			if !listed[i] {
				listed[i] = true
				blocks = append(blocks, apps.Object{"block": leaves[i].id, "type": leaves[i].kind, "text": leaves[i].text()})
			}
		}
		cards = append(cards, apps.Object{"edit": o.ID, "author": o.User, "blocks": blocks})
	}
	return apps.Object{"document": document, "exists": true, "deletions": cards}
}

func editIDs(raw cbor.RawMessage) string {
	n := len(apps.As[[]cbor.RawMessage](raw))
	if n < 1 || n > 100 {
		return "has no edits, or too many"
	}
	return apps.ListOf(apps.BytesOf(32))(raw)
}
