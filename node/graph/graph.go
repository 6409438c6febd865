// Package graph is the materialised graph of one space: nodes and relations with typed properties, kept up to date as
// operations are admitted and as some become void. Its state is a function of the set of operations and the set of void
// ones, whatever the order they came in. It judges nothing: which operations are admitted, and which are void, it is told.
package graph

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Graph is the state of one space. Operations are shared and immutable: it points at them and copies nothing.
type Graph struct {
	known  func(*op.Operation) bool
	types  []crdt.Type            // in canonical order of their names
	kinds  [op.TextMark + 1]uint8 // the place in types of what a mutation of each code writes
	ops    []*op.Operation        // applied ones that have mutations
	opsAt  crdt.Table
	void   map[*op.Operation]bool
	people map[op.Key]*op.Key

	elements []element
	bodies   []*body // of those that are not plain
	at       crdt.Table
	symbols  map[string]symbol
	names    []string   // by symbol: of properties and of types
	byType   [][]uint32 // by symbol: live elements, in order of creation

	state   []byte   // as last asked for, behind the byte that answers begin with
	parts   []part   // by element: where it stands there
	sorted  []uint32 // elements that state was made from, the first ones, ascending by id
	stale   bool     // some element has changed since
	changed []uint32 // elements changed since the last Drain
	watches []*Watch
	words   *lexicon // nil unless it keeps a full-text index
}

type symbol uint32

// New makes an empty graph. Known tells which operations this kernel projects; it must not change its mind.
func New(known func(o *op.Operation) bool) *Graph {
	g := &Graph{known: known, types: crdt.Types(), symbols: map[string]symbol{}, people: map[op.Key]*op.Key{}, void: map[*op.Operation]bool{}}
	slices.SortFunc(g.types, func(a, b crdt.Type) int { return compareNames(a.Name, b.Name) })
	for i, t := range g.types {
		for _, c := range t.Codes {
			g.kinds[c] = uint8(i)
		}
	}
	g.kinds[op.Metadata] = metadata
	return g
}

// compareNames is the canonical order of map keys: that of their encodings.
func compareNames(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// Apply takes an admitted operation; one that was applied before, or that this kernel does not know, changes nothing. Of a
// void operation only the characters matter: they stay as hidden anchors.
func (g *Graph) Apply(o *op.Operation, author op.Key, void bool) {
	if len(o.Mutations) == 0 || !o.Known || !g.known(o) || g.Has(o.ID) {
		return
	}
	at := uint32(len(g.ops))
	g.opsAt.Add(crdt.Hash(&o.ID), func(i uint32) uint64 { return crdt.Hash(&g.ops[i].ID) })
	g.ops = append(g.ops, o)
	if void {
		g.void[o] = true
	}
	plainly := !void && g.plainly(o)
	for i := range o.Mutations {
		m := &o.Mutations[i]
		switch {
		case void && !anchors(m.Code):
		case !plainly || !makes(o, &m.Element):
			g.apply(o, m, author, void)
		case m.Code <= op.CreateRelation:
			e := g.add(&m.Element, element{at: at, kind: g.symbol(m.Type), index: m.Index, flags: plain})
			g.touch(e)
			g.file(e)
		}
	}
}

// Has tells whether an operation was applied, void or not.
func (g *Graph) Has(id op.ID) bool {
	_, ok := g.opsAt.Find(crdt.Hash(&id), func(i uint32) bool { return g.ops[i].ID == id })
	return ok
}

// anchors tells whether others may name places that a mutation of this code made, also where it has no effect.
func anchors(c op.Code) bool { return c == op.Text || c == op.ListInsert || c == op.ListMove }

func (g *Graph) apply(o *op.Operation, m *op.Mutation, author op.Key, void bool) {
	e := g.element(&m.Element)
	g.touch(e)
	x := g.open(e)
	w := crdt.Write{Op: o, Index: m.Index, Void: void}
	switch m.Code {
	case op.CreateNode, op.CreateRelation:
		x.create, g.elements[e].index, g.elements[e].kind = o, m.Index, g.symbol(m.Type)
		if x.ends != nil {
			x.ends.Apply(w)
		}
		g.file(e)
	case op.Delete:
		x.deletes++
		g.file(e)
	case op.Move:
		if x.ends == nil {
			x.ends = new(crdt.Register)
			if x.create != nil {
				x.ends.Apply(crdt.Write{Op: x.create, Index: g.elements[e].index})
			}
		}
		x.ends.Apply(w)
		g.file(e)
	case op.Text, op.ListInsert, op.ListMove:
		if g.people[author] == nil {
			g.people[author] = &author
		}
		w.Author = g.people[author]
		fallthrough
	default:
		g.property(&x.props, m).Apply(w)
	}
}

// SetVoid says that an applied operation takes no effect from now on. It never takes effect again.
func (g *Graph) SetVoid(o *op.Operation) {
	i, ok := g.opsAt.Find(crdt.Hash(&o.ID), func(i uint32) bool { return g.ops[i].ID == o.ID })
	if !ok {
		return
	}
	if o = g.ops[i]; g.void[o] {
		return
	}
	g.void[o] = true
	for i := range o.Mutations {
		m := &o.Mutations[i]
		e := g.element(&m.Element)
		x := g.open(e)
		g.touch(e)
		w := crdt.Write{Op: o, Index: m.Index}
		switch m.Code {
		case op.CreateNode, op.CreateRelation:
			x.create = nil
			g.file(e)
		case op.Delete:
			x.deletes--
			g.file(e)
		case op.Move:
			x.ends.Void(w)
			g.file(e)
		default:
			g.property(&x.props, m).Void(w)
		}
	}
}

// element is the place of an element, which is made empty if nothing was said of it yet.
func (g *Graph) element(id *op.Element) uint32 {
	if e, ok := g.find(id); ok {
		return e
	}
	g.bodies = append(g.bodies, &body{id: id})
	return g.add(id, element{at: uint32(len(g.bodies) - 1)})
}

func (g *Graph) add(id *op.Element, x element) uint32 {
	e := uint32(len(g.elements))
	g.elements = append(g.elements, x)
	g.at.Add(hash(id), func(e uint32) uint64 { return hash(g.id(e)) })
	return e
}

func (g *Graph) find(id *op.Element) (uint32, bool) {
	return g.at.Find(hash(id), func(e uint32) bool { return *g.id(e) == *id })
}

func hash(id *op.Element) uint64 { return crdt.Hash((*[32]byte)(id[:32])) + uint64(id[32]) }

// symbol is the number of a name.
func (g *Graph) symbol(name string) symbol {
	s, ok := g.symbols[name]
	if !ok {
		s = symbol(len(g.names))
		g.symbols[name] = s
		g.names = append(g.names, name)
		g.byType = append(g.byType, nil)
	}
	return s
}

// touch remembers that an element's part of the state is out of date.
func (g *Graph) touch(e uint32) {
	g.elements[e].flags |= stale
	g.stale = true
	g.change(e)
	if g.words != nil {
		g.words.changed(g, e)
	}
}

// change remembers that who watches an element must hear, if anybody watches.
func (g *Graph) change(e uint32) {
	if x := &g.elements[e]; len(g.watches) > 0 && !x.has(changed) {
		x.flags |= changed
		g.changed = append(g.changed, e)
	}
}
