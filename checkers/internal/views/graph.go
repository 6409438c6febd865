// Package views computes reference views of a space's state: its graph and query results.
package views

import (
	"bytes"
	"cmp"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Element is a version of an element. The graphs of a space share it.
type Element struct {
	id       decode.ElementID
	creator  *model.Operation
	Kind     string
	from, to decode.ElementID // of a relation
	deleted  bool
	props    []property // in canonical order
	meta     map[string]cbor.RawMessage
}

// property is the value of a property in one value type.
type property struct {
	name, valueType string
	value           cbor.RawMessage
}

// Graph is a state, indexed for views. Its lists are in order of creation, by (clock, id).
type Graph struct {
	Set                *model.OpSet          // from which the state follows
	State              *model.ReferenceState // of that set
	HasByzantineAuthor bool                  // so a value may have been written in another user's name
	IgnoresDeleted     bool                  // views are those of a released build that does not look whether their subject is deleted
	Rendered           map[any]any           // views that oracles have cached, by a key type of their own

	folds    bool // see Folds
	catalog  *catalog
	elements []*Element // nil until Elements
	byType   map[string][]decode.ElementID
	index    []byte        // nil until Index
	recent   [256]*Element // see find
}

// Adjacency names the relations of one type that lead from an element, or to it.
type Adjacency struct {
	Element decode.ElementID
	Kind    string
}

// GraphOf returns the graph of a reference state of a set. It fails if the specs reject the set.
func GraphOf(h *model.History, set *model.OpSet, state *model.ReferenceState) (*Graph, error) {
	g, cached := state.Graph.(*Graph)
	if cached {
		return g, nil
	}
	err := set.FoldElements(state)
	if err != nil {
		return nil, err
	}
	g = &Graph{Set: set, State: state, Rendered: map[any]any{}, catalog: catalogOf(set.Space), byType: map[string][]decode.ElementID{}}
	g.folds = feature.Folding.InSchema(state.Schema())
	for _, v := range state.Elements {
		if v != nil && v.Decoded == nil {
			g.catalog.add(h, v)
		}
	}
	var last decode.Key
	for _, o := range set.Ops {
		if o.Author != last && !g.HasByzantineAuthor {
			g.HasByzantineAuthor, last = !h.Identities[o.Author], o.Author
		}
	}
	state.Graph = g
	return g, nil
}

// Union returns a graph that has some elements of any spaces. It only answers queries, as a host with a schema does.
func Union(elements []*Element, schema uint8) *Graph {
	sorted := append([]*Element{}, elements...)
	slices.SortFunc(sorted, (*Element).Compare)
	return &Graph{elements: sorted, folds: feature.Folding.InSchema(schema)}
}

// at returns the version of the element with a number, or nil if that is not visible.
func (g *Graph) at(number int) *Element {
	if number >= len(g.State.Elements) || g.State.Elements[number] == nil {
		return nil
	}
	return g.State.Elements[number].Decoded.(*Element)
}

// find returns an element, or nil if it is not visible. Views ask about the same few many times.
func (g *Graph) find(id decode.ElementID) *Element {
	slot := g.slotOf(&id)
	if el := *slot; el != nil && el.id == id {
		return el
	}
	number, known := g.Set.Space.ElementNumber(id)
	if !known {
		return nil
	}
	*slot = g.at(number)
	return *slot
}

func (g *Graph) slotOf(id *decode.ElementID) **Element { return &g.recent[id[0]+id[32]] }

// live returns a live element, or nil.
func (g *Graph) live(id decode.ElementID) *Element {
	el := g.find(id)
	if el == nil || el.deleted {
		return nil
	}
	return el
}

// Elements returns the live elements.
func (g *Graph) Elements() []*Element {
	if g.elements == nil {
		g.elements = slices.AppendSeq([]*Element{}, g.liveAmong(&g.catalog.all))
	}
	return g.elements
}

// liveAmong iterates over the live elements of a list of the catalog.
func (g *Graph) liveAmong(list *candidates) iter.Seq[*Element] {
	return func(yield func(*Element) bool) {
		for _, c := range list.sorted() {
			el := g.at(c.number)
			if el != nil && !el.deleted && !yield(el) {
				return
			}
		}
	}
}

// Deleted reports whether an element was deleted.
func (g *Graph) Deleted(id decode.ElementID) bool {
	el := g.find(id)
	return el != nil && el.deleted
}

// ByType returns the live elements of a type.
func (g *Graph) ByType(kind string) []decode.ElementID {
	ids, known := g.byType[kind]
	if !known {
		for el := range g.liveAmong(g.catalog.byType[kind]) {
			ids = append(ids, el.id)
		}
		g.byType[kind] = ids
	}
	return ids
}

// Outgoing returns a new list of the live relations of a type that lead from an element.
func (g *Graph) Outgoing(from decode.ElementID, kind string) (ids []decode.ElementID) {
	for el := range g.liveAmong(g.catalog.out[Adjacency{from, kind}]) {
		if el.from == from {
			*g.slotOf(&el.id) = el
			ids = append(ids, el.id)
		}
	}
	return ids
}

// Incoming returns a new list of the live relations of a type that lead to an element.
func (g *Graph) Incoming(to decode.ElementID, kind string) (ids []decode.ElementID) {
	for el := range g.liveAmong(g.catalog.in[Adjacency{to, kind}]) {
		if el.to == to {
			*g.slotOf(&el.id) = el
			ids = append(ids, el.id)
		}
	}
	return ids
}

// Type returns the type of a live element, or "", and whether it is a relation.
func (g *Graph) Type(id decode.ElementID) (kind string, relation bool) {
	if el := g.live(id); el != nil {
		return el.Kind, el.from != decode.ElementID{}
	}
	return "", false
}

// Origin is like Type, and also returns the schema of the operation that created the element.
func (g *Graph) Origin(id decode.ElementID) (kind string, relation bool, schema uint64) {
	if el := g.live(id); el != nil {
		return el.Kind, el.from != decode.ElementID{}, el.creator.Header.Schema
	}
	return "", false, 0
}

// Source returns the element that a live relation leads from.
func (g *Graph) Source(relation decode.ElementID) decode.ElementID { return g.live(relation).from }

// Target returns the element that a live relation leads to.
func (g *Graph) Target(relation decode.ElementID) decode.ElementID { return g.live(relation).to }

// Creator returns the operation that created a live element.
func (g *Graph) Creator(id decode.ElementID) *model.Operation { return g.live(id).creator }

// Value returns a property's value of one type, or nil if it has none.
func (g *Graph) Value(id decode.ElementID, prop, valueType string) cbor.RawMessage {
	if el := g.live(id); el != nil {
		return el.value(prop, valueType)
	}
	return nil
}

func (el *Element) value(prop, valueType string) cbor.RawMessage {
	for _, p := range el.props {
		if p.name == prop && p.valueType == valueType {
			return p.value
		}
	}
	return nil
}

// Register returns the value of a register, or null if it has none.
func (g *Graph) Register(id decode.ElementID, prop string) cbor.RawMessage {
	if value := g.Value(id, prop, "register"); value != nil {
		return value
	}
	return cbor.RawMessage{model.CBORNull}
}

// ID returns the element's id.
func (el *Element) ID() decode.ElementID { return el.id }

// Compare orders elements by creation.
func (el *Element) Compare(o *Element) int {
	return cmp.Or(cmp.Compare(el.creator.Header.Clock, o.creator.Header.Clock), bytes.Compare(el.id[:], o.id[:]))
}

// Index returns the expected reply to step.InspectIndex.
func (g *Graph) Index() []byte {
	if g.index != nil {
		return g.index
	}
	byType := map[string][][]byte{}
	var out, in []end
	for _, el := range g.Elements() {
		byType[el.Kind] = append(byType[el.Kind], el.id[:])
		if el.from != (decode.ElementID{}) {
			out, in = append(out, end{&el.from, el}), append(in, end{&el.to, el})
		}
	}
	types := [][]any{}
	for _, t := range slices.Sorted(maps.Keys(byType)) {
		types = append(types, []any{t, byType[t]})
	}
	g.index = decode.Encode([]any{types, adjacencyRows(out), adjacencyRows(in)})
	return g.index
}

// end is one end of a relation.
type end struct {
	at       *decode.ElementID
	relation *Element
}

type adjacencyRow struct {
	_         struct{} `cbor:",toarray"`
	Element   []byte
	Kind      string
	Relations [][]byte
}

// adjacencyRows lists relations as the index does: by element, then by type, then by creation.
func adjacencyRows(ends []end) []adjacencyRow {
	slices.SortFunc(ends, func(a, b end) int {
		if *a.at != *b.at {
			return bytes.Compare(a.at[:], b.at[:])
		}
		return cmp.Or(strings.Compare(a.relation.Kind, b.relation.Kind), a.relation.Compare(b.relation))
	})
	rows := []adjacencyRow{}
	for i, e := range ends {
		if i == 0 || *ends[i-1].at != *e.at || ends[i-1].relation.Kind != e.relation.Kind {
			rows = append(rows, adjacencyRow{Element: e.at[:], Kind: e.relation.Kind})
		}
		row := &rows[len(rows)-1]
		row.Relations = append(row.Relations, e.relation.id[:])
	}
	return rows
}
