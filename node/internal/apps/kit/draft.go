package kit

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Draft is an operation that a write fills in. Its first mutation should create the element that the request is about:
// clients take that element's id from the operation's.
type Draft struct {
	op.Draft
	// Sequel, if set, fills in a private operation of the same kind that follows this one, given its id. See module.Sequels.
	Sequel func(first op.ID, sequel *Draft)

	space *Space
}

// NewDraft returns an empty draft of a kind.
func (s *Space) NewDraft(kind string) *Draft { return &Draft{Draft: op.Draft{Kind: kind}, space: s} }

// author has the node sign the draft, and its sequel, for a request.
func (d *Draft) author(r module.Request) error {
	s := d.space
	if d.Sequel == nil {
		return s.host.Author(r, d.Draft)
	}
	return s.host.(module.Sequels).AuthorWithSequel(r, d.Draft, func(first op.ID) op.Draft {
		sequel := s.NewDraft(d.Kind)
		d.Sequel(first, sequel)
		return sequel.Draft
	})
}

// Create creates a vertex.
func (d *Draft) Create(vertexType string) op.Element {
	return d.Add(op.Mutation{Code: op.CreateNode, Type: vertexType})
}

// Relate creates a relation.
func (d *Draft) Relate(from op.Element, relation string, to op.Element) op.Element {
	return d.Add(op.Mutation{Code: op.CreateRelation, Type: relation, From: from, To: to})
}

// Delete deletes a vertex or a relation.
func (d *Draft) Delete(e op.Element) { d.Add(op.Mutation{Code: op.Delete, Element: e}) }

// Set writes a register.
func (d *Draft) Set(e op.Element, prop string, value any) {
	d.Add(op.Mutation{Code: op.Register, Element: e, Prop: prop, Value: d.space.Encode(value)})
}

// SetGiven writes each of some fields that the request has to the register of the same name, in the order of the names.
func (d *Draft) SetGiven(e op.Element, a Args, names ...string) {
	for _, name := range names {
		if a.Has(name) {
			d.Set(e, name, a[name])
		}
	}
}

// Deletion returns the write that deletes the vertex which a field names.
func Deletion(field string, types ...string) Write {
	return Write{Fields{field: Element(types...)}, func(_ *Space, a Args, d *Draft) error {
		d.Delete(a.Element(field))
		return nil
	}}
}
