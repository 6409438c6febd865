package views

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Time returns the time of a live element's creation. See model.Times.
func (g *Graph) Time(id decode.ElementID) int64 { return g.State.Times.Of(g.Creator(id)) }

// ByTime returns some live elements in the order of their times. It keeps the order of equal ones.
func (g *Graph) ByTime(ids []decode.ElementID) []decode.ElementID {
	if !g.Set.Space.OrdersByTime() {
		return ids
	}
	return slices.SortedStableFunc(slices.Values(ids), func(a, b decode.ElementID) int { return cmp.Compare(g.Time(a), g.Time(b)) })
}
