package graph

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// elementState is the materialized state of an element.
type elementState struct {
	id      *op.Element    // points into an operation
	create  *op.Operation  // nil unless its creation is effective or it is a placeholder; the element is then not visible
	ends    *crdt.Register // the creation and the moves; nil if it was never moved
	props   []property     // sorted
	links   links
	deletes uint32 // number of deletions that stand
	from    uint32 // the numbers of the ends under which it is indexed, plus one
	to      uint32
	listed  symbol // the type under which it is indexed, plus one
}

// property is one value of an element: a property in one value type, or a metadata entry.
type property struct {
	value crdt.Value
	name  symbol
	kind  uint8 // index in Graph.types, or metadata
}

const metadata = 255

// allowsImplicit reports whether the elements that o creates can stay implicit (see numbering.go). They can unless:
//   - o has more than maxImplicit mutations;
//   - an earlier operation referred to one of them;
//   - o moves or deletes one, or moves something to one;
//   - o writes to one in a way that supersedes other writes or depends on the author.
func (g *Graph) allowsImplicit(o *op.Operation) bool {
	if len(o.Mutations) > maxImplicit {
		return false
	}
	for i := range o.Mutations {
		switch m := &o.Mutations[i]; m.Code {
		case op.CreateNode, op.CreateRelation:
			if _, known := g.findExplicit(&m.Element); known {
				return false
			}
		case op.Move:
			if createdBy(o, &m.Element) || createdBy(o, &m.From) || createdBy(o, &m.To) {
				return false
			}
		case op.Register, op.SetAdd, op.CounterAdd, op.Metadata:
		case op.Assign, op.MapPut:
			if len(m.Dots) > 0 && createdBy(o, &m.Element) {
				return false
			}
		default:
			if createdBy(o, &m.Element) {
				return false
			}
		}
	}
	return true
}

// createdBy reports whether e is an element of operation o.
func createdBy(o *op.Operation, e *op.Element) bool { return [32]byte(e[:32]) == o.ID }

// stateOf returns an element's state, or nil if the element is implicit.
func (g *Graph) stateOf(e uint32) *elementState {
	switch {
	case e >= explicitBase:
		return g.states[e-explicitBase]
	case g.hasMaterialized.has(e / maxImplicit):
		return g.materialized[e]
	}
	return nil
}

// origin returns the operation and the mutation that created an element, which must be visible or have begun as
// implicit.
func (g *Graph) origin(e uint32) (*op.Operation, *op.Mutation) {
	if e >= explicitBase {
		x := g.states[e-explicitBase]
		return x.create, &x.create.Mutations[x.id.Index()]
	}
	o := g.log.Op(e / maxImplicit)
	return o, &o.Mutations[e%maxImplicit]
}

// id returns an element's id.
func (g *Graph) id(e uint32) *op.Element {
	if e >= explicitBase {
		return g.states[e-explicitBase].id
	}
	return &g.log.Op(e / maxImplicit).Mutations[e%maxImplicit].Element
}

// typeOf returns the type of a visible element.
func (g *Graph) typeOf(e uint32) string {
	_, m := g.origin(e)
	return m.Type
}

// made returns the operation that created an element, or nil if the element is not visible.
func (g *Graph) made(e uint32) *op.Operation {
	if x := g.stateOf(e); x != nil {
		return x.create
	}
	return g.log.Op(e / maxImplicit)
}

// live reports whether an element is visible and not deleted.
func (g *Graph) live(e uint32) bool { return g.stateOf(e).live() }

func (x *elementState) live() bool { return x == nil || x.create != nil && x.deletes == 0 }

// endpoints returns the ends of a visible relation, or nil for a vertex.
func (g *Graph) endpoints(e uint32) (from, to *op.Element) {
	_, made := g.origin(e)
	return g.stateOf(e).endpoints(made)
}

func (x *elementState) endpoints(made *op.Mutation) (from, to *op.Element) {
	m := made
	if m.Code != op.CreateRelation {
		return nil, nil
	}
	if x != nil && x.ends != nil {
		m = x.ends.Last()
	}
	return &m.From, &m.To
}

// materialize returns an element's state for writing, and creates it if the element is implicit. It materializes a
// relation's ends first, because an implicit element may have only implicit relations.
func (g *Graph) materialize(e uint32) *elementState {
	if b := g.stateOf(e); b != nil {
		return b
	}
	o, m := g.origin(e)
	b := &elementState{id: &m.Element, create: o, props: g.initialProps(e, false), links: g.links(e), listed: g.symbol(m.Type) + 1}
	if from, to := g.ends(e); from != 0 {
		g.materialize(from - 1)
		g.materialize(to - 1)
		b.from, b.to = from, to
	}
	g.hasMaterialized.add(e / maxImplicit)
	g.materialized[e] = b
	return b
}

// ends returns the numbers of a relation's ends in the index, plus one, or 0 if it is not indexed.
func (g *Graph) ends(e uint32) (from, to uint32) {
	if b := g.stateOf(e); b != nil {
		return b.from, b.to
	}
	if a, b := g.endpoints(e); a != nil {
		return g.element(a) + 1, g.element(b) + 1
	}
	return 0, 0
}

// props returns an element's properties, which must not be modified.
func (g *Graph) props(e uint32) []property {
	if b := g.stateOf(e); b != nil {
		return b.props
	}
	return g.initialProps(e, true)
}

// initialProps builds the properties of an implicit element. If final is set, they will get no further writes.
func (g *Graph) initialProps(e uint32, final bool) (all []property) {
	o, made := g.origin(e)
	for i := range o.Mutations {
		if m := &o.Mutations[i]; m.Code > op.CreateRelation && m.Element == made.Element {
			g.property(&all, m, final).Apply(g.write(o, m.Index))
		}
	}
	return all
}

// property returns the value that a mutation writes, and creates it if necessary. If sole is set, only the mutation's
// operation writes it.
func (g *Graph) property(props *[]property, m *op.Mutation, sole bool) crdt.Value {
	name, kind := g.symbol(m.Prop), g.kinds[m.Code]
	at, ok := g.findProperty(*props, name, kind)
	if !ok {
		p := property{name: name, kind: kind}
		switch {
		case kind == metadata:
			p.value = new(crdt.Register)
		case g.needsLens(m, sole):
			p.value = &lensedRegister{graph: g}
		default:
			p.value = g.types[kind].New()
		}
		*props = slices.Insert(*props, at, p)
	}
	return (*props)[at].value
}

// findProperty searches an element's sorted properties. Properties come before metadata, both in canonical order of
// their names. The value types of one property are in canonical order of the type names.
func (g *Graph) findProperty(props []property, name symbol, kind uint8) (int, bool) {
	return slices.BinarySearchFunc(props, property{name: name, kind: kind}, func(a, b property) int {
		if c := (a.kind == metadata) != (b.kind == metadata); c {
			if a.kind == metadata {
				return 1
			}
			return -1
		}
		if a.name != b.name {
			return compareNames(g.names[a.name], g.names[b.name])
		}
		return int(a.kind) - int(b.kind)
	})
}

// value returns a property of a live element, or nil if it has no effective write.
func (g *Graph) value(id op.Element, prop string, code op.Code) crdt.Value {
	e, ok := g.find(&id)
	if !ok || !g.live(e) {
		return nil
	}
	return g.written(e, prop, code)
}

// written is value for a visible element, which may be deleted.
func (g *Graph) written(e uint32, prop string, code op.Code) crdt.Value {
	props := g.props(e) // first, since it may intern the property's name
	name, ok := g.symbols[prop]
	if !ok {
		return nil
	}
	at, ok := g.findProperty(props, name, g.kinds[code])
	if !ok || !props[at].value.Present() {
		return nil
	}
	return props[at].value
}
