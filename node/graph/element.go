package graph

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// body is what an element has come to.
type body struct {
	id      *op.Element    // inside an operation
	create  *op.Operation  // nil while there is none that takes effect: the element is not visible
	ends    *crdt.Register // of the creation and the moves; nil while nothing moved it
	props   []property     // sorted
	links   links
	deletes uint32 // effective ones
	from    uint32 // where the index has its ends, plus one
	to      uint32
	listed  symbol // the type under which the index has it, plus one
}

// property is one value of an element: of a property by one type, or one entry of its metadata.
type property struct {
	value crdt.Value
	name  symbol
	kind  uint8 // place in Graph.types, or metadata
}

const metadata = 255

// plainly tells whether an operation, which is about to be applied, tells all of the elements that it makes: nothing was said of
// one before, and the operation neither moves or deletes one of them, nor moves anything to one, nor writes to it what takes the place
// of other writes or needs to know its author.
func (g *Graph) plainly(o *op.Operation) bool {
	if len(o.Mutations) > maxPlain {
		return false
	}
	for i := range o.Mutations {
		switch m := &o.Mutations[i]; m.Code {
		case op.CreateNode, op.CreateRelation:
			if _, known := g.findBodied(&m.Element); known {
				return false
			}
		case op.Move:
			if makes(o, &m.Element) || makes(o, &m.From) || makes(o, &m.To) {
				return false
			}
		case op.Register, op.SetAdd, op.CounterAdd, op.Metadata:
		case op.Assign, op.MapPut:
			if len(m.Dots) > 0 && makes(o, &m.Element) {
				return false
			}
		default:
			if makes(o, &m.Element) {
				return false
			}
		}
	}
	return true
}

// makes tells whether an operation makes an element.
func makes(o *op.Operation, e *op.Element) bool { return [32]byte(e[:32]) == o.ID }

// body is nil of a plain element.
func (g *Graph) body(e uint32) *body {
	switch {
	case e >= bodied:
		return g.bodies[e-bodied]
	case g.amended.has(e / maxPlain):
		return g.opened[e]
	}
	return nil
}

// origin is the operation and the mutation that made an element which is visible, or began plain.
func (g *Graph) origin(e uint32) (*op.Operation, *op.Mutation) {
	if e >= bodied {
		x := g.bodies[e-bodied]
		return x.create, &x.create.Mutations[x.id.Index()]
	}
	o := g.log.Op(e / maxPlain)
	return o, &o.Mutations[e%maxPlain]
}

// id is the name of an element.
func (g *Graph) id(e uint32) *op.Element {
	if e >= bodied {
		return g.bodies[e-bodied].id
	}
	return &g.log.Op(e / maxPlain).Mutations[e%maxPlain].Element
}

// kindOf is the type of a visible element.
func (g *Graph) kindOf(e uint32) string {
	_, m := g.origin(e)
	return m.Type
}

// made is the operation that made a visible element; nil of another.
func (g *Graph) made(e uint32) *op.Operation {
	if x := g.body(e); x != nil {
		return x.create
	}
	return g.log.Op(e / maxPlain)
}

// live tells whether an element is visible and not deleted.
func (g *Graph) live(e uint32) bool { return g.body(e).live() }

func (x *body) live() bool { return x == nil || x.create != nil && x.deletes == 0 }

// endpoints are from and to of a visible relation; nil of a node.
func (g *Graph) endpoints(e uint32) (from, to *op.Element) {
	_, made := g.origin(e)
	return g.body(e).endpoints(made)
}

func (x *body) endpoints(made *op.Mutation) (from, to *op.Element) {
	m := made
	if m.Code != op.CreateRelation {
		return nil, nil
	}
	if x != nil && x.ends != nil {
		m = x.ends.Last()
	}
	return &m.From, &m.To
}

// open gives an element a body, to be written to. The ends of a relation get theirs first: what is plain tells of plain relations
// alone.
func (g *Graph) open(e uint32) *body {
	if b := g.body(e); b != nil {
		return b
	}
	o, m := g.origin(e)
	b := &body{id: &m.Element, create: o, props: g.props(e), links: g.links(e), listed: g.symbol(m.Type) + 1}
	if from, to := g.ends(e); from != 0 {
		g.open(from - 1)
		g.open(to - 1)
		b.from, b.to = from, to
	}
	g.amended.add(e / maxPlain)
	g.opened[e] = b
	return b
}

// ends are the numbers of a relation's ends in the index, plus one; 0 where it has none there.
func (g *Graph) ends(e uint32) (from, to uint32) {
	if b := g.body(e); b != nil {
		return b.from, b.to
	}
	if a, b := g.endpoints(e); a != nil {
		return g.element(a) + 1, g.element(b) + 1
	}
	return 0, 0
}

// props are the properties of an element, to be read alone.
func (g *Graph) props(e uint32) (all []property) {
	if b := g.body(e); b != nil {
		return b.props
	}
	o, made := g.origin(e)
	for i := range o.Mutations {
		if m := &o.Mutations[i]; m.Code > op.CreateRelation && m.Element == made.Element {
			g.property(&all, m).Apply(crdt.Write{Op: o, Index: m.Index})
		}
	}
	return all
}

// property is the value that a mutation writes; it is made if it is not there.
func (g *Graph) property(props *[]property, m *op.Mutation) crdt.Value {
	name, kind := g.symbol(m.Prop), g.kinds[m.Code]
	at, ok := g.findProperty(*props, name, kind)
	if !ok {
		p := property{name: name, kind: kind}
		if kind == metadata {
			p.value = new(crdt.Register)
		} else {
			p.value = g.types[kind].New()
		}
		*props = slices.Insert(*props, at, p)
	}
	return (*props)[at].value
}

// findProperty finds a property among those of an element: first the properties, then the metadata, both in canonical
// order of their names, the types of one property in canonical order of theirs.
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

// value is a property of a live element; nil if there is none that counts.
func (g *Graph) value(id op.Element, prop string, code op.Code) crdt.Value {
	e, ok := g.find(&id)
	if !ok || !g.live(e) {
		return nil
	}
	props := g.props(e) // which may bring the first property of this name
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
