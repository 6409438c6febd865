package graph

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// links are the live relations that end at an element, by type, then in order of creation.
type links struct{ in, out []uint32 }

// links of an element are told by the operation that made it as long as it is plain: it has no others.
func (g *Graph) links(e uint32) (l links) {
	if b := g.body(e); b != nil {
		return b.links
	}
	o, made := g.origin(e)
	id := &made.Element
	for i := range o.Mutations {
		if m := &o.Mutations[i]; m.Code == op.CreateRelation && (m.From == *id || m.To == *id) {
			r := e - e%maxPlain + uint32(i)
			if m.From == *id {
				l.out = g.insert(l.out, r)
			}
			if m.To == *id {
				l.in = g.insert(l.in, r)
			}
		}
	}
	return l
}

// ByType lists the live elements of a type, in order of creation.
func (g *Graph) ByType(t string) []op.Element {
	s, ok := g.symbols[t]
	if !ok {
		return nil
	}
	return g.ids(g.byType[s])
}

// Incoming lists the live relations of a type that lead to an element, in order of creation.
func (g *Graph) Incoming(e op.Element, relation string) []op.Element {
	return g.linked(e, relation, links.incoming)
}

// Outgoing lists the live relations of a type that lead from an element, in order of creation.
func (g *Graph) Outgoing(e op.Element, relation string) []op.Element {
	return g.linked(e, relation, links.outgoing)
}

func (l links) incoming() []uint32 { return l.in }
func (l links) outgoing() []uint32 { return l.out }

func (g *Graph) linked(id op.Element, relation string, side func(links) []uint32) []op.Element {
	e, ok := g.find(&id)
	if _, known := g.symbols[relation]; !ok || !known {
		return nil
	}
	all := side(g.links(e))
	from := sort.Search(len(all), func(i int) bool { return g.kindOf(all[i]) >= relation })
	return g.ids(g.leading(all[from:], relation))
}

// leading are the relations of a type at the front of some links, which have none of a lesser type.
func (g *Graph) leading(all []uint32, relation string) []uint32 {
	return all[:sort.Search(len(all), func(i int) bool { return g.kindOf(all[i]) != relation })]
}

func (g *Graph) ids(elements []uint32) []op.Element {
	ids := make([]op.Element, len(elements))
	for i, e := range elements {
		ids[i] = *g.id(e)
	}
	return ids
}

// AppendIndex appends what step.InspectIndex answers.
func (g *Graph) AppendIndex(b []byte) []byte {
	elements := g.byID(g.elements())
	b = crdt.AppendHead(slices.Grow(b, elementBytes*len(elements)), crdt.MajorArray, 3)
	var kinds []symbol
	for s, list := range g.byType {
		if len(list) > 0 {
			kinds = append(kinds, symbol(s))
		}
	}
	slices.SortFunc(kinds, func(x, y symbol) int { return cmp.Compare(g.names[x], g.names[y]) })
	b = crdt.AppendHead(b, crdt.MajorArray, uint64(len(kinds)))
	for _, s := range kinds {
		b = g.appendList(appendText(crdt.AppendHead(b, crdt.MajorArray, 2), g.names[s]), g.byType[s])
	}
	b = g.appendLinks(b, elements, links.outgoing)
	return g.appendLinks(b, elements, links.incoming)
}

func (g *Graph) appendLinks(b []byte, elements []named, side func(links) []uint32) []byte {
	type group struct {
		end       *op.Element
		relations []uint32 // of one type
	}
	var groups []group
	for _, p := range elements {
		for rest := side(g.links(p.element)); len(rest) > 0; {
			n := 1 + len(g.leading(rest[1:], g.kindOf(rest[0])))
			groups, rest = append(groups, group{p.id, rest[:n]}), rest[n:]
		}
	}
	b = crdt.AppendHead(b, crdt.MajorArray, uint64(len(groups)))
	for _, x := range groups {
		b = appendText(appendID(crdt.AppendHead(b, crdt.MajorArray, 3), x.end), g.kindOf(x.relations[0]))
		b = g.appendList(b, x.relations)
	}
	return b
}

func (g *Graph) appendList(b []byte, list []uint32) []byte {
	b = crdt.AppendHead(b, crdt.MajorArray, uint64(len(list)))
	for _, e := range list {
		b = appendID(b, g.id(e))
	}
	return b
}

// list enters an element in the index by type, and gives that.
func (g *Graph) list(e uint32) symbol {
	kind := g.symbol(g.kindOf(e))
	g.byType[kind] = g.insert(g.byType[kind], e)
	return kind
}

// file puts an element that has a body where the indexes should have it now: nowhere unless it is live.
func (g *Graph) file(e uint32) {
	b, live := g.body(e), g.live(e)
	if b.listed != 0 && !live {
		g.byType[b.listed-1] = g.remove(g.byType[b.listed-1], e)
		b.listed = 0
	} else if live && b.listed == 0 {
		b.listed = g.list(e) + 1
	}
	var from, to uint32
	if live {
		if a, b := g.endpoints(e); a != nil {
			from, to = g.element(a)+1, g.element(b)+1
		}
	}
	if from != b.from || to != b.to {
		g.unlink(e, b.from, b.to)
		b.from, b.to = from, to
		g.link(e, from, to)
	}
}

// link enters a relation at its ends, given plus one; 0 if it has none.
func (g *Graph) link(e, from, to uint32) {
	if from == 0 {
		return
	}
	if !g.told(e, from-1) {
		l := &g.open(from - 1).links
		l.out = g.insert(l.out, e)
	}
	if !g.told(e, to-1) {
		l := &g.open(to - 1).links
		l.in = g.insert(l.in, e)
	}
	g.change(from - 1)
	g.change(to - 1)
}

// told tells whether a relation and what it leads from or to are plain and made by one operation, which tells of both.
func (g *Graph) told(relation, end uint32) bool {
	return relation/maxPlain == end/maxPlain && g.body(relation) == nil && g.body(end) == nil
}

func (g *Graph) unlink(e, from, to uint32) {
	if from == 0 {
		return
	}
	l := &g.open(from - 1).links
	l.out = g.remove(l.out, e)
	l = &g.open(to - 1).links
	l.in = g.remove(l.in, e)
	g.change(from - 1)
	g.change(to - 1)
}

func (g *Graph) insert(list []uint32, e uint32) []uint32 {
	if n := len(list); n == 0 || g.compare(list[n-1], e) < 0 {
		return append(list, e)
	}
	at, _ := slices.BinarySearchFunc(list, e, g.compare)
	return slices.Insert(list, at, e)
}

func (g *Graph) remove(list []uint32, e uint32) []uint32 {
	at := slices.Index(list, e)
	return slices.Delete(list, at, at+1)
}

// compare orders live elements by type, then by creation: (clock, operation id, mutation index).
func (g *Graph) compare(a, b uint32) int {
	x, m := g.origin(a)
	y, n := g.origin(b)
	if c := cmp.Or(strings.Compare(m.Type, n.Type), cmp.Compare(x.Clock, y.Clock)); c != 0 {
		return c
	}
	return m.Element.Compare(n.Element)
}

// compareAge orders visible elements by creation.
func (g *Graph) compareAge(a, b uint32) int {
	x, m := g.origin(a)
	y, n := g.origin(b)
	return cmp.Or(cmp.Compare(x.Clock, y.Clock), m.Element.Compare(n.Element))
}
