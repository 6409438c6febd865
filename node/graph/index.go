package graph

import (
	"cmp"
	"iter"
	"slices"
	"sort"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// links holds an element's live relations, sorted by type and then by creation.
type links struct{ in, out []uint32 }

// links returns an element's relations. An implicit element has only those of its creating operation.
func (g *Graph) links(e uint32) links { return g.linksIn(new(links), e) }

// linksIn is like links, but builds the lists of an implicit element in a buffer.
func (g *Graph) linksIn(l *links, e uint32) links {
	if b := g.stateOf(e); b != nil {
		return b.links
	}
	l.in, l.out = l.in[:0], l.out[:0]
	o, made := g.origin(e)
	id := &made.Element
	for i := range o.Mutations {
		if m := &o.Mutations[i]; m.Code == op.CreateRelation && (m.From == *id || m.To == *id) {
			r := e - e%maxImplicit + uint32(i)
			if m.From == *id {
				l.out = g.insert(l.out, r)
			}
			if m.To == *id {
				l.in = g.insert(l.in, r)
			}
		}
	}
	return *l
}

// ByType returns the live elements of a type, in creation order.
func (g *Graph) ByType(t string) []op.Element {
	s, ok := g.symbols[t]
	if !ok {
		return nil
	}
	return g.ids(g.byType[s])
}

// All returns the live elements, in creation order.
func (g *Graph) All() []op.Element {
	all := slices.Concat(g.byType...)
	slices.SortFunc(all, g.compareCreation)
	return g.ids(all)
}

// Incoming returns an element's live incoming relations of a type, in creation order.
func (g *Graph) Incoming(e op.Element, relation string) []op.Element {
	return g.linked(e, relation, links.incoming)
}

// Outgoing returns an element's live outgoing relations of a type, in creation order.
func (g *Graph) Outgoing(e op.Element, relation string) []op.Element {
	return g.linked(e, relation, links.outgoing)
}

// IsTarget reports whether a live relation of any type leads to an element.
func (g *Graph) IsTarget(id op.Element) bool {
	e, found := g.find(&id)
	return found && len(g.links(e).in) > 0
}

func (l links) incoming() []uint32 { return l.in }
func (l links) outgoing() []uint32 { return l.out }

// EndsMark records how far Ends has read some relations. The zero value has read none.
type EndsMark struct {
	unlinked uint32 // how many relations the element had lost
	clears   uint32 // calls of Graph.Clear, plus one, so that the zero mark matches no graph
	all      uint32 // relations of all types on that side of the element
	count    uint32 // relations of the requested type
	last     uint32 // the newest relation of that type
}

// Ends is like Outgoing or Incoming, but copies nothing. It yields the far end of each relation, and the relation. If the
// list has only grown at its end since a mark, it yields just that end and reports so. It advances the mark.
func (g *Graph) Ends(id op.Element, relation string, outgoing bool, mark *EndsMark) (ends iter.Seq2[*op.Element, *op.Element], appended bool) {
	list, appended := g.relationsSince(id, relation, outgoing, mark)
	return func(yield func(far, relation *op.Element) bool) {
		for _, r := range list {
			_, made := g.origin(r)
			far, to := g.stateOf(r).endpoints(made)
			if outgoing {
				far = to
			}
			if !yield(far, &made.Element) {
				return
			}
		}
	}, appended
}

func (g *Graph) relationsSince(id op.Element, relation string, outgoing bool, mark *EndsMark) (list []uint32, appended bool) {
	before := *mark
	*mark = EndsMark{}
	e, found := g.find(&id)
	if !found {
		return nil, false
	}
	both := g.links(e)
	all := both.in
	if outgoing {
		all = both.out
	}
	now := EndsMark{unlinked: g.unlinked[e], clears: uint32(g.clears) + 1, all: uint32(len(all))}
	onlyInserted := now.unlinked == before.unlinked && now.clears == before.clears
	if onlyInserted && now.all == before.all {
		*mark = before
		return nil, true
	}
	list = g.ofType(all, relation)
	if len(list) > 0 {
		now.count, now.last = uint32(len(list)), list[len(list)-1]
	}
	if g.stateOf(e) != nil { // an implicit element has few relations, and they go with it
		*mark = now
	}
	if onlyInserted && (before.count == 0 || list[before.count-1] == before.last) {
		return list[before.count:], true
	}
	return list, false
}

func (g *Graph) linked(id op.Element, relation string, side func(links) []uint32) []op.Element {
	return g.ids(g.relations(id, relation, side))
}

func (g *Graph) relations(id op.Element, relation string, side func(links) []uint32) []uint32 {
	e, ok := g.find(&id)
	if !ok {
		return nil
	}
	return g.ofType(side(g.links(e)), relation)
}

// ofType returns those of the sorted relations that have a type.
func (g *Graph) ofType(all []uint32, relation string) []uint32 {
	_, known := g.symbols[relation]
	if !known {
		return nil
	}
	from := sort.Search(len(all), func(i int) bool { return g.typeOf(all[i]) >= relation })
	return g.leading(all[from:], relation)
}

// leading returns the prefix of the sorted relations that has the given type. None may have a lesser type.
func (g *Graph) leading(all []uint32, relation string) []uint32 {
	return all[:sort.Search(len(all), func(i int) bool { return g.typeOf(all[i]) != relation })]
}

func (g *Graph) ids(elements []uint32) []op.Element {
	ids := make([]op.Element, len(elements))
	for i, e := range elements {
		ids[i] = *g.id(e)
	}
	return ids
}

// AppendIndex appends the result of step.InspectIndex.
func (g *Graph) AppendIndex(b []byte) []byte {
	elements := g.byID(g.elements(), g.visible)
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

func (g *Graph) appendLinks(b []byte, elements []elementRef, side func(links) []uint32) []byte {
	start, groups := len(b), uint64(0)
	var buffer links
	for _, p := range elements {
		for rest := side(g.linksIn(&buffer, p.element)); len(rest) > 0; groups++ {
			relation := g.typeOf(rest[0])
			n := 1 + len(g.leading(rest[1:], relation))
			b = appendText(appendID(crdt.AppendHead(b, crdt.MajorArray, 3), p.id), relation)
			b, rest = g.appendList(b, rest[:n]), rest[n:]
		}
	}
	return slices.Insert(b, start, crdt.AppendHead(nil, crdt.MajorArray, groups)...)
}

func (g *Graph) appendList(b []byte, list []uint32) []byte {
	b = crdt.AppendHead(b, crdt.MajorArray, uint64(len(list)))
	for _, e := range list {
		b = appendID(b, g.id(e))
	}
	return b
}

// indexByType adds an element to the type index, and returns its type.
func (g *Graph) indexByType(e uint32) symbol {
	kind := g.symbol(g.typeOf(e))
	g.byType[kind] = g.insert(g.byType[kind], e)
	return kind
}

// reindex updates the indexes for a materialized element. Only live elements are indexed.
func (g *Graph) reindex(e uint32) {
	b, live := g.stateOf(e), g.live(e)
	if b.listed != 0 && !live {
		g.byType[b.listed-1] = g.remove(g.byType[b.listed-1], e)
		b.listed = 0
	} else if live && b.listed == 0 {
		b.listed = g.indexByType(e) + 1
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

// link indexes a relation at its ends, which are element numbers plus one, or 0 if it has none.
func (g *Graph) link(e, from, to uint32) {
	if from == 0 {
		return
	}
	if !g.implicitLink(e, from-1) {
		l := &g.materialize(from - 1).links
		l.out = g.insert(l.out, e)
	}
	if !g.implicitLink(e, to-1) {
		l := &g.materialize(to - 1).links
		l.in = g.insert(l.in, e)
	}
	g.notify(from - 1)
	g.notify(to - 1)
}

// implicitLink reports whether a relation and its end are both implicit and from the same operation, so that the link
// need not be stored.
func (g *Graph) implicitLink(relation, end uint32) bool {
	return relation/maxImplicit == end/maxImplicit && g.stateOf(relation) == nil && g.stateOf(end) == nil
}

func (g *Graph) unlink(e, from, to uint32) {
	if from == 0 {
		return
	}
	l := &g.materialize(from - 1).links
	l.out = g.remove(l.out, e)
	l = &g.materialize(to - 1).links
	l.in = g.remove(l.in, e)
	if g.unlinked == nil {
		g.unlinked = map[uint32]uint32{}
	}
	g.unlinked[from-1]++
	g.unlinked[to-1]++
	g.notify(from - 1)
	g.notify(to - 1)
}

// insert adds an element to a sorted list. Elements arrive roughly in creation order, so it gallops back from the end, and
// the comparisons depend on how late the element is rather than on the length of the list.
func (g *Graph) insert(list []uint32, e uint32) []uint32 {
	if n := len(list); n == 0 || g.compare(list[n-1], e) < 0 {
		return append(list, e)
	}
	low, high := 0, len(list)-1 // the place is in [low, high]
	for stride := 1; stride <= high; stride *= 2 {
		if g.compare(list[high-stride], e) < 0 {
			low = high - stride + 1
			break
		}
		high -= stride
	}
	at, _ := slices.BinarySearchFunc(list[low:high], e, g.compare)
	return slices.Insert(list, low+at, e)
}

// remove takes an element out of a list that holds it. It searches from the end, over just the elements that must move.
// A binary search is not possible, because an element whose creation was invalidated has no place in the order.
func (g *Graph) remove(list []uint32, e uint32) []uint32 {
	at := len(list) - 1
	for list[at] != e {
		at--
	}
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

// compareCreation orders visible elements by creation.
func (g *Graph) compareCreation(a, b uint32) int {
	x, m := g.origin(a)
	y, n := g.origin(b)
	if x.Clock != y.Clock {
		return cmp.Compare(x.Clock, y.Clock)
	}
	return m.Element.Compare(n.Element)
}
