package prose

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// The ledger does not follow positions in a document, as the checker intent does. So an edit that deletes or reorders text
// counts as the removal of every passage of its document that it could have reached.

// edits holds the edits of one document, in any of its lines.
type edits struct {
	all      []*Write
	ofRanges []*Write // those that delete characters, which their node must have had
	ofBlocks []*Write // those that delete or move blocks, and with them what was typed there concurrently
}

// inserts reports whether a write puts the prose of a field into a document.
func (w *Write) inserts(field string) bool {
	switch w.text("op") {
	case "":
		return true
	case "type":
		return FormatOf(field) == Plain
	case "insert":
		return FormatOf(field) == Document
	}
	return false
}

func (l *Ledger) addEdit(w *Write) {
	switch w.Kind {
	case "reject_branch":
		l.editsOf(w.element("branch")).addOfBlocks(w)
	case "reject_suggestion":
		l.editsOf(w.element("suggestion")).addOfBlocks(w)
	case "undo_edit", "redo_edit":
		l.editsOf(w.element("document")).addOfBlocks(w)
	case "apply_block_op", "suggest_block_op":
		l.editsOf(w.element("document")).add(w)
	}
}

func (l *Ledger) editsOf(e decode.ElementID) *edits {
	if l.edits[e] == nil {
		l.edits[e] = &edits{}
	}
	return l.edits[e]
}

func (x *edits) add(w *Write) {
	x.all = append(x.all, w)
	length, _ := w.fields["length"].Uint()
	switch op := w.text("op"); {
	case op == "type" && length > 0:
		x.ofRanges = append(x.ofRanges, w)
	case op == "delete" || op == "delete_column" || op == "move":
		x.addOfBlocks(w)
	}
}

func (x *edits) addOfBlocks(w *Write) { x.ofBlocks = append(x.ofBlocks, w) }

// applyEdits applies the edits of a passage's document, and the rejection of its proposal.
func (l *Ledger) applyEdits(t *Token, f *Fate) {
	mayHaveSeen := func(w *Write) bool { return w != t.Write && (w.FirstStatus == 0 || w.RepliedAt >= t.At) }
	mayReach := func(w *Write) bool { return w.isProposed() || !w.precedes(t.Write) }
	for _, container := range t.Places[1:] {
		x := l.editsOf(container.Element)
		f.Split = f.Split || lastThat(x.all, mayHaveSeen) != nil
		for _, w := range []*Write{lastThat(x.ofRanges, mayHaveSeen), lastThat(x.ofBlocks, mayReach)} {
			if w != nil {
				f.RemovedBy = w
			}
		}
	}
}

// isProposed reports whether an edit takes effect only when it is accepted or merged.
func (w *Write) isProposed() bool { return w.Kind == "suggest_block_op" || w.fields["branch"] != nil }

func lastThat(writes []*Write, matches func(*Write) bool) *Write {
	for _, w := range slices.Backward(writes) {
		if matches(w) {
			return w
		}
	}
	return nil
}
