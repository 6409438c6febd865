package kit

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// AllIn is like In, but also has the relations from vertices that are not live.
func (s *Space) AllIn(to op.Element, relation string) []Edge {
	return s.allEdges(to, relation, incoming)
}

// IsOrWasA reports whether an element is a live or a deleted vertex of a type.
func (s *Space) IsOrWasA(e op.Element, vertexType string) bool {
	return s.TypeOf(e) == vertexType || s.WasA(e, vertexType)
}

// MadeByOwner reports whether an owner created a visible element under op.CharterV3, where owners manage what others have left.
func (s *Space) MadeByOwner(e op.Element) bool {
	index, known := s.log.Number(e.Op())
	return known && !s.log.BeforeUpgrade(index) && s.Roster().AuthorRole(index) == op.Owner
}

// CompareWriters orders operations as registers do: the last wins. The caller must depend on an element that each changes.
func (s *Space) CompareWriters(a, b *op.Operation) int {
	return cmp.Or(cmp.Compare(s.graph.Time(a), s.graph.Time(b)), cmp.Compare(a.Clock, b.Clock), a.ID.Compare(b.ID))
}
