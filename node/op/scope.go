package op

import "github.com/lifegraph-os/lgos-sim/node/internal/kinds"

// Scope names the members of a space who may read a private operation: it is the element of a room, or the result of
// ScopeOfUser. The zero Scope is the whole space.
type Scope Element

// userMark is the last byte of a scope of one user.
const userMark = 255

// ScopeOfUser returns the scope whose only member is a user.
func ScopeOfUser(user Key) Scope { return Scope(ElementOf(ID(user), userMark)) }

// User returns the member of a scope that ScopeOfUser made.
func (s Scope) User() (user Key, ok bool) { return Key(s[:32]), s[32] == userMark }

// IsZero reports whether s is the whole space.
func (s Scope) IsZero() bool { return s == Scope{} }

// readScope reads a scope if the operation's kind has one, and otherwise skips any value, as release 4 does.
func readScope(r *reader, private bool) (s Scope) {
	if private {
		r.fixed(s[:])
	} else {
		r.raw()
	}
	return s
}

// Subject returns the element that a mutation changes: for a new relation, its source. It is zero for a new vertex.
func (m *Mutation) Subject() Element {
	switch m.Code {
	case CreateNode:
		return Element{}
	case CreateRelation:
		return m.From
	}
	return m.Element
}

// Confined reports whether mutations may be those of a private operation. They must create only private types of vertex,
// edit no text or structure, and change only elements of the operation itself, whose id is own, or of operations for which
// inScope holds. Members of a space who cannot read such an operation then agree with its readers on all other elements.
func Confined(mutations []Mutation, own ID, inScope func(ID) bool) bool {
	for i := range mutations {
		m := &mutations[i]
		origin := m.Subject().Op()
		switch {
		case m.Code == CreateNode:
			if !kinds.PrivateType(m.Type) {
				return false
			}
		case m.Code == Text, m.Code > Move:
			return false
		case origin != own && !inScope(origin):
			return false
		case m.Code == Move && m.From.Op() != own && !inScope(m.From.Op()):
			return false
		}
	}
	return len(mutations) > 0
}

// Lasting reports whether later members of a space can read a draft even if the space's history is secret. A direct edit of
// the graph, or a restoration, is lasting if it only changes elements that lasting operations created, as the deletion of a
// channel does. kindOf returns the kind of an earlier operation, or "".
func (d *Draft) Lasting(kindOf func(ID) string) bool {
	if d.Kind != GraphEdit && d.Kind != RestoreElement {
		return kinds.Lasting(d.Kind)
	}
	for i := range d.Mutations {
		m := &d.Mutations[i]
		if m.Code <= CreateRelation || !kinds.Lasting(kindOf(m.Element.Op())) {
			return false
		}
	}
	return len(d.Mutations) > 0
}
