package trash

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// history indexes what a sweep needs to know of a log beside its graph. It reads each entry once, and holds only their numbers,
// so it keeps no erased text. It includes invalidated entries.
type history struct {
	read         uint32                     // the number of entries so far
	firstNew     uint32                     // the number of entries when it began
	lists        map[op.PayloadID][]listing // those that name each payload, in the order of the log
	lastUnread   map[op.Scope]uint32        // the entry with the greatest clock that stays encrypted
	restorations map[op.Element][]uint32    // of a vertex, or of text in a document
	rewritten    []op.Element               // the documents with a rewrite of their text
	ancestry     map[[2]uint32]bool         // the results of precedes
}

// listing is a list, as one of its payloads has it.
type listing struct {
	entry  uint32
	action op.ErasureAction
}

// Restores reports whether an operation may bring deleted text back.
func Restores(o *op.Operation) bool {
	return slices.Contains([]string{op.RestoreElement, "undo_edit", "redo_edit", "restore_blocks"}, o.Kind) && len(o.Mutations) > 0
}

// follow reads the new entries.
func (h *history) follow(log *journal.Log, plain graph.Log) {
	if h.read == 0 {
		*h = history{
			firstNew: uint32(log.Count()),
			lists:    map[op.PayloadID][]listing{}, lastUnread: map[op.Scope]uint32{},
			restorations: map[op.Element][]uint32{}, ancestry: map[[2]uint32]bool{},
		}
	}
	for ; int(h.read) < log.Count(); h.read++ {
		o := plain.Op(h.read)
		if box, isUnread := op.BoxOf(o); isUnread && o.Clock >= log.Op(h.lastUnread[box.Scope]).Clock {
			h.lastUnread[box.Scope] = h.read
		}
		list, _ := op.ErasureOf(o)
		for _, id := range list.Payloads {
			h.lists[id] = append(h.lists[id], listing{h.read, list.Action})
		}
		if Restores(o) {
			h.addRestoration(o)
		}
	}
}

func (h *history) addRestoration(o *op.Operation) {
	e := o.Mutations[0].Element
	h.restorations[e] = append(h.restorations[e], h.read)
	if document.IsRewrite(o) && !slices.Contains(h.rewritten, e) {
		h.rewritten = append(h.rewritten, e)
	}
}

// precedes reports whether one entry is in the causal past of another.
func (s sight) precedes(earlier, later uint32) bool {
	pair := [2]uint32{earlier, later}
	if _, known := s.ancestry[pair]; !known {
		s.ancestry[pair] = earlier < later && s.log.Before(earlier, later)
	}
	return s.ancestry[pair]
}

// listsOf returns the effective lists that ask for an action on a payload.
func (s sight) listsOf(p payload, action op.ErasureAction) (entries []uint32) {
	for _, x := range s.lists[p.id] {
		if x.action == action && !s.host.Rights().IsVoid(s.log, x.entry) {
			entries = append(entries, x.entry)
		}
	}
	return entries
}

// isKeptAfter reports whether a list that is newer than an operation has cancelled the erasure of a payload.
func (s sight) isKeptAfter(p payload, o *op.Operation) bool {
	return slices.ContainsFunc(s.listsOf(p, op.KeepPayloads), func(keep uint32) bool { return s.log.Op(keep).Clock > o.Clock })
}

// unanswered returns the schedules of a payload that no list has seen and cancelled.
func (s sight) unanswered(p payload) []uint32 {
	keeps := s.listsOf(p, op.KeepPayloads)
	return slices.DeleteFunc(s.listsOf(p, op.ScheduleErasure), func(schedule uint32) bool {
		return slices.ContainsFunc(keeps, func(keep uint32) bool { return s.precedes(schedule, keep) })
	})
}

// restorationsOf returns the effective restorations of some vertices.
func (s sight) restorationsOf(vertices []op.Element) (entries []uint32) {
	for _, e := range vertices {
		entries = append(entries, s.restorations[e]...)
	}
	return slices.DeleteFunc(entries, func(n uint32) bool { return s.graph.Effective(n) == nil })
}
