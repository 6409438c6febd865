package kit

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// heights is what a cache knows of the checkpoints.
type heights struct {
	latest *finality.Point // at the last update; nil until a memo has read a height
	open   cell            // changes with each checkpoint; read with an element that none covers
	chain  cell            // changes when checkpoints cease to count
}

// ByHeight sorts elements by the first checkpoint that covers their creation, with the uncovered last, and returns them. It
// keeps the order of equal ones. A rule in which the oldest wins needs it: an author can choose a low clock, but nothing
// can get ahead of what is final.
func (s *Space) ByHeight(all []op.Element) []op.Element {
	sortByHeight(s, all, func(e op.Element) op.Element { return e })
	return all
}

func sortByHeight[T any](s *Space, all []T, elementOf func(T) op.Element) {
	if len(all) < 2 || s.log.Charter().Voters.IsZero() && len(s.log.Upgrades()) == 0 {
		return
	}
	latest, anyOpen := s.LatestCheckpoint(op.ID{}), false
	sortByKey(all, func(item T) uint64 {
		height := s.HeightUnder(latest, elementOf(item).Op())
		anyOpen = anyOpen || height == Uncovered
		return height
	})
	c := s.cache
	if c == nil {
		return
	}
	c.heights.latest = cmp.Or(c.heights.latest, latest)
	c.read(&c.heights.chain)
	if anyOpen {
		c.read(&c.heights.open)
	}
}

// sortByKey is a stable sort that computes each key once.
func sortByKey[T any, K cmp.Ordered](all []T, keyOf func(T) K) {
	type keyed struct {
		key  K
		item T
	}
	list := Each(all, func(item T) keyed { return keyed{keyOf(item), item} })
	slices.SortStableFunc(list, func(a, b keyed) int { return cmp.Compare(a.key, b.key) })
	for i := range list {
		all[i] = list[i].item
	}
}

// updateHeights invalidates the memos that have read a height which may have changed.
func (c *cache) updateHeights(s *Space) {
	before := c.heights.latest
	if before == nil {
		return
	}
	c.heights.latest = s.LatestCheckpoint(op.ID{})
	if c.heights.latest != before {
		c.heights.open.invalidate()
	}
	if !c.heights.latest.Extends(before) {
		c.heights.chain.invalidate()
	}
}
