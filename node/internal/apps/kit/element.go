package kit

import (
	"bytes"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// element is what has been read about a vertex or a relation. Each part is a cell of its own, so that a new message in a
// channel does not wake those who have read the channel's name.
type element struct {
	id op.Element
	status
	statusCell cell
	creator    *op.Key // nil until it is read

	registers []*register
	sides     []*side
	memos     []namedMemo
	coarse    *coarseCells
}

// coarseCells are the cells that few elements have.
type coarseCells struct {
	whole   cell // see Space.Graph
	indexed cell // see Space.Use
}

func (x *element) coarseCells() *coarseCells {
	if x.coarse == nil {
		x.coarse = &coarseCells{}
	}
	return x.coarse
}

// status says whether an element exists. It is zero unless the element is visible and an application's.
type status struct {
	created           *op.Operation
	kind              string
	relation, deleted bool
}

func statusOf(g *graph.Graph, id *op.Element) status {
	v, visible := g.Get(*id)
	if !visible || !belongs(&v) {
		return status{}
	}
	return status{v.Created, v.Type, v.Relation, v.Deleted}
}

// belongs reports whether an element is an application's. The first types of chat are older than Schema.
func belongs(v *graph.View) bool {
	switch v.Type {
	case "Channel", "Thread", "Message", "Mention", "in_channel", "in_thread", "mentions":
		return true
	}
	schema, _ := op.SchemaOf(v.Created.Kind)
	return schema >= Schema
}

// liveType returns the type of a live vertex, or "".
func (t status) liveType() string {
	if t.deleted || t.relation {
		return ""
	}
	return t.kind
}

type register struct {
	cell
	prop    string
	value   cbor.RawMessage
	decoded any // the last result of Decode, if its type is immutable
}

func registerOf(g *graph.Graph, e op.Element, prop string) cbor.RawMessage {
	value, written := g.Register(e, prop)
	if !written {
		return cbor.RawMessage{0xf6}
	}
	return value
}

func (x *element) register(c *cache, prop string) *register {
	for _, r := range x.registers {
		if r.prop == prop {
			return r
		}
	}
	r := &register{prop: prop, value: registerOf(c.graph, x.id, prop)}
	x.registers = append(x.registers, r)
	return r
}

// direction is that of relations, seen from one of their ends.
type direction bool

const outgoing, incoming direction = true, false

// side holds the applications' live relations of one type and direction at an element.
type side struct {
	cell
	relation  string
	direction direction
	valid     bool
	links     []link
}

// link is a relation and the element at its far end.
type link struct {
	relation op.Element
	far      *element
}

// edgesOf returns the applications' live relations at an element, whether or not their far ends are live.
func edgesOf(g *graph.Graph, e op.Element, relation string, d direction) (edges []Edge) {
	list := g.Incoming
	if d == outgoing {
		list = g.Outgoing
	}
	for _, r := range list(e, relation) {
		v, _ := g.Get(r)
		switch {
		case !belongs(&v):
		case d == outgoing:
			edges = append(edges, Edge{r, v.To})
		default:
			edges = append(edges, Edge{r, v.From})
		}
	}
	return edges
}

func (x *element) side(c *cache, relation string, d direction) *side {
	at := slices.IndexFunc(x.sides, func(s *side) bool { return s.direction == d && s.relation == relation })
	if at < 0 {
		at = len(x.sides)
		x.sides = append(x.sides, &side{relation: relation, direction: d})
	}
	s := x.sides[at]
	if !s.valid {
		s.load(c, x)
	}
	return s
}

// load reads the relations from the graph, and reports whether they have changed.
func (s *side) load(c *cache, x *element) (changed bool) {
	kept := 0
	for far, relation := range c.graph.Ends(x.id, s.relation, s.direction == outgoing) {
		if kept < len(s.links) && s.links[kept].relation == *relation && s.links[kept].far.id == *far {
			kept++
		} else if statusOf(c.graph, relation).created != nil {
			s.links = append(s.links[:kept], link{*relation, c.element(far)})
			kept, changed = kept+1, true
		}
	}
	changed = changed || kept < len(s.links)
	s.links, s.valid = s.links[:kept], true
	return changed
}

// refreshParts compares the parts with the graph, after it has reported the element as changed. It reports both ends of a
// changed relation.
func (x *element) refreshParts(c *cache) {
	if x.coarse != nil {
		x.coarse.whole.invalidate()
	}
	for _, r := range x.registers {
		value := registerOf(c.graph, x.id, r.prop)
		if !bytes.Equal(value, r.value) {
			r.value, r.decoded = value, nil
			r.invalidate()
		}
	}
	for _, s := range x.sides {
		if len(s.readers) == 0 {
			s.valid = false
			continue
		}
		changed := s.load(c, x)
		if changed {
			s.invalidate()
		}
	}
}
