package intent

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A write may wait for the commits of its host's earlier ones. It then refers to the state at the end of the wait, which its
// client has not been shown. The checker uses notes only to learn of that wait.

func (c *Checker) onNote(e *sim.Event, n *step.Note) {
	user := c.clients[e.Host]
	switch {
	case n.Kind == step.NotePayloads:
		c.noteErasedOperation(e.Host, n)
	case user == nil:
	case n.Kind == step.NoteApplied:
		user.changes++
	case n.Kind == step.NoteAuthored:
		r := user.open[uint64(n.N)]
		if r != nil && r.arrival != e.Key {
			r.endWait(user.changes == r.changes)
		}
	}
}

// endWait forgets what may have changed while a request waited. onlyTyping says that the host has applied nothing but its own
// client's typing and marks.
func (r *request) endWait(onlyTyping bool) {
	e := r.edit
	if e == nil {
		r.basis = nil
		return
	}
	inSameBlock := func(other *edit) bool { return other.op == "type" && other.block == e.block }
	if onlyTyping && !slices.ContainsFunc(e.behind, inSameBlock) {
		return
	}
	e.removed = nil
	e.left, e.right = 0, 0
	e.locateInFirstText()
	if !onlyTyping {
		r.basis = nil
		e.into = id{}
		e.deleted = nil
		e.unseenChanges = true
	}
	e.document.list(e)
}

// unanswered returns the edits that a request's host is still working on. No view has them yet, but the request follows them.
func (d *document) unanswered(r *request) (edits []*edit) {
	for _, e := range d.openEdits() {
		if e.host == r.host && e.life == r.life {
			edits = append(edits, e)
		}
	}
	return edits
}

func (e *edit) changesBlocks() bool { return e.op != "type" && e.op != "annotate" }

// mayDeleteMoved reports whether a deletion waited while blocks may have been moved into its container.
func (e *edit) mayDeleteMoved() bool {
	d := e.document
	deletesContainer := (e.op == "delete" || e.op == "delete_column") && !holdsText(d.kinds[e.block])
	return e.unseenChanges && deletesContainer && slices.ContainsFunc(d.edits, func(other *edit) bool {
		return other.mayCount() && slices.Contains([]string{"indent", "outdent", "move", "reparent"}, other.op)
	})
}

// differing returns what two texts have between their common beginning and their common end.
func differing(a, b []rune) []rune {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return slices.Concat(a, b)
}
