// Package graph is the materialised graph of one space: nodes and relations with typed properties, kept up to date as
// operations are admitted, become void and take effect again. Its state is a function of the set of operations and the set of
// void ones, whatever the order they came in. It judges nothing: which operations are admitted, and which are void, it is told.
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
	people map[op.Key]*op.Key

	log     Log
	applied numbers // operations, of those that have mutations
	void    numbers
	telling numbers // operations whose elements began plain
	amended numbers // those of them of which an element was opened

	opened  map[uint32]*body // of elements that began plain
	bodies  []*body          // of the others
	at      crdt.Table       // of bodies
	symbols map[string]symbol
	names   []string   // by symbol: of properties and of types
	byType  [][]uint32 // by symbol: live elements, in order of creation

	visible  int      // elements
	state    encoding // as last asked for
	outdated numbers  // elements changed since; none before somebody asks
	secret   bool     // the state is not interned

	changed []uint32 // elements changed since the last Drain
	untold  numbers  // the same, as a set
	watches []*Watch
	words   *lexicon      // nil unless it keeps a full-text index
	values  []*valueIndex // the one asked last first

	loaded map[crdt.Value]bool // while a snapshot is loaded: values that have its operations already
}

type symbol uint32

// New makes an empty graph. Known tells which operations this kernel projects; it must not change its mind.
func New(known func(o *op.Operation) bool) *Graph { return Over(new(ownLog), known) }

// Over is New for operations that a log holds before they are applied.
func Over(log Log, known func(o *op.Operation) bool) *Graph {
	g := &Graph{log: log, known: known, types: crdt.Types(), symbols: map[string]symbol{}, people: map[op.Key]*op.Key{}, opened: map[uint32]*body{}}
	slices.SortFunc(g.types, func(a, b crdt.Type) int { return compareNames(a.Name, b.Name) })
	for i, t := range g.types {
		for _, c := range t.Codes {
			g.kinds[c] = uint8(i)
		}
	}
	g.kinds[op.Metadata] = metadata
	return g
}

// Clear makes the graph empty again. Its subscriptions go on, and hear of all that was live.
func (g *Graph) Clear() {
	for _, e := range slices.Concat(g.byType...) {
		g.change(e)
	}
	g.Drain()
	watches, secret, indexed := g.watches, g.secret, g.words != nil
	*g = *Over(g.log, g.known)
	if g.watches, g.secret = watches, secret; indexed {
		g.IndexWords()
	}
}

// compareNames is the canonical order of map keys: that of their encodings.
func compareNames(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// Apply takes an admitted operation; one that was applied before, or that this kernel does not know, changes nothing. Of a
// void operation only the characters matter: they stay as hidden anchors.
func (g *Graph) Apply(o *op.Operation, author op.Key, void bool) {
	if !g.projects(o) {
		return
	}
	n := g.number(o)
	if !g.applied.add(n) {
		return
	}
	if void {
		g.void.add(n)
	}
	plainly := !void && n < maxTold && g.plainly(o)
	for i := range o.Mutations {
		m := &o.Mutations[i]
		switch {
		case void && !anchors(m.Code):
		case !plainly || !makes(o, &m.Element):
			g.apply(crdt.Write{Op: o, Index: m.Index, Void: void}, author)
		case m.Code <= op.CreateRelation:
			e := n*maxPlain + uint32(i)
			g.telling.add(n)
			g.visible++
			g.touch(e)
			g.list(e)
			from, to := g.ends(e)
			g.link(e, from, to)
		}
	}
}

// ApplyPart is Apply of the mutations of some elements alone. SetVoid must not follow.
func (g *Graph) ApplyPart(o *op.Operation, author op.Key, void bool, within func(op.Element) bool) {
	if !g.projects(o) || !g.applied.add(g.number(o)) {
		return
	}
	for i := range o.Mutations {
		if m := &o.Mutations[i]; within(m.Element) && (!void || anchors(m.Code)) {
			g.apply(crdt.Write{Op: o, Index: m.Index, Void: void}, author)
		}
	}
}

func (g *Graph) projects(o *op.Operation) bool { return len(o.Mutations) > 0 && o.Known && g.known(o) }

// Has tells whether an operation was applied, void or not.
func (g *Graph) Has(id op.ID) bool {
	n, ok := g.log.Number(id)
	return ok && g.applied.has(n)
}

// anchors tells whether others may name places that a mutation of this code made, also where it has no effect.
func anchors(c op.Code) bool { return c == op.Text || c == op.ListInsert || c == op.ListMove }

func (g *Graph) apply(w crdt.Write, author op.Key) {
	o, m := w.Op, w.Mutation()
	e := g.element(&m.Element)
	g.touch(e)
	x := g.open(e)
	switch m.Code {
	case op.CreateNode, op.CreateRelation:
		x.create = o
		g.visible++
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
				x.ends.Apply(crdt.Write{Op: x.create, Index: x.id.Index()})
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
		if v := g.property(&x.props, m); g.loaded == nil || !g.loaded[v] {
			v.Apply(w)
		}
	}
}

// SetVoid says that an applied operation takes no effect from now on.
func (g *Graph) SetVoid(o *op.Operation) {
	n, ok := g.log.Number(o.ID)
	if !ok || !g.applied.has(n) || !g.void.add(n) {
		return
	}
	o = g.log.Op(n)
	for i := range o.Mutations {
		m := &o.Mutations[i]
		e := g.element(&m.Element)
		x := g.open(e)
		g.touch(e)
		w := crdt.Write{Op: o, Index: m.Index}
		switch m.Code {
		case op.CreateNode, op.CreateRelation:
			x.create = nil
			g.visible--
			if x.ends != nil {
				x.ends.Void(w)
			}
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

// Revive says that an applied operation takes effect from now on, if it was void.
func (g *Graph) Revive(o *op.Operation, author op.Key) {
	n, ok := g.log.Number(o.ID)
	if !ok || !g.void.has(n) {
		return
	}
	g.void.remove(n)
	o = g.log.Op(n)
	for i := range o.Mutations {
		g.apply(crdt.Write{Op: o, Index: uint8(i), Again: true}, author)
	}
}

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
	if g.state.bytes != nil {
		g.outdated.add(e)
	}
	g.change(e)
	if g.words != nil {
		g.words.changed(e)
	}
	for _, x := range g.values {
		x.changed(e)
	}
}

// change remembers that who watches an element must hear, if anybody watches.
func (g *Graph) change(e uint32) {
	if len(g.watches) > 0 && g.untold.add(e) {
		g.changed = append(g.changed, e)
	}
}
