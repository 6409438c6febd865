// Package views computes reference views of a space's state: its graph and query results.
package views

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Element is a live element of a state.
type Element struct {
	id       decode.ElementID
	creator  *model.Operation
	Kind     string
	from, to decode.ElementID // of a relation
	props    map[string]map[string]cbor.RawMessage
	meta     map[string]cbor.RawMessage
}

// Graph is a state, indexed for views. Its lists are in order of creation, by (clock, id).
type Graph struct {
	Set                *model.OpSet          // from which the state follows
	State              *model.ReferenceState // of that set; nil unless the graph is that of a request
	Elements           []*Element
	live               map[decode.ElementID]*Element
	deleted            map[decode.ElementID]bool
	byType             map[string][]decode.ElementID
	out, in            map[Adjacency][]decode.ElementID
	HasByzantineAuthor bool        // so a value may have been written in another user's name
	IgnoresDeleted     bool        // views are those of a released build that does not look whether their subject is deleted
	Index              []byte      // the expected reply to step.InspectIndex
	Rendered           map[any]any // views that oracles have cached, by a key type of their own
}

// Adjacency names the relations of one type that lead from an element, or to it.
type Adjacency struct {
	Element decode.ElementID
	Kind    string
}

// NewGraph decodes and indexes the canonical state of a set of operations.
func NewGraph(h *model.History, set *model.OpSet, state []byte) *Graph {
	g := &Graph{
		Set:      set,
		live:     map[decode.ElementID]*Element{},
		deleted:  map[decode.ElementID]bool{},
		byType:   map[string][]decode.ElementID{},
		out:      map[Adjacency][]decode.ElementID{},
		in:       map[Adjacency][]decode.ElementID{},
		Rendered: map[any]any{},
	}
	var entries []struct {
		_        struct{} `cbor:",toarray"`
		ID       []byte
		Type     string
		From, To []byte
		Deleted  bool
		Props    map[string]map[string]cbor.RawMessage
		Meta     map[string]cbor.RawMessage
	}
	if err := h.WideCBOR.Unmarshal(state, &entries); err != nil {
		panic(fmt.Sprintf("checkers: the specs' state is unreadable: %v", err))
	}
	for i := range entries {
		if e := &entries[i]; !e.Deleted {
			el := &Element{id: decode.ElementID(e.ID), Kind: e.Type, props: e.Props, meta: e.Meta}
			el.creator = h.Ops[decode.ToKey(e.ID[:32])]
			if e.From != nil {
				el.from, el.to = decode.ElementID(e.From), decode.ElementID(e.To)
			}
			g.live[el.id] = el
			g.Elements = append(g.Elements, el)
		} else {
			g.deleted[decode.ElementID(e.ID)] = true
		}
	}
	slices.SortFunc(g.Elements, (*Element).Compare)
	for _, el := range g.Elements {
		g.byType[el.Kind] = append(g.byType[el.Kind], el.id)
		if el.from != (decode.ElementID{}) {
			out, in := Adjacency{el.from, el.Kind}, Adjacency{el.to, el.Kind}
			g.out[out], g.in[in] = append(g.out[out], el.id), append(g.in[in], el.id)
		}
	}
	for _, o := range set.Ops {
		g.HasByzantineAuthor = g.HasByzantineAuthor || !h.Identities[o.Author]
	}
	types := [][]any{}
	for _, t := range slices.Sorted(maps.Keys(g.byType)) {
		types = append(types, []any{t, g.byType[t]})
	}
	g.Index = decode.Encode([]any{types, sortedAdjacency(g.out), sortedAdjacency(g.in)})
	return g
}

// Deleted reports whether an element was deleted.
func (g *Graph) Deleted(id decode.ElementID) bool { return g.deleted[id] }

// ByType returns the live elements of a type.
func (g *Graph) ByType(kind string) []decode.ElementID { return g.byType[kind] }

// Outgoing returns the live relations of a type that lead from an element.
func (g *Graph) Outgoing(from decode.ElementID, kind string) []decode.ElementID {
	return g.out[Adjacency{from, kind}]
}

// Incoming returns the live relations of a type that lead to an element.
func (g *Graph) Incoming(to decode.ElementID, kind string) []decode.ElementID {
	return g.in[Adjacency{to, kind}]
}

// Type returns the type of a live element, or "", and whether it is a relation.
func (g *Graph) Type(id decode.ElementID) (kind string, relation bool) {
	if el := g.live[id]; el != nil {
		return el.Kind, el.from != decode.ElementID{}
	}
	return "", false
}

// Source returns the element that a live relation leads from.
func (g *Graph) Source(relation decode.ElementID) decode.ElementID { return g.live[relation].from }

// Target returns the element that a live relation leads to.
func (g *Graph) Target(relation decode.ElementID) decode.ElementID { return g.live[relation].to }

// Creator returns the operation that created a live element.
func (g *Graph) Creator(id decode.ElementID) *model.Operation { return g.live[id].creator }

// Value returns a property's value of one type, or nil if it has none.
func (g *Graph) Value(id decode.ElementID, prop, valueType string) cbor.RawMessage {
	if el := g.live[id]; el != nil {
		return el.props[prop][valueType]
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

// Compare orders elements by creation.
func (el *Element) Compare(o *Element) int {
	return cmp.Or(cmp.Compare(el.creator.Header.Clock, o.creator.Header.Clock), bytes.Compare(el.id[:], o.id[:]))
}

// sortedAdjacency lists relations as the index does: by element, then by type.
func sortedAdjacency(relations map[Adjacency][]decode.ElementID) [][]any {
	list := [][]any{}
	for _, x := range slices.SortedFunc(maps.Keys(relations), func(x, g Adjacency) int {
		return cmp.Or(bytes.Compare(x.Element[:], g.Element[:]), strings.Compare(x.Kind, g.Kind))
	}) {
		list = append(list, []any{x.Element, x.Kind, relations[x]})
	}
	return list
}
