package document

import (
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Source returns the graph, in order to read one element. kit.Space.Graph is one.
type Source func(op.Element) *graph.Graph

// Line selects the operations that count in a document, and says how to read them.
type Line struct {
	Document op.Element
	Schema   uint64
	Hidden   []op.ID          // distinct operations that do not count
	Excludes func(op.ID) bool // further ones; may be nil
	// Overruled are operations that count as undone from the start, and that no Redo brings back.
	Overruled []op.ID
	// Rewrites are the document's effective operations for which IsRewrite holds.
	Rewrites []*op.Operation
	// Saw reports whether one operation had taken effect for the author of another.
	Saw func(later, earlier op.ID) bool
	// Next is an Undo or a Redo that counts as if it followed all operations. It may be zero.
	Next Change
	// Cache is that of the document. Without one, each layout has its own.
	Cache *Cache
}

// Recorded is an operation with its changes.
type Recorded struct {
	*op.Operation
	Changes []Change
}

// History is the recorded operations of a line.
type History struct {
	Line
	Recorded []Recorded // ascending by clock and id

	hidden  map[op.ID]bool
	toggles map[op.ID]toggle // the last Undo or Redo of each operation
	undone  []op.ID

	secondCopies []op.TextEdit // deletions that count before their withdrawal arrives
}

// toggle is an Undo or a Redo.
type toggle struct {
	by     op.ID // zero for Line.Next
	undoes bool
}

func compareOps(a, b *op.Operation) int {
	return cmp.Or(cmp.Compare(a.Clock, b.Clock), a.ID.Compare(b.ID))
}

// ReadHistory reads the changes of a line.
func ReadHistory(source Source, line Line) *History {
	h := &History{Line: line, hidden: map[op.ID]bool{}, toggles: map[op.ID]toggle{}}
	if h.Cache == nil {
		h.Cache = new(Cache)
	}
	for _, id := range line.Hidden {
		h.hidden[id] = true
	}
	if line.Schema < ChangesSchema {
		return h
	}
	var last *op.Operation
	source(line.Document).Adders(line.Document, LongMarks, func(o *op.Operation, _ cbor.RawMessage) bool {
		if o != last && h.counts(o.ID) {
			h.Recorded = append(h.Recorded, Recorded{o, h.Cache.changesOf(o, line.Document)})
		}
		last = o
		return true
	})
	h.Recorded = slices.DeleteFunc(h.Recorded, func(r Recorded) bool { return len(r.Changes) == 0 })
	slices.SortFunc(h.Recorded, func(a, b Recorded) int { return compareOps(a.Operation, b.Operation) })
	for _, r := range h.Recorded {
		for _, c := range r.Changes {
			h.toggle(r.ID, c)
		}
	}
	h.toggle(op.ID{}, line.Next)
	for _, id := range line.Overruled {
		h.toggle(id, undoOf(id))
	}
	h.undone = slices.DeleteFunc(h.undone, func(id op.ID) bool { return !h.IsUndone(id) })
	h.secondCopies = h.awaitingWithdrawal()
	return h
}

func undoOf(id op.ID) Change { return Change{Action: Undo, Blocks: []op.Element{op.ElementOf(id, 0)}} }

func (h *History) toggle(by op.ID, c Change) {
	if c.Action != Undo && c.Action != Redo {
		return
	}
	for _, e := range c.Blocks {
		_, listed := h.toggles[e.Op()]
		if h.counts(e.Op()) {
			if !listed {
				h.undone = append(h.undone, e.Op())
			}
			h.toggles[e.Op()] = toggle{by, c.Action == Undo}
		}
	}
}

// counts reports whether an operation belongs to the line, even if it is undone.
func (h *History) counts(id op.ID) bool {
	return !h.hidden[id] && (h.Excludes == nil || !h.Excludes(id))
}

// IsUndone reports whether an operation has been taken back.
func (h *History) IsUndone(id op.ID) bool { return h.toggles[id].undoes }

// UndoneBy reports whether an operation has been taken back, and last by a given one.
func (h *History) UndoneBy(id, by op.ID) bool { return h.toggles[id] == toggle{by, true} }

// saw is Line.Saw, where an operation that was redone takes effect only with that.
func (h *History) saw(later, earlier op.ID) bool {
	redo, toggled := h.toggles[earlier]
	if toggled && !redo.undoes {
		return h.Saw(later, redo.by)
	}
	return h.Saw(later, earlier)
}

// WithBody calls use with the line's text, which use must neither change nor keep.
func (h *History) WithBody(source Source, use func(*crdt.Text)) {
	h.withCountedEdits(source, func(body *crdt.Text) {
		body.Concealing(h.secondCopies, func() { use(body) })
	})
}

func (h *History) withCountedEdits(source Source, use func(*crdt.Text)) {
	g := source(h.Document)
	if h.Excludes != nil {
		g.WithText(h.Document, Body, func(id op.ID) bool { return !h.counts(id) || h.IsUndone(id) }, use)
		return
	}
	g.WithText(h.Document, Body, nil, func(body *crdt.Text) {
		if len(h.Hidden)+len(h.undone) == 0 {
			use(body)
			return
		}
		body.Hiding(slices.Concat(h.Hidden, h.undone), func() { use(body) })
	})
}
