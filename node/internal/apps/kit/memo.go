package kit

import (
	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Memo returns what compute returns, and keeps that until something changes that compute has read through the space,
// directly or in other memos. This is how indexes and views are maintained incrementally. The name and the element
// identify the value within the application, so compute must depend on nothing else. The caller must not modify the value,
// and memos must not depend on each other in a cycle.
func Memo[T any](s *Space, name string, e op.Element, compute func() T) T {
	c := s.cache
	if c == nil {
		return compute()
	}
	id := source{memo: name, element: e}
	c.read(id)
	m := c.memos[id]
	if m == nil {
		m = &memo{id: id, reads: map[source]bool{}}
		c.memos[id] = m
	}
	if m.value == nil {
		outer := c.computing
		c.computing = m
		value := compute()
		m.value, c.computing = &value, outer
	}
	return *m.value.(*T)
}

// Card is Memo for a part of a view, which it keeps encoded.
func (s *Space) Card(name string, e op.Element, render func() Object) cbor.RawMessage {
	return Memo(s, name, e, func() cbor.RawMessage { return s.Encode(render()) })
}

// source is something that a memo can read: an element, the list of a type, the rights, the clock, another memo, or a part
// of an Index. The zero source is the whole space.
type source struct {
	element    op.Element
	vertexType string
	memo       string
	rights     bool
	clock      bool
	indexed    bool
}

type memo struct {
	id    source
	value any             // a pointer; nil if it must be computed
	reads map[source]bool // the sources among whose readers it is
}

// cache holds one application's memos for one space.
type cache struct {
	graph *graph.Graph
	watch *graph.Watch
	// The memos are valid for this user and role, and for the log up to this length.
	user       op.Key
	role       op.Role
	operations int
	revision   uint64 // of the rights, if a memo has read them
	deadlines  deadlines

	memos     map[source]*memo
	readers   map[source][]*memo
	types     []string // whose lists have been read
	indexes   []Index
	computing *memo
}

// read records that the memo which is being computed depends on a source.
func (c *cache) read(from source) {
	if c == nil || c.computing == nil || c.computing.reads[from] {
		return
	}
	c.computing.reads[from] = true
	if _, known := c.readers[from]; !known && from.vertexType != "" {
		c.types = append(c.types, from.vertexType)
	}
	c.readers[from] = append(c.readers[from], c.computing)
}

// invalidate drops the values of the memos that depend on a source.
func (c *cache) invalidate(changed source) {
	readers := c.readers[changed]
	if len(readers) == 0 {
		return
	}
	c.readers[changed] = nil
	for _, m := range readers {
		delete(m.reads, changed)
		m.value = nil
		c.invalidate(m.id)
	}
}

// update invalidates what has changed since the last call.
func (c *cache) update(s *Space) {
	s.graph.Drain()
	if c.graph != s.graph || c.user != s.Me || c.role != s.Role {
		if c.graph != nil {
			c.graph.Unsubscribe(c.watch)
		}
		*c = cache{
			graph: s.graph, watch: s.graph.Subscribe(nil, nil), user: s.Me, role: s.Role,
			memos: map[source]*memo{}, readers: map[source][]*memo{},
		}
	}
	c.updateRights(s)
	c.updateClock(s)
	changed := c.watch.Take()
	if len(changed) > 0 || c.operations != s.log.Count() {
		c.operations = s.log.Count()
		c.invalidate(source{})
	}
	for _, index := range c.indexes {
		index.Update(s, changed)
	}
	for _, e := range changed {
		c.invalidate(source{element: e})
		if v, visible := s.graph.Get(e); visible {
			c.invalidate(source{vertexType: v.Type})
			continue
		}
		for _, t := range c.types { // its creation may have been invalidated, and its type is no longer known
			c.invalidate(source{vertexType: t})
		}
	}
}
