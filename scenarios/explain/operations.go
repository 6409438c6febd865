package explain

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// operations holds the decoded operations of a run, for questions about their authors and their causal order.
type operations struct {
	all  []*op.Operation // by clock and id
	byID map[op.ID]*op.Operation

	times map[*op.Operation]int64 // see byStamp
}

// decodeOperations decodes what any host signed or applied.
func decodeOperations(t *trace, view sim.View) *operations {
	ops := &operations{byID: map[op.ID]*op.Operation{}}
	add := func(id op.ID) {
		if _, tried := ops.byID[id]; tried {
			return
		}
		o := t.operation(id, view)
		ops.byID[id] = o
		if o != nil {
			ops.all = append(ops.all, o)
		}
	}
	for _, id := range t.order {
		add(id)
	}
	for _, a := range t.applied {
		add(a.id)
	}
	slices.SortFunc(ops.all, func(a, b *op.Operation) int { return cmp.Or(cmp.Compare(a.Clock, b.Clock), a.ID.Compare(b.ID)) })
	return ops
}

// bytesOf returns an operation's bytes, or nil. A Byzantine author may not report them, so they then come from a replica.
func (t *trace) bytesOf(id op.ID, view sim.View) []byte {
	if b := t.authored[id].bytes; b != nil || view == nil {
		return b
	}
	for h := range sim.HostID(view.Hosts()) {
		if b := view.Inspect(h+1, step.InspectOp+" "+id.String()); len(b) > 1 {
			return bytes.Clone(b[1:])
		}
	}
	return nil
}

// author returns the identity that the first operation of a chain names, or zero if that operation is unknown.
func (ops *operations) author(o *op.Operation) op.Key {
	for ; o != nil; o = ops.byID[o.Prev] {
		if o.Seq == 1 {
			return o.Identity
		}
	}
	return op.Key{}
}

// precedes reports whether a is in the causal past of b.
func (ops *operations) precedes(a, b *op.Operation) bool {
	seen := map[op.ID]bool{}
	for todo := []*op.Operation{b}; len(todo) > 0; todo = todo[1:] {
		for _, id := range append([]op.ID{todo[0].Prev}, todo[0].Deps...) {
			if id == a.ID {
				return true
			}
			if parent := ops.byID[id]; parent != nil && !seen[id] {
				seen[id] = true
				todo = append(todo, parent)
			}
		}
	}
	return false
}

// relation returns the verb for a's place in the causal order, relative to b.
func (ops *operations) relation(a, b *op.Operation) string {
	switch {
	case ops.precedes(b, a):
		return "causally follows"
	case ops.precedes(a, b):
		return "causally precedes"
	}
	return "is concurrent with"
}

func nameOf(o *op.Operation) string { return fmt.Sprintf("operation %s (%s)", shortID(o.ID), o.Kind) }

// byAuthor returns " by " and the host that signed an operation, or "" if none reported that.
func (w *storyBuilder) byAuthor(o *op.Operation) string {
	a, known := w.t.authored[o.ID]
	if !known {
		return ""
	}
	return " by " + w.x.hosts.name(a.host)
}

// signedInTime reports whether an operation existed by the violation.
func (w *storyBuilder) signedInTime(o *op.Operation) bool {
	a, known := w.t.authored[o.ID]
	return !known || w.t.timeOf(a.step) <= w.s.at
}

// appliedIn returns the step in which a host first applied an operation, or -1 if it had not by the violation.
func (w *storyBuilder) appliedIn(h sim.HostID, id op.ID) int32 {
	for _, a := range w.t.applied {
		if a.id == id && sim.HostID(w.t.steps[a.step].host) == h && w.t.timeOf(a.step) <= w.s.at {
			return a.step
		}
	}
	return -1
}

// addRelated adds where an operation came from and, unless the story follows it anyway, when the failing host applied it.
func (w *storyBuilder) addRelated(o *op.Operation) {
	w.addOrigin(o)
	h := w.failingHost()
	at := w.appliedIn(h, o.ID)
	if at >= 0 && w.s.index(o.ID) < 0 && w.t.authored[o.ID].host != h {
		w.addCause(Line{At: w.t.timeOf(at), Host: h, Text: "applies " + nameOf(o), step: at, order: 1})
	}
}
