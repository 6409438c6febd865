package prose

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Fate says what may have removed a token, which excuses its absence. This file says what has surely asked for that.

// Deletion is an accepted request that deletes one of a token's places.
type Deletion struct {
	*Write
	Place    Place
	Depth    int  // the index of that in Places; their number for the room of a message
	Restored bool // somebody asked to restore the place afterwards, or a lesson in it
}

// DeletionsOf returns the deletions of a token's element and of its containers.
func (l *Ledger) DeletionsOf(t *Token) (all []Deletion) {
	for depth, p := range l.holdersOf(t) {
		changes := l.changes[groupOf(p.Element)]
		standsForOthers := depth == 0 && (t.Kind.Body || t.creates != nil && t.creates != t.Kind)
		if !standsForOthers {
			for _, w := range l.deletionsOf(p) {
				restores := func(c change) bool { return c.effect == restores && c.target == p.Element && c.MayFollow(w) }
				isRestored := slices.ContainsFunc(changes, restores) || l.isRestoredForLesson(p, w)
				all = append(all, Deletion{w, p, depth, isRestored})
			}
		}
		if slices.ContainsFunc(changes, func(c change) bool { return c.effect == detaches }) {
			break // it may have left its container
		}
	}
	return all
}

// isRestoredForLesson reports whether an honest node has cancelled a module's deletion unasked. It does so for a lesson that a user
// has added or restored concurrently, and the convergence checker fails a restoration without one.
func (l *Ledger) isRestoredForLesson(p Place, deletion *Write) bool {
	deleted := l.history.Ops[deletion.Op]
	if p.Kind.Name != "module" || deleted == nil {
		return false
	}
	isDeletion := func(cancelled decode.ElementID) bool { return opOf(cancelled) == deletion.Op }
	return slices.ContainsFunc(deleted.Space.Ops, func(o *model.Operation) bool {
		isUnasked := o.Kind == model.RestoreKind && o.Honest && l.history.RequestOf(o) == nil
		return isUnasked && len(o.Changes()) > 0 && slices.ContainsFunc(o.Changes()[0].Cancels, isDeletion)
	})
}

func (l *Ledger) deletionsOf(p Place) (writes []*Write) {
	for _, c := range l.changes[groupOf(p.Element)] {
		if c.effect == removes && c.target == p.Element {
			writes = append(writes, c.Write)
		}
	}
	for _, w := range l.removals[p.Kind] {
		if w.element(p.Kind.Name) == p.Element {
			writes = append(writes, w)
		}
	}
	return slices.DeleteFunc(writes, func(w *Write) bool { return w.FirstStatus != step.Accepted })
}

// MayFollow reports whether a write's node may have had another write when it signed.
func (w *Write) MayFollow(earlier *Write) bool {
	return w.Request != earlier.Request && (w.FirstStatus == 0 || w.RepliedAt >= earlier.At)
}

// Writes holds the writes of a space by their kinds, for those that change no token's fate.
type Writes map[string][]*Write

// WritesOf returns the writes of some kinds among the requests of a run.
func WritesOf(space decode.Key, requests []*model.Request, kinds ...string) Writes {
	all := Writes{}
	for _, r := range requests {
		if r.Space == space && r.FirstStatus != step.Denied && slices.Contains(kinds, r.Kind) {
			all[r.Kind] = append(all[r.Kind], &Write{Request: r, fields: entriesOf(r.Body)})
		}
	}
	return all
}

// Naming returns the writes of some kinds in which a field names an element.
func (all Writes) Naming(field string, e decode.ElementID, kinds ...string) (writes []*Write) {
	for _, kind := range kinds {
		for _, w := range all[kind] {
			if w.element(field) == e {
				writes = append(writes, w)
			}
		}
	}
	return writes
}

// Restructures reports whether an edit of a document may take text from one block to another.
func (w *Write) Restructures() bool {
	return !slices.Contains([]string{"type", "insert", "delete", "annotate"}, w.text("op"))
}

// IsProposed reports whether a passage was written in a branch or a suggestion.
func (t *Token) IsProposed() bool { return t.isProposed() }

// Paragraph returns all that a passage's request wrote in the passage's block.
func (t *Token) Paragraph() string {
	var root documentNode
	if FormatOf(t.Field) != Document || json.Unmarshal(t.fields[t.Field].Text(), &root) != nil {
		return t.Text
	}
	return root.paragraphWith(t.Text)
}

// paragraphWith returns the text of the first node that has a text as a child, or "".
func (n *documentNode) paragraphWith(text string) string {
	if slices.ContainsFunc(n.Content, func(child documentNode) bool { return child.Text == text }) {
		return strings.Join(n.appendTexts(nil), "")
	}
	for i := range n.Content {
		if found := n.Content[i].paragraphWith(text); found != "" {
			return found
		}
	}
	return ""
}

// WriteOf returns the write that created an operation, or nil.
func (all Writes) WriteOf(kind string, op decode.Key) *Write {
	i := slices.IndexFunc(all[kind], func(w *Write) bool { return w.Op == op })
	if i < 0 {
		return nil
	}
	return all[kind][i]
}
