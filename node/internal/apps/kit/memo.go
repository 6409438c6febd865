package kit

import (
	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Memo returns what compute returns, and keeps that until something changes that compute has read through the space,
// directly or in other memos. This is how indexes and views are maintained incrementally. The name and the element
// identify the value within the application, so compute must depend on nothing else. The caller must not modify the value,
// and memos must not depend on each other in a cycle.
func Memo[T any](s *Space, name string, e op.Element, compute func() T) T {
	if s.cache == nil {
		return compute()
	}
	return valueOf(s.cache, s.cache.memo(s.scope, name, e), compute)
}

// Card is Memo for a part of a view, which it keeps encoded.
func (s *Space) Card(name string, e op.Element, render func() Object) cbor.RawMessage {
	return Memo(s, name, e, func() cbor.RawMessage { return s.Encode(render()) })
}

// sharedCard is Card for a value that is the same in all applications.
func sharedCard[T any](s *Space, name string, e op.Element, render func() T) cbor.RawMessage {
	compute := func() cbor.RawMessage { return s.Encode(render()) }
	if s.cache == nil {
		return compute()
	}
	return valueOf(s.cache, s.cache.memo(nil, name, e), compute)
}

// Slot is a memo that the caller stores, for a value that belongs to something other than an element. The zero value is
// empty.
type Slot[T any] struct {
	cache *cache
	memo  *memo
}

// Get is Memo for the slot's value.
func (slot *Slot[T]) Get(s *Space, compute func() T) T {
	if s.cache == nil {
		return compute()
	}
	if slot.cache != s.cache {
		*slot = Slot[T]{s.cache, &memo{}}
	}
	return valueOf(s.cache, slot.memo, compute)
}

// Release empties a slot, so that the space forgets it. The memos that have read it are computed again.
func (slot *Slot[T]) Release() {
	if slot.memo != nil {
		slot.memo.invalidate()
		slot.memo.truncate(0)
	}
	*slot = Slot[T]{}
}

// cell is something that a memo can read, such as one register, one list of relations, or another memo.
type cell struct {
	readers []reading
}

// reading is the entry with an index in a memo's sources.
type reading struct {
	memo  *memo
	index int32
}

// source is the entry with an index in a cell's readers. Each side knows its place in the other, to be removed at once.
type source struct {
	cell  *cell
	index int32
}

type memo struct {
	cell
	value   any      // a pointer; nil if it must be computed
	sources []source // of its last computation, in order
	reread  int      // how many of them the current computation has read
}

// valueOf returns a memo's value, and computes it if necessary.
func valueOf[T any](c *cache, m *memo, compute func() T) T {
	c.read(&m.cell)
	if m.value == nil {
		outer := c.computing
		c.computing, m.reread = m, 0
		value := compute()
		m.truncate(m.reread)
		m.value, c.computing = &value, outer
	}
	return *m.value.(*T)
}

// read records that the memo which is being computed depends on a cell. Most computations read what the last one did, and
// then nothing needs to change.
func (c *cache) read(from *cell) {
	m := c.computing
	switch {
	case m == nil || m.reread > 0 && m.sources[m.reread-1].cell == from:
	case m.reread < len(m.sources) && m.sources[m.reread].cell == from:
		m.reread++
	default:
		m.truncate(m.reread)
		m.sources = append(m.sources, source{from, int32(len(from.readers))})
		from.readers = append(from.readers, reading{m, int32(m.reread)})
		m.reread++
	}
}

// truncate drops all but the first n sources of a memo.
func (m *memo) truncate(n int) {
	for len(m.sources) > n {
		s := m.sources[len(m.sources)-1]
		last := len(s.cell.readers) - 1
		moved := s.cell.readers[last]
		s.cell.readers[s.index] = moved
		moved.memo.sources[moved.index].index = s.index
		s.cell.readers = s.cell.readers[:last]
		m.sources = m.sources[:len(m.sources)-1]
	}
}

// invalidate drops the values of the memos that depend on a cell.
func (c *cell) invalidate() {
	for _, r := range c.readers {
		if r.memo.value != nil {
			r.memo.value = nil
			r.memo.invalidate()
		}
	}
}
