package kit

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// describeFar describes the target of a link into another space, and records that the caller depends on the result.
func (s *Space) describeFar(end farEnd) Description {
	if s.cache == nil {
		return describeIn(s.readOther(end.Space), end.Element)
	}
	space := s.cache.linkedSpace(s, end.Space)
	target := space.byElement[end.Element]
	if target == nil {
		target = &farTarget{shown: Description{Element: end.Element}}
		space.byElement[end.Element] = target
		space.targets = append(space.targets, target)
		space.refresh(s.readOther(end.Space), target)
	}
	s.cache.read(&target.cell)
	return target.shown
}

// linkedSpace is what a cache has read from another space.
type linkedSpace struct {
	id        op.SpaceID
	stamp     spaceStamp // when the targets were last compared
	targets   []*farTarget
	byElement map[op.Element]*farTarget
	readers   map[op.Element][]*farTarget // the targets whose descriptions have ever read an element
	blocks    []*farTarget                // those that have read a document, which a checkpoint can change
}

// farTarget is the description of an element of another space.
type farTarget struct {
	cell
	shown Description
	read  reads // by all its descriptions so far
}

// reads lists the elements on which a Description depends. Its methods do nothing on nil.
type reads struct {
	elements    []op.Element // distinct
	hasDocument bool
}

func (r *reads) add(e op.Element) {
	if r != nil && !slices.Contains(r.elements, e) {
		r.elements = append(r.elements, e)
	}
}

// addDocument stands for all that a reader of the document reads. Every edit, proposal and decision changes its vertex.
func (r *reads) addDocument(doc op.Element) {
	if r != nil {
		r.add(doc)
		r.hasDocument = true
	}
}

// refresh describes a target again. other is a result of readOther.
func (space *linkedSpace) refresh(other *Space, target *farTarget) {
	before := target.read
	if other != nil {
		other.reads = &target.read
	}
	now := describeIn(other, target.shown.Element)
	for _, e := range target.read.elements[len(before.elements):] {
		space.readers[e] = append(space.readers[e], target)
	}
	if target.read.hasDocument && !before.hasDocument {
		space.blocks = append(space.blocks, target)
	}
	if now != target.shown {
		target.shown = now
		target.invalidate()
	}
}

// spaceStamp changes whenever a description may. It is zero for a space that the user cannot read. Unlike a graph.Watch, it
// leaves nothing behind in the other space when the cache is dropped.
type spaceStamp struct {
	graph      *graph.Graph
	changes    uint64
	charter    op.CharterVersion
	checkpoint *finality.Point
}

func stampOf(other *Space) spaceStamp {
	if other == nil {
		return spaceStamp{}
	}
	return spaceStamp{other.graph, other.graph.Changes(), other.CharterVersion(), other.LatestCheckpoint(op.ID{})}
}

// affected returns the targets whose descriptions may differ between two stamps, possibly with repetitions.
func (space *linkedSpace) affected(before, now spaceStamp) (targets []*farTarget) {
	if now.graph != before.graph || now.charter != before.charter {
		return space.targets
	}
	changed, ok := now.graph.ChangedSince(before.changes)
	if !ok {
		return space.targets
	}
	slices.SortFunc(changed, op.Element.Compare)
	for _, e := range slices.Compact(changed) {
		targets = append(targets, space.readers[e]...)
	}
	if now.checkpoint != before.checkpoint {
		targets = append(targets, space.blocks...)
	}
	return targets
}

// linkedSpace returns what the cache has read from a space, which it adds if necessary.
func (c *cache) linkedSpace(s *Space, id op.SpaceID) *linkedSpace {
	space := c.linkedByID[id]
	if space != nil {
		return space
	}
	if c.linkedByID == nil {
		c.linkedByID = map[op.SpaceID]*linkedSpace{}
	}
	space = &linkedSpace{
		id: id, stamp: stampOf(s.readOther(id)),
		byElement: map[op.Element]*farTarget{}, readers: map[op.Element][]*farTarget{},
	}
	c.linkedByID[id] = space
	c.linked = append(c.linked, space)
	return space
}

// updateLinked invalidates the memos that have read an earlier description of an element of another space.
func (c *cache) updateLinked(s *Space) {
	for _, space := range c.linked {
		other := s.readOther(space.id)
		before := space.stamp
		space.stamp = stampOf(other)
		if space.stamp == before {
			continue
		}
		for _, target := range space.affected(before, space.stamp) {
			space.refresh(other, target)
		}
	}
}
