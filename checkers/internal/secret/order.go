package secret

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// order implements prose.Order for one space. A request stands for the first operation that was signed for it.
type order struct {
	*Checker
	space *model.Space
	pasts map[*model.Operation]container.Bitset
}

// opOf returns the operation of a request, or nil if it was never stored.
func (x *order) opOf(r *model.Request) *model.Operation {
	ops := writesOf(r)
	if len(ops) == 0 || !ops[0].Stored() {
		return nil
	}
	return ops[0]
}

func (x *order) pastOf(o *model.Operation) container.Bitset {
	if x.pasts[o] == nil {
		x.pasts[o] = x.space.PastOf(o)
	}
	return x.pasts[o]
}

func (x *order) IsSigned(r *model.Request) bool { return len(writesOf(r)) > 0 }

func (x *order) Precedes(earlier, later *model.Request) bool {
	a, b := x.opOf(earlier), x.opOf(later)
	if a != nil && b == nil && x.IsSigned(later) { // it never left its host, which signs in order
		return earlier.Host == later.Host && earlier.Life == later.Life && a.At < writesOf(later)[0].At
	}
	return a != nil && b != nil && a.Index < b.Index && x.pastOf(b).Has(a.Index)
}

func (x *order) Knew(later, earlier *model.Request) bool {
	o := x.opOf(later)
	return o != nil && x.Precedes(earlier, later) && x.history.CanRead(x.pastOf(o), later.Identity, x.opOf(earlier))
}

func (x *order) MayBeFinalFirst(r, other *model.Request) bool {
	a, b := x.opOf(r), x.opOf(other)
	return a != nil && b != nil && slices.ContainsFunc(x.space.Checkpoints, func(c *model.Checkpoint) bool {
		return c.Cut.Has(a.Index) && !c.Cut.Has(b.Index)
	})
}

func (x *order) CharterVersion(r *model.Request) int {
	o := x.opOf(r)
	if o == nil {
		return 0
	}
	return o.CharterVersion()
}
