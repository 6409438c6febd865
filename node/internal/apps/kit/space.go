package kit

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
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
	Me   op.Key
	Role op.Role

	host  module.Host
	log   *journal.Log
	graph *graph.Graph
	cache *cache // nil if the space has no subscription

	instance *instance
}

// Edge is a live relation, and the live vertex at its far end.
type Edge struct{ Relation, Vertex op.Element }

// find returns an element of the applications, even a deleted one.
func (s *Space) find(e op.Element) (graph.View, bool) {
	s.cache.read(source{element: e})
	v, ok := s.graph.Get(e)
	return v, ok && belongs(&v)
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

// TypeOf returns the type of a live vertex, or "".
func (s *Space) TypeOf(e op.Element) string {
	if v, ok := s.find(e); ok && !v.Deleted && !v.Relation {
		return v.Type
	}
	return ""
}

// All returns the live vertices of a type.
func (s *Space) All(vertexType string) (all []op.Element) {
	s.cache.read(source{vertexType: vertexType})
	for _, e := range s.graph.ByType(vertexType) {
		if v, _ := s.graph.Get(e); belongs(&v) && !v.Relation {
			all = append(all, e)
		}
	}
	return all
}

// Out returns the relations of a type from an element to live vertices of some types, or of any if none is given.
func (s *Space) Out(from op.Element, relation string, types ...string) []Edge {
	return s.edges(from, s.graph.Outgoing(from, relation), true, types)
}

// In is like Out for the relations that lead to an element.
func (s *Space) In(to op.Element, relation string, types ...string) []Edge {
	return s.edges(to, s.graph.Incoming(to, relation), false, types)
}

func (s *Space) edges(e op.Element, relations []op.Element, forwards bool, types []string) (edges []Edge) {
	s.cache.read(source{element: e}) // the graph reports both ends of a changed relation
	for _, r := range relations {
		v, _ := s.graph.Get(r)
		far := v.From
		if forwards {
			far = v.To
		}
		if t := s.TypeOf(far); belongs(&v) && t != "" && (len(types) == 0 || slices.Contains(types, t)) {
			edges = append(edges, Edge{r, far})
		}
	}
	return edges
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
	seen := map[op.Element]bool{}
	for _, x := range edges {
		if !seen[x.Vertex] {
			seen[x.Vertex], all = true, append(all, x.Vertex)
		}
	}
	return all
}

// Target returns the vertex of the newest relation in Out, which settles concurrent assignments.
func (s *Space) Target(from op.Element, relation string, types ...string) (op.Element, bool) {
	edges := s.Out(from, relation, types...)
	if len(edges) == 0 {
		return op.Element{}, false
	}
	return edges[len(edges)-1].Vertex, true
}

// Creator returns the identity that created a visible element, or the zero key.
func (s *Space) Creator(e op.Element) op.Key {
	if _, ok := s.find(e); ok {
		if entry, ok := s.log.Get(e.Op()); ok {
			return *s.log.Author(entry)
		}
	}
	return op.Key{}
}

// Clock returns the logical clock of a visible element's creation, or 0.
func (s *Space) Clock(e op.Element) uint64 {
	if v, ok := s.find(e); ok {
		return v.Created.Clock
	}
	return 0
}

// Register returns a register's value, or CBOR null.
func (s *Space) Register(e op.Element, prop string) cbor.RawMessage {
	if v, ok := s.Graph(e).Register(e, prop); ok {
		return v
	}
	return cbor.RawMessage{0xf6}
}

// Decode returns a register's value, or the zero value if it has none or does not decode into a T.
func Decode[T any](s *Space, e op.Element, prop string) (value T) {
	var v T
	if cbor.Unmarshal(s.Register(e, prop), &v) != nil {
		return value
	}
	return v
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

// Graph returns the graph, in order to read the properties or relations of one element, and records that.
func (s *Space) Graph(e op.Element) *graph.Graph {
	s.cache.read(source{element: e})
	return s.graph
}

// Log returns the node's host and the space's log, and records that the caller depends on every operation.
func (s *Space) Log() (module.Host, *journal.Log) {
	s.cache.read(source{})
	return s.host, s.log
}

// Unrecorded returns the graph and the number of operations in the log, and records nothing. It is for an Index, which says
// itself what has changed.
func (s *Space) Unrecorded() (g *graph.Graph, operations int) { return s.graph, s.log.Count() }

// Schema returns the highest schema that the node's release knows.
func (s *Space) Schema() uint64 { return s.host.Schema() }

// Encode returns the deterministic CBOR of a value. It panics if there is none.
func (s *Space) Encode(value any) cbor.RawMessage { return codec.EncodeNilAsEmpty(value) }
