// Package views computes reference views of a space's state: its graph, query results and chat channels.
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
	made     *model.Operation
	Kind     string
	from, to decode.ElementID // of a relation
	props    map[string]map[string]cbor.RawMessage
	meta     map[string]cbor.RawMessage
}

// Graph is a state as views look it up: what it lists is in order of creation, by (clock, id).
type Graph struct {
	Elements               []*Element
	live                   map[decode.ElementID]*Element
	byType                 map[string][]decode.ElementID
	out, in                map[Adjacency][]decode.ElementID
	MayHaveForgedReactions bool   // somebody may have given a reaction in another's name
	Index                  []byte // what step.InspectIndex answers
	shots                  map[ChannelQuery]*ChannelView
}

// Adjacency is the relations of a type that lead from an element, or to it.
type Adjacency struct {
	Element decode.ElementID
	Kind    string
}

// NewGraph reads a canonical state.
func NewGraph(b *model.History, k *model.OpSet, state []byte) *Graph {
	y := &Graph{live: map[decode.ElementID]*Element{}, byType: map[string][]decode.ElementID{}, out: map[Adjacency][]decode.ElementID{}, in: map[Adjacency][]decode.ElementID{}, shots: map[ChannelQuery]*ChannelView{}}
	var entries []struct {
		_        struct{} `cbor:",toarray"`
		ID       []byte
		Type     string
		From, To []byte
		Deleted  bool
		Props    map[string]map[string]cbor.RawMessage
		Meta     map[string]cbor.RawMessage
	}
	if err := b.WideCBOR.Unmarshal(state, &entries); err != nil {
		panic(fmt.Sprintf("checkers: the specs' state is unreadable: %v", err))
	}
	for i := range entries {
		if e := &entries[i]; !e.Deleted {
			f := &Element{id: decode.ElementID(e.ID), Kind: e.Type, props: e.Props, meta: e.Meta}
			f.made = b.Ops[decode.ToKey(e.ID[:32])]
			if e.From != nil {
				f.from, f.to = decode.ElementID(e.From), decode.ElementID(e.To)
			}
			y.live[f.id] = f
			y.Elements = append(y.Elements, f)
		}
	}
	slices.SortFunc(y.Elements, (*Element).Compare)
	for _, f := range y.Elements {
		y.byType[f.Kind] = append(y.byType[f.Kind], f.id)
		if f.from != (decode.ElementID{}) {
			out, in := Adjacency{f.from, f.Kind}, Adjacency{f.to, f.Kind}
			y.out[out], y.in[in] = append(y.out[out], f.id), append(y.in[in], f.id)
		}
	}
	for _, o := range k.Ops {
		y.MayHaveForgedReactions = y.MayHaveForgedReactions || !b.Identities[o.Author]
	}
	types := [][]any{}
	for _, t := range slices.Sorted(maps.Keys(y.byType)) {
		types = append(types, []any{t, y.byType[t]})
	}
	y.Index = decode.Encode([]any{types, listed(y.out), listed(y.in)})
	return y
}

func (f *Element) Compare(o *Element) int {
	return cmp.Or(cmp.Compare(f.made.Header.Clock, o.made.Header.Clock), bytes.Compare(f.id[:], o.id[:]))
}

func listed(sides map[Adjacency][]decode.ElementID) [][]any {
	list := [][]any{}
	for _, x := range slices.SortedFunc(maps.Keys(sides), func(x, y Adjacency) int {
		return cmp.Or(bytes.Compare(x.Element[:], y.Element[:]), strings.Compare(x.Kind, y.Kind))
	}) {
		list = append(list, []any{x.Element, x.Kind, sides[x]})
	}
	return list
}
