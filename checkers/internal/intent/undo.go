package intent

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// toggle is a request that takes edits back, or makes them count again.
type toggle struct {
	*request
	edits   []*edit // those that it may be about; nil if they may be any of its user's
	certain bool    // it is about all of them
}

func (t *toggle) undoes() bool { return t.do == "undo_edit" && !t.denied }

// concerns reports whether the toggle may be about an edit. Only a deletion can be taken back by another user.
func (t *toggle) concerns(e *edit) bool {
	if t.do == "restore_blocks" {
		return !t.denied && (e.op == "delete" || e.op == "delete_column")
	}
	isOwn := e.user == t.user && e.do == "apply_block_op" && e.proposal == nil && e.number < t.number
	return !t.denied && isOwn && (t.edits == nil || slices.Contains(t.edits, e))
}

func (d *document) addToggle(r *request) {
	t := &toggle{request: r}
	for _, named := range apps.As[[]decode.Key](r.fields["edits"]) {
		t.edits = append(t.edits, d.creators[named])
	}
	if slices.Contains(t.edits, nil) {
		t.edits = nil
	}
	t.certain = t.edits != nil
	if r.do == "undo_edit" && !r.fields.Has("edits") {
		t.edits = d.newestEdits(r)
		t.certain = len(t.edits) == 1 && d.surelyCounts(t.edits[0])
	}
	d.toggles = append(d.toggles, t)
}

// newestEdits returns the edits among which is the newest that counts of a request's user: those back to one that surely does.
// It returns nil if the user has edited on another host, or before a restart.
func (d *document) newestEdits(r *request) (edits []*edit) {
	for _, e := range d.edits {
		if e.user != r.user || e.denied || e.do != "apply_block_op" || e.proposal != nil {
			continue
		}
		if e.host != r.host || e.life != r.life {
			return nil
		}
		if d.surelyCounts(e) {
			edits = nil
		}
		edits = append(edits, e)
	}
	return edits
}

func (d *document) surelyCounts(e *edit) bool { return e.acceptedAt > 0 && !d.mayBeUndone(e) }

// followsUndo reports whether the view's user has asked for an undo since the previous view.
func (x *inspection) followsUndo() bool {
	return slices.ContainsFunc(x.document.toggles, func(t *toggle) bool {
		return t.undoes() && t.host == x.host && t.life == x.life && (t.acceptedAt == 0 || t.acceptedAt >= x.memory.lastShown)
	})
}

func (d *document) mayBeUndone(e *edit) bool {
	return slices.ContainsFunc(d.toggles, func(t *toggle) bool { return t.do != "redo_edit" && t.concerns(e) })
}

// checkUndone checks the undos of the view's user that preceded its request, and that no redo may have followed.
func (x *inspection) checkUndone(asked int) {
	d := x.document
	for _, t := range d.toggles {
		if !t.undoes() || !t.certain || t.host != x.host || t.life != x.life || t.acceptedAt == 0 || t.acceptedAt >= asked {
			continue
		}
		for _, e := range t.edits {
			mayRedo := func(other *toggle) bool {
				return other.do == "redo_edit" && other.concerns(e) && (other.number > t.number || other.host != t.host)
			}
			for i := 0; i < len(e.typed) && !slices.ContainsFunc(d.toggles, mayRedo); i++ {
				token := e.characters[i]
				x.props.undoneGone.Check()
				if token.typist != nil && token.count > 0 {
					x.fail(x.props.undoneGone, nil, "shows %.60q, although its user undid the typing of %q", token.context(), token.value)
				}
			}
		}
	}
}
