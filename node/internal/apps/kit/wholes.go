package kit

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/kinds"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// WithWholes returns a live or deleted vertex and those of which it is a part, from the inside out. Only a link that the part's
// own creation made counts, so nobody can have another user's text go with something else.
func (s *Space) WithWholes(e op.Element) []op.Element {
	all := []op.Element{e}
	add := func(whole op.Element, found bool) {
		if found && !slices.Contains(all, whole) {
			all = append(all, whole)
		}
	}
	for next := 0; next < len(all); next++ {
		part, creation := all[next], s.Creation(all[next])
		add(s.RoomHolding(part))
		for i := 0; creation != nil && i < len(creation.Mutations); i++ {
			add(s.wholeBy(&creation.Mutations[i], part))
		}
	}
	return all
}

// wholeBy returns the vertex of which a mutation of its creation makes another a part.
func (s *Space) wholeBy(m *op.Mutation, part op.Element) (_ op.Element, found bool) {
	isPartOf := func(whole op.Element) bool {
		return slices.ContainsFunc(kinds.PartsOf(s.statusOf(whole).kind), func(link kinds.PartLink) bool {
			return link.Relation == m.Type && link.FromWhole == (m.To == part) && isAmong(s.statusOf(part).kind, link.Types)
		})
	}
	var edges []Edge
	switch {
	case m.Code != op.CreateRelation:
	case m.From == part:
		edges = s.allEdges(part, m.Type, outgoing)
	case m.To == part && isPartOf(m.From):
		edges = s.allEdges(part, m.Type, incoming)
	}
	for _, x := range edges { // the relation may have been moved or deleted
		if x.Relation == m.Element {
			return x.Vertex, isPartOf(x.Vertex)
		}
	}
	return op.Element{}, false
}

// RoomHolding returns the closed room of which a message or a thread is a part, in a space with a trash. It must be encrypted for
// that room: what was written in the channel before it had one is not its manager's to delete.
func (s *Space) RoomHolding(e op.Element) (room op.Element, found bool) {
	t := s.statusOf(e)
	isInChat := t.kind == "Message" || t.kind == "Thread"
	if !isInChat || t.created.Scope.IsZero() || !feature.Trash.InCharter(s.CharterVersion()) {
		return room, false
	}
	room = op.Element(t.created.Scope)
	for _, channel := range s.AllOut(room, "talks_in") {
		if slices.ContainsFunc(s.AllOut(e, "in_channel"), func(x Edge) bool { return x.Vertex == channel.Vertex }) {
			return room, true
		}
	}
	return room, false
}

// IsDeletedRoom reports whether a scope is that of a room whose deletion has taken its messages along.
func (s *Space) IsDeletedRoom(scope op.Scope) bool {
	return !scope.IsZero() && feature.Trash.InCharter(s.CharterVersion()) && s.WasA(op.Element(scope), "Room")
}

// isShown reports whether a vertex is live and, from the release with the trash on, no part of a deleted one.
func (s *Space) isShown(e op.Element) bool {
	switch vertexType := s.TypeOf(e); {
	case vertexType == "":
		return false
	case vertexType == Hint || !feature.Trash.InSchema(s.Schema()):
		return true
	}
	return !slices.ContainsFunc(s.WithWholes(e), func(whole op.Element) bool { return s.statusOf(whole).deleted })
}
