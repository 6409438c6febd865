package apps

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/traits"
)

// TypeEver returns the type of a live or deleted vertex, or "".
func (s *Scene) TypeEver(e ID) string { return cmp.Or(s.Type(e), s.DeletedType(e)) }

// WithWholes returns a live or deleted vertex, and then all of which its creation makes it a part.
func (s *Scene) WithWholes(e ID) []ID {
	all := []ID{e}
	for i := 0; i < len(all); i++ {
		part := all[i]
		for _, whole := range traits.Of(s.TypeEver(part)).PartOf {
			relations, farEnd := s.Graph.Outgoing(part, whole.Relation), s.Graph.Target
			if whole.Relation == "completed_by" {
				relations, farEnd = s.Graph.Incoming(part, whole.Relation), s.Graph.Source
			}
			for _, r := range relations {
				isOriginal := CreatorOf(r[:]) == CreatorOf(part[:])
				if outer := farEnd(r); isOriginal && s.TypeEver(outer) == whole.Type && !slices.Contains(all, outer) {
					all = append(all, outer)
				}
			}
		}
		if room, isGone := s.DeletedRoomOf(part); isGone {
			all = append(all, room)
		}
	}
	return all
}

// DeletedRoomOf returns the deleted room for which a message or a thread was encrypted, and in whose channel it is.
func (s *Scene) DeletedRoomOf(e ID) (room ID, found bool) {
	o := s.History.Ops[CreatorOf(e[:])]
	if o == nil || !o.Private() {
		return room, false
	}
	room = o.Sealed.Epoch.Scope
	if s.DeletedType(room) != "Room" || !s.Graph.Set.HasTrash() || !s.deletesTextWithRoom() {
		return room, false
	}
	channels := distinct(s.AllOut(room, "talks_in"), s.Graph.Target)
	return room, slices.ContainsFunc(s.AllOut(e, "in_channel"), func(r ID) bool { return slices.Contains(channels, s.Graph.Target(r)) })
}

// IsInDeleted reports whether a vertex is a part of a deleted one.
func (s *Scene) IsInDeleted(e ID) bool {
	return slices.ContainsFunc(s.WithWholes(e)[1:], func(whole ID) bool { return !s.Is(whole) })
}

// ShownState is State as summaries show it, in which a part has gone with its whole, and a block is as in its document.
func (s *Scene) ShownState(e ID) string {
	if s.summarizesFromDocument(e) {
		return s.blocks(s, e).State
	}
	hasGoneAlong := s.Is(e) && feature.Trash.InSchema(s.Schema()) && s.IsInDeleted(e)
	if hasGoneAlong && s.showsPartsAsDeleted() {
		return "deleted"
	}
	return s.State(e)
}
