package kit

import (
	"bytes"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// element is what has been read about a vertex or a relation. Each part is a cell of its own, so that a new message in a
// channel does not wake those who have read the channel's name.
type element struct {
	id     op.Element
	target targetState

	// These are linked lists, which spare the garbage collector an object each.
	memos     *memoName
	sides     *side
	registers *register

	status
	statusCell cell
	untargeted cell    // stands for all incoming sides, until the first relation leads to it
	creator    *op.Key // nil until it is read
	coarse     *coarseCells
}

// targetState says whether a relation has led to an element. Most elements are never a target, and need no incoming sides.
type targetState uint8

const (
	targetUnknown targetState = iota
	neverTarget
	wasTarget
)

// isUntargeted reports whether no relation has led to an element, and if so records that the caller depends on that.
func (x *element) isUntargeted(c *cache) bool {
	if x.target == targetUnknown {
		x.target = neverTarget
		x.refreshTarget(c)
	}
	if x.target == neverTarget {
		c.read(&x.untargeted)
	}
	return x.target == neverTarget
}

func (x *element) refreshTarget(c *cache) {
	if x.target == neverTarget && c.graph.IsTarget(x.id) {
		x.target = wasTarget
		x.untargeted.invalidate()
	}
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
	time              int64 // of that operation
	kind              string
	relation, deleted bool
}

func statusOf(g *graph.Graph, id *op.Element) status {
	v, visible := g.Get(*id)
	if !visible || !belongs(&v) {
		return status{}
	}
	return status{v.Created, g.Time(v.Created), v.Type, v.Relation, v.Deleted}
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
	next    *register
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
	for r := x.registers; r != nil; r = r.next {
		if r.prop == prop {
			return r
		}
	}
	x.registers = &register{prop: prop, next: x.registers, value: registerOf(c.graph, x.id, prop)}
	return x.registers
}

// direction is that of relations, seen from one of their ends.
type direction bool

const outgoing, incoming direction = true, false

// side holds the applications' live relations of one type and direction at an element.
type side struct {
	cell
	relation  string
	next      *side
	direction direction
	valid     bool
	read      graph.EndsMark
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
	s := x.sides
	for s != nil && (s.direction != d || s.relation != relation) {
		s = s.next
	}
	if s == nil {
		s = &side{relation: relation, next: x.sides, direction: d}
		x.sides = s
	}
	if !s.valid {
		s.load(c, x)
	}
	return s
}

// load reads the relations from the graph, and reports whether they have changed.
func (s *side) load(c *cache, x *element) (changed bool) {
	ends, appended := c.graph.Ends(x.id, s.relation, s.direction == outgoing, &s.read)
	kept := 0
	if appended {
		kept = len(s.links)
	}
	for far, relation := range ends {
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
	x.refreshTarget(c)
	for r := x.registers; r != nil; r = r.next {
		value := registerOf(c.graph, x.id, r.prop)
		if !bytes.Equal(value, r.value) {
			r.value, r.decoded = value, nil
			r.invalidate()
		}
	}
	for s := x.sides; s != nil; s = s.next {
		if !s.isRead() {
			s.valid = false
			continue
		}
		changed := s.load(c, x)
		if changed {
			s.invalidate()
		}
	}
}
