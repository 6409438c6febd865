package kit

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Index is a structure that an application updates itself. It is for lists that are too long for a Memo to compute again
// after each change. What its methods read through the space is not recorded.
type Index interface {
	// Build fills in an empty index.
	Build(s *Space)
	// Update takes the elements that have changed, which include both ends of a changed relation. After a checkpoint
	// there may be none. It must call Space.Touch for each part that it changes, and must not use memos.
	Update(s *Space, changed []op.Element)
}

// StillHost is a host whose space does not change between its requests, so that they can share indexes without a subscription.
type StillHost interface {
	// Indexes returns the place for those of a space, as the host's user sees it.
	Indexes(*journal.Log) *[]Index
}

// IndexOf returns the application's index of a type, which is up to date. Without a subscription or a StillHost it is built
// for each call. A memo that reads a part of it must call Space.Use.
func IndexOf[T any, P interface {
	*T
	Index
}](s *Space) P {
	c := s.cache
	if c == nil {
		c = &cache{}
	}
	kept := &c.indexes
	if still, ok := s.host.(StillHost); ok && s.cache == nil {
		kept = still.Indexes(s.log)
	}
	for _, x := range *kept {
		if index, ok := x.(P); ok {
			return index
		}
	}
	index, outer := P(new(T)), c.computing
	c.computing = nil
	index.Build(s)
	c.computing = outer
	*kept = append(*kept, index)
	return index
}

// HasMemos reports whether the space keeps memos.
func (s *Space) HasMemos() bool { return s.cache != nil }

// Use records that the caller depends on the part of an index that is about an element.
func (s *Space) Use(part op.Element) {
	if s.cache != nil {
		s.cache.read(&s.cache.element(&part).coarseCells().indexed)
	}
}

// Touch reports a change of that part.
func (s *Space) Touch(part op.Element) {
	if s.cache == nil {
		return
	}
	x := s.cache.find(&part)
	if x != nil && x.coarse != nil {
		x.coarse.indexed.invalidate()
	}
}
