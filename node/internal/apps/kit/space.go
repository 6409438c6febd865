package kit

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Space is a replica of a space as the signed-in user sees it. It records what is read, so that Memo knows what to compute
// again. Its lists are in order of creation, by (clock, id).
//
// It shows only the applications' elements. One that a generic request created is not among them, whatever its type is
// called (see module.Rule.Since). Byzantine authors can write any value, so each getter states its fallback.
type Space struct {
	Me   op.Key  // the user
	Key  op.Key  // the signed-in identity: Me, or one of its linked devices
	Role op.Role // of Key

	host  module.Host
	log   *journal.Log
	graph *graph.Graph
	cache *cache // nil if the space has no subscription
	scope *scope // the application's part of the cache

	instance *instance
	isolated bool   // it shows nothing of other spaces; it then has no cache
	reads    *reads // if not nil, it collects the elements that a space without a cache has read
}

// Edge is a live relation, and the live vertex at its far end.
type Edge struct{ Relation, Vertex op.Element }

// statusOf returns the status of an element, even of a deleted one.
func (s *Space) statusOf(e op.Element) status {
	s.reads.add(e)
	if s.cache == nil || s.cache.computing == nil && s.cache.find(&e) == nil { // an Index asks about every new element
		return statusOf(s.graph, &e)
	}
	x := s.cache.element(&e)
	s.cache.read(&x.statusCell)
	return x.status
}

// TypeOf returns the type of a live vertex, or "".
func (s *Space) TypeOf(e op.Element) string { return s.statusOf(e).liveType() }

// Creation returns the operation that created a visible element, or nil.
func (s *Space) Creation(e op.Element) *op.Operation { return s.statusOf(e).created }

// All returns the live vertices of a type.
func (s *Space) All(vertexType string) []op.Element {
	c := s.cache
	if c == nil {
		return slices.DeleteFunc(s.graph.ByType(vertexType), func(e op.Element) bool { return s.TypeOf(e) == "" })
	}
	list := c.types[vertexType]
	if list == nil {
		list = &typeList{}
		c.types[vertexType] = list
	}
	c.read(&list.cell)
	if !list.valid {
		list.vertices = slices.DeleteFunc(s.graph.ByType(vertexType), func(e op.Element) bool { return c.element(&e).liveType() == "" })
		list.valid = true
	}
	return slices.Clone(list.vertices)
}

// Out returns the relations of a type from an element to live vertices of some types, or of any if none is given.
func (s *Space) Out(from op.Element, relation string, types ...string) []Edge {
	return s.edges(from, relation, outgoing, types)
}

// In is like Out for the relations that lead to an element.
func (s *Space) In(to op.Element, relation string, types ...string) []Edge {
	return s.edges(to, relation, incoming, types)
}

func (s *Space) edges(e op.Element, relation string, d direction, types []string) (edges []Edge) {
	if s.cache == nil {
		return slices.DeleteFunc(edgesOf(s.graph, e, relation, d), func(x Edge) bool { return !isAmong(s.TypeOf(x.Vertex), types) })
	}
	links := s.linksAt(e, relation, d)
	for i, l := range links {
		s.cache.read(&l.far.statusCell)
		if isAmong(l.far.liveType(), types) {
			edges = append(slices.Grow(edges, len(links)-i), Edge{l.relation, l.far.id})
		}
	}
	return edges
}

// isAmong reports whether the type of a vertex is one of some, or any type if there are none.
func isAmong(vertexType string, types []string) bool {
	return vertexType != "" && (len(types) == 0 || slices.Contains(types, vertexType))
}

// allEdges is like edges, but also has the relations whose far ends are not live.
func (s *Space) allEdges(e op.Element, relation string, d direction) (edges []Edge) {
	if s.cache == nil {
		s.reads.add(e)
		return edgesOf(s.graph, e, relation, d)
	}
	for _, l := range s.linksAt(e, relation, d) {
		edges = append(edges, Edge{l.relation, l.far.id})
	}
	return edges
}

func (s *Space) linksAt(e op.Element, relation string, d direction) []link {
	x := s.cache.element(&e)
	if d == incoming && x.isUntargeted(s.cache) {
		return nil
	}
	side := x.side(s.cache, relation, d)
	s.cache.read(&side.cell)
	return side.links
}

// Targets returns the distinct vertices of Out.
func (s *Space) Targets(from op.Element, relation string, types ...string) []op.Element {
	return vertices(s.Out(from, relation, types...))
}

// Sources returns the distinct vertices of In.
func (s *Space) Sources(to op.Element, relation string, types ...string) []op.Element {
	return vertices(s.In(to, relation, types...))
}

func vertices(edges []Edge) (all []op.Element) {
	var seen crdt.Table
	for i := range edges {
		e := &edges[i].Vertex
		_, repeated := seen.Find(hashOf(e), func(at uint32) bool { return all[at] == *e })
		if !repeated {
			seen.Add(hashOf(e), func(at uint32) uint64 { return hashOf(&all[at]) })
			all = append(slices.Grow(all, len(edges)-i), *e)
		}
	}
	return all
}

// Target returns the vertex of the newest relation in Out, which settles concurrent assignments.
func (s *Space) Target(from op.Element, relation string, types ...string) (op.Element, bool) {
	if s.cache == nil {
		edges := s.Out(from, relation, types...)
		if len(edges) == 0 {
			return op.Element{}, false
		}
		return edges[len(edges)-1].Vertex, true
	}
	for _, l := range slices.Backward(s.linksAt(from, relation, outgoing)) {
		s.cache.read(&l.far.statusCell)
		if isAmong(l.far.liveType(), types) {
			return l.far.id, true
		}
	}
	return op.Element{}, false
}

// Creator returns the user who created a visible element, or the zero key.
func (s *Space) Creator(e op.Element) op.Key {
	if s.Creation(e) == nil {
		return op.Key{}
	}
	if s.cache == nil {
		return *s.authorOf(e)
	}
	x := s.cache.element(&e)
	if x.creator == nil {
		x.creator = s.authorOf(e)
	}
	return *x.creator
}

func (s *Space) authorOf(e op.Element) *op.Key {
	entry, known := s.log.Get(e.Op())
	if !known {
		return &op.Key{}
	}
	return s.log.User(entry)
}

// Clock returns the logical clock of a visible element's creation, or 0.
func (s *Space) Clock(e op.Element) uint64 {
	created := s.Creation(e)
	if created == nil {
		return 0
	}
	return created.Clock
}

// Register returns a register's value, or CBOR null.
func (s *Space) Register(e op.Element, prop string) cbor.RawMessage {
	if s.cache == nil {
		return registerOf(s.graph, e, prop)
	}
	return s.register(e, prop).value
}

func (s *Space) register(e op.Element, prop string) *register {
	r := s.cache.element(&e).register(s.cache, prop)
	s.cache.read(&r.cell)
	return r
}

// Decode returns a register's value, or the zero value if it has none or does not decode into a T.
func Decode[T any](s *Space, e op.Element, prop string) T {
	if s.cache == nil {
		return decode[T](s.Register(e, prop))
	}
	r := s.register(e, prop)
	value, known := r.decoded.(T)
	if known {
		return value
	}
	value = decode[T](r.value)
	switch any((*T)(nil)).(type) {
	case *string, *int64, *uint64, *bool:
		r.decoded = value
	}
	return value
}

func decode[T any](encoded []byte) (zero T) {
	var value T
	if cbor.Unmarshal(encoded, &value) != nil {
		return zero
	}
	return value
}

// Text returns a register's text, or "".
func (s *Space) Text(e op.Element, prop string) string { return Decode[string](s, e, prop) }

// Int returns a register's integer, or 0, clamped to lo..hi.
func (s *Space) Int(e op.Element, prop string, lo, hi int64) int64 {
	return min(max(Decode[int64](s, e, prop), lo), hi)
}

// OneOf returns a register's text if it is one of some words, or else the first of them.
func (s *Space) OneOf(e op.Element, prop string, words ...string) string {
	return words[max(slices.Index(words, s.Text(e, prop)), 0)]
}

// Graph returns the graph, in order to read the properties or relations of one element. The caller then depends on all of
// them, so prefer the other getters.
func (s *Space) Graph(e op.Element) *graph.Graph {
	if s.cache != nil && s.cache.computing != nil {
		s.cache.read(&s.cache.element(&e).coarseCells().whole)
	}
	return s.graph
}

// Log returns the node's host and the space's log, and records that the caller depends on every operation.
func (s *Space) Log() (module.Host, *journal.Log) {
	if s.cache != nil {
		s.cache.read(&s.cache.log)
	}
	return s.host, s.log
}

// Unrecorded returns the graph and the number of operations in the log, and records nothing. It is for an Index, which says
// itself what has changed.
func (s *Space) Unrecorded() (g *graph.Graph, operations int) { return s.graph, s.log.Count() }

// Schema returns the highest schema that the node's release knows.
func (s *Space) Schema() uint64 { return s.host.Schema() }

// Encode returns the deterministic CBOR of a value. It panics if there is none.
func (s *Space) Encode(value any) cbor.RawMessage { return s.instance.shared.encoder.Encode(value) }

// AppendEncoded is Encode, but appends to a buffer.
func (s *Space) AppendEncoded(b []byte, value any) []byte {
	return s.instance.shared.encoder.Append(b, value)
}
