package views

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// chainKey is the key of the set's checkpoints among a graph's cached views.
type chainKey struct{}

// ByHeight returns some live elements in the order of the checkpoints that cover their creation, with the uncovered last. It
// keeps the order of equal ones.
func (g *Graph) ByHeight(ids []decode.ElementID) []decode.ElementID {
	chain, cached := g.Rendered[chainKey{}].(model.Chain)
	if !cached {
		chain = g.Set.Space.ChainIn(g.Set.Members)
		g.Rendered[chainKey{}] = chain
	}
	return slices.SortedStableFunc(slices.Values(ids), func(a, b decode.ElementID) int {
		return cmp.Compare(chain.Height(g.Creator(a)), chain.Height(g.Creator(b)))
	})
}
