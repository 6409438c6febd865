package views

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// catalog indexes the elements of all graphs of one space. A graph filters its lists, and so needs no index of its own.
type catalog struct {
	all     candidates
	byType  map[string]*candidates
	out, in map[Adjacency]*candidates
}

// candidates lists the elements that belong in a list in some version.
type candidates struct {
	list    []candidate
	ordered int // the length of the prefix that is in order, without repetitions
}

type candidate struct {
	number  int
	version *Element
}

func catalogOf(s *model.Space) *catalog {
	if s.Catalog == nil {
		s.Catalog = &catalog{byType: map[string]*candidates{}, out: map[Adjacency]*candidates{}, in: map[Adjacency]*candidates{}}
	}
	return s.Catalog.(*catalog)
}

// add decodes a version of an element, and lists it.
func (c *catalog) add(h *model.History, v *model.ElementVersion) {
	var e model.StateElement
	err := h.WideCBOR.Unmarshal(v.Encoded, &e)
	if err != nil {
		panic(fmt.Sprintf("checkers: the specs' state is unreadable: %v", err))
	}
	el := &Element{id: decode.ElementID(e.ID), creator: h.Ops[decode.ToKey(e.ID[:32])], Kind: e.Type, deleted: e.Deleted}
	for _, name := range canonicalKeys(e.Props) {
		for _, valueType := range canonicalKeys(e.Props[name]) {
			el.props = append(el.props, property{name, valueType, e.Props[name][valueType]})
		}
	}
	if len(e.Meta) > 0 {
		el.meta = e.Meta
	}
	v.Decoded = el
	x := candidate{v.Number, el}
	c.all.list = append(c.all.list, x)
	addTo(c.byType, el.Kind, x)
	if e.From != nil {
		el.from, el.to = decode.ElementID(e.From), decode.ElementID(e.To)
		addTo(c.out, Adjacency{el.from, el.Kind}, x)
		addTo(c.in, Adjacency{el.to, el.Kind}, x)
	}
}

func addTo[K comparable](lists map[K]*candidates, key K, x candidate) {
	if lists[key] == nil {
		lists[key] = &candidates{}
	}
	lists[key].list = append(lists[key].list, x)
}

// sorted returns the elements in order of creation, each once. The list may be nil.
func (c *candidates) sorted() []candidate {
	if c == nil {
		return nil
	}
	if c.ordered == len(c.list) {
		return c.list
	}
	compare := func(a, b candidate) int { return a.version.Compare(b.version) }
	old, added := c.list[:c.ordered], c.list[c.ordered:]
	slices.SortFunc(added, compare)
	merged := make([]candidate, 0, len(c.list))
	for _, x := range added {
		at, listed := slices.BinarySearchFunc(old, x, compare)
		merged, old = append(merged, old[:at]...), old[at:]
		if !listed && (len(merged) == 0 || merged[len(merged)-1].number != x.number) {
			merged = append(merged, x)
		}
	}
	c.list = append(merged, old...)
	c.ordered = len(c.list)
	return c.list
}
