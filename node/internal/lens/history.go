package lens

import (
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Write is one write to a register.
type Write struct {
	Op    *op.Operation
	Index uint8 // of the mutation
	Time  int64 // see graph.Times
}

// Value returns what was written.
func (w Write) Value() cbor.RawMessage { return w.Op.Mutations[w.Index].Value }

// Compare orders writes as a register does: the last writer is the greatest.
func (w Write) Compare(o Write) int {
	return cmp.Or(cmp.Compare(w.Time, o.Time), cmp.Compare(w.Op.Clock, o.Op.Clock), w.Op.ID.Compare(o.Op.ID), cmp.Compare(w.Index, o.Index))
}

// Precedes reports whether operation a is in the causal past of operation b. Consecutive calls with one b should be cheap.
type Precedes func(a, b *op.Operation) bool

// OrderOf returns the causal order of the operations in some logs.
func OrderOf(logs ...*journal.Log) Precedes {
	return func(a, b *op.Operation) bool {
		for _, l := range logs {
			if later, ok := l.Number(b.ID); ok {
				earlier, ok := l.Number(a.ID)
				return ok && l.Before(earlier, later)
			}
		}
		return false
	}
}

// History is the effective writes to one register, of which there is at least one.
type History struct {
	initial  cbor.RawMessage // written by the operation that created the element; nil if it wrote none
	edits    []Write         // the last write of each later operation, descending
	precedes Precedes
}

// NewHistory returns the history of a register of an element, given its effective writes in ascending order.
//
// The initial value counts as preceding all edits. A Byzantine author can leave the element's creation out of an edit's
// causal past; that edit would otherwise be merged with a value that older releases show alone. If it also loses to the
// initial value, no release ever shows it.
func NewHistory(element op.Element, writes []Write, precedes Precedes) History {
	h := History{precedes: precedes}
	for i, w := range slices.Backward(writes) {
		if w.Op.ID == element.Op() {
			h.initial = w.Value()
			break
		}
		if i == len(writes)-1 || writes[i+1].Op.ID != w.Op.ID {
			h.edits = append(h.edits, w)
		}
	}
	return h
}

// Last returns the value of the last writer, which is what a release without the lens shows.
func (h History) Last() cbor.RawMessage {
	if len(h.edits) == 0 {
		return h.initial
	}
	return h.edits[0].Value()
}

// maxMerges bounds the three-way merges of one read, since a Byzantine author can make any number of concurrent edits.
// It is part of the graph format.
const maxMerges = 64

// head is an edit that no other one follows, with the edits that it follows.
type head struct {
	Write
	past []Write // descending
}

// heads returns the heads in descending order, but no more than limit.
func (h History) heads(limit int) (heads []head) {
	covered := make([]bool, len(h.edits))
	for i, w := range h.edits {
		if covered[i] || len(heads) == limit {
			continue
		}
		next := head{Write: w}
		for k := i + 1; k < len(h.edits); k++ { // an ancestor has a lower stamp
			if h.precedes(h.edits[k].Op, w.Op) {
				covered[k], next.past = true, append(next.past, h.edits[k])
			}
		}
		heads = append(heads, next)
	}
	return heads
}

// Sources returns the operations of the concurrent edits that Merge combines. A write that replaces the merged value must
// follow them all, or it would be merged with them again.
func (h History) Sources() (ids []op.ID) {
	for _, x := range h.heads(maxMerges + 1) {
		ids = append(ids, x.Op.ID)
	}
	return ids
}

// ThreeWay combines two values that were derived from a base, which is nil if there was no value. It returns false if it
// cannot combine them.
type ThreeWay func(base, earlier, later cbor.RawMessage) (merged cbor.RawMessage, ok bool)

// Merge returns the value of the only edit that no other one follows. If there are several, it merges them, from the last
// writer down. The base of each merge is the merged value of the edits that both sides follow. The last writer wins if a
// merge fails, or if there are too many.
func (h History) Merge(merge ThreeWay) cbor.RawMessage { return h.mergeWithin(maxMerges, merge) }

func (h History) mergeWithin(budget int, merge ThreeWay) cbor.RawMessage {
	heads := h.heads(budget + 2)
	merges := len(heads) - 1
	if merges < 1 || merges > budget {
		return h.Last()
	}
	value, seen := heads[0].Value(), map[*op.Operation]bool{}
	for i, next := range heads[1:] {
		for _, w := range heads[i].past {
			seen[w.Op] = true
		}
		common := h
		common.edits = slices.DeleteFunc(slices.Clone(next.past), func(w Write) bool { return !seen[w.Op] })
		base := common.mergeWithin((budget-merges)/merges, merge)
		var ok bool
		if value, ok = merge(base, next.Value(), value); !ok {
			return h.Last()
		}
	}
	return value
}
