package kit

import (
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// WasA reports whether an element is a deleted vertex of a type.
func (s *Space) WasA(e op.Element, vertexType string) bool {
	t := s.statusOf(e)
	return t.deleted && !t.relation && t.kind == vertexType
}

// AllOut is like Out, but also has the relations to vertices that are not live.
func (s *Space) AllOut(from op.Element, relation string) []Edge {
	return s.allEdges(from, relation, outgoing)
}

// InitialText returns the last text that the creation of a live or deleted element wrote to a register, or "".
func (s *Space) InitialText(e op.Element, prop string) (text string) {
	v, _ := s.Graph(e).Get(e)
	for _, m := range v.Created.Mutations {
		if m.Code == op.Register && m.Element == e && m.Prop == prop {
			text = ""
			_ = cbor.Unmarshal(m.Value, &text) // a value of another type counts as ""
		}
	}
	return text
}

// RestrictedDeletion is a Deletion that is denied, from PromiseSchema on, while other vertices depend on the deleted one.
// remedy tells the user what to do with them.
func RestrictedDeletion(field, vertexType, remedy string, dependents func(*Space, op.Element) []op.Element) Write {
	return Write{Fields{field: Element(vertexType)}, func(s *Space, a Args, d *Draft) error {
		others := dependents(s, a.Element(field))
		if len(others) > 0 && s.Schema() >= PromiseSchema {
			return step.DenyAppRule.Errorf("the %s is still needed by the %s %q; %s",
				field, strings.ToLower(s.TypeOf(others[0])), s.Describe(others[0]).Title, remedy)
		}
		d.Delete(a.Element(field))
		return nil
	}}
}
