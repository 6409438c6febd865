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
	return memoIn[T](s.cache, s.scope, name, e).get(s.cache, compute)
}

// Card is Memo for a part of a view, which it keeps encoded.
func (s *Space) Card(name string, e op.Element, render func() Object) cbor.RawMessage {
	return Memo(s, name, e, func() cbor.RawMessage { return s.Encode(render()) })
}

// CardWith is Card for one that also shows a value which the caller has computed, such as a sum over many elements. It is rendered
// again only if that value differs, and not whenever something behind it changes. What render reads through the space must not
// depend on the value: the memos that have read the card with another value stay valid, and rely on the same cells.
func CardWith[V comparable](s *Space, name string, e op.Element, value V, render func() Object) cbor.RawMessage {
	type card struct {
		value   V
		encoded cbor.RawMessage
	}
	compute := func() card { return card{value, s.Encode(render())} }
	if s.cache == nil {
		return compute().encoded
	}
	m := memoIn[card](s.cache, s.scope, name, e)
	if m.value.value != value {
		m.holder = nil
	}
	return m.get(s.cache, compute).encoded
}

// sharedCard is Card for a value that is the same in all applications.
func sharedCard[T any](s *Space, name string, e op.Element, render func() T) cbor.RawMessage {
	compute := func() cbor.RawMessage { return s.Encode(render()) }
	if s.cache == nil {
		return compute()
	}
	return memoIn[cbor.RawMessage](s.cache, nil, name, e).get(s.cache, compute)
}

// namedMemo is a memo in the list of an element, or of a scope.
type namedMemo[T any] struct {
	memoName
	typedMemo[T]
}

type memoName struct {
	scope *scope // nil if all applications share the memo
	name  string
	next  *memoName
	memo  any // the *typedMemo
}

// memoIn returns the memo with a name, and adds it if necessary.
func memoIn[T any](c *cache, owner *scope, name string, e op.Element) *typedMemo[T] {
	if owner != nil && e == (op.Element{}) {
		if owner.memos[name] == nil {
			owner.memos[name] = new(typedMemo[T])
		}
		return owner.memos[name].(*typedMemo[T])
	}
	x := c.element(&e)
	for m := x.memos; m != nil; m = m.next {
		if m.scope == owner && m.name == name {
			return m.memo.(*typedMemo[T])
		}
	}
	m := new(namedMemo[T])
	m.memoName = memoName{owner, name, x.memos, &m.typedMemo}
	x.memos = &m.memoName
	return &m.typedMemo
}

// Slot is a memo that the caller stores, for a value that belongs to something other than an element. The zero value is
// empty.
type Slot[T any] struct {
	cache *cache
	memo  *typedMemo[T]
}

// Get is Memo for the slot's value.
func (slot *Slot[T]) Get(s *Space, compute func() T) T {
	if s.cache == nil {
		return compute()
	}
	if slot.cache != s.cache {
		*slot = Slot[T]{s.cache, new(typedMemo[T])}
	}
	return slot.memo.get(s.cache, compute)
}

// Expire has a slot computed again, and with it the memos that have read it.
func (slot *Slot[T]) Expire() {
	if slot.memo != nil {
		slot.memo.expire()
	}
}

// Release is Expire for a slot that may not be read again. The space forgets it.
func (slot *Slot[T]) Release() {
	if slot.memo != nil {
		slot.memo.expire()
		slot.memo.truncate(0)
	}
	*slot = Slot[T]{}
}

// typedMemo is a memo with its value. They are one object, since a view reads many and each costs a cache miss.
type typedMemo[T any] struct {
	value T
	memo
}

// get returns the value, and computes it if necessary.
func (m *typedMemo[T]) get(c *cache, compute func() T) T {
	c.read(&m.cell)
	if m.holder == nil {
		outer := c.computing
		c.computing, m.reread = &m.memo, 0
		m.value = compute()
		m.truncate(m.reread)
		m.holder, c.computing = m, outer
	}
	return m.value
}

func (m *typedMemo[T]) dropValue() {
	var zero T
	m.value = zero
}
