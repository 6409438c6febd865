package kit

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// OrdersByTime reports whether the space's charter gives operations times. See package stamps.
func (s *Space) OrdersByTime() bool { return feature.OrderByTime.InCharter(s.CharterVersion()) }

// Time returns the time of a visible element's creation, or 0. A checkpoint may lower it. It must not decide rights.
func (s *Space) Time(e op.Element) int64 { return s.statusOf(e).time }

// ByTime sorts visible elements by the times of their creation, and returns them. It keeps the order of equal ones.
func (s *Space) ByTime(all []op.Element) []op.Element {
	return sortByTime(s, all, func(e op.Element) op.Element { return e })
}

// LatestTarget returns the vertex of the edge whose relation ByTime would put last, which settles concurrent assignments. It
// may reorder the edges.
func (s *Space) LatestTarget(edges []Edge) (op.Element, bool) {
	if len(edges) == 0 {
		return op.Element{}, false
	}
	edges = sortByTime(s, edges, func(x Edge) op.Element { return x.Relation })
	return edges[len(edges)-1].Vertex, true
}

func sortByTime[T any](s *Space, all []T, elementOf func(T) op.Element) []T {
	if len(all) > 1 && s.OrdersByTime() {
		sortByKey(all, func(item T) int64 { return s.Time(elementOf(item)) })
	}
	return all
}
