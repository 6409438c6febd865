package trash

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// maxObjections is how often a Sweeper lets others cancel the erasure of a deleted room's text before it gives way. One objection
// may come from a restorer who cannot read the room: see restoredUnread.
const maxObjections = 2

// isDisputed reports whether a reader insists on a payload that goes only with a deleted room, or on a heading's title. Older nodes
// take such text to be in use, so the two would answer each other for ever. The next boot tries again, in case that reader has been updated.
func (s sight) isDisputed(p payload) bool {
	keeps := slices.DeleteFunc(s.listsOf(p, op.KeepPayloads), func(keep uint32) bool { return keep < s.firstNew })
	if len(keeps) < maxObjections {
		return false
	}
	if s.isKeptByOlderNodes(p) {
		return true
	}
	causes := s.deletedAround(p)
	for _, e := range causes {
		if !s.WasA(e, roomType) {
			return false
		}
		keeps = slices.DeleteFunc(keeps, func(keep uint32) bool {
			return !slices.ContainsFunc(s.graph.Deletions(e), func(o *op.Operation) bool { return s.precedes(s.entryOf(o), keep) })
		})
	}
	return len(causes) > 0 && len(keeps) >= maxObjections
}

// deletedAround returns the deleted vertices that hold a payload, or something from which an agent has derived it.
func (s sight) deletedAround(p payload) []op.Element {
	all := s.WithWholes(p.subject)
	if sources := op.SourcesOf(p.op); sources != nil {
		for _, e := range sortedElements(s.gone) {
			if slices.Contains(sources, op.SourceOf(e)) {
				all = append(all, s.WithWholes(e)...)
			}
		}
	}
	return slices.DeleteFunc(all, func(e op.Element) bool { return !s.isDeletedVertex(e) })
}

// quotesErasedRoom reports whether an agent derived a hint in a deleted room from text of that room which is erased. A summary
// hangs on the channel, so it is no part of the room, and a restoration would show it again.
func (r *remains) quotesErasedRoom(p payload) bool {
	sources := op.SourcesOf(p.op)
	if sources == nil || r.TypeOf(p.subject) != kit.Hint || !r.IsDeletedRoom(p.op.Scope) {
		return false
	}
	return slices.ContainsFunc(r.parts[op.Element(p.op.Scope)], func(e op.Element) bool {
		return slices.Contains(sources, op.SourceOf(e)) && r.hasLostText(e, r.outlook)
	})
}
