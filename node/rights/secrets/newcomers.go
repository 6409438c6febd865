package secrets

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// HidesFromNewcomers reports whether a present member of its scope will never read one of some operations, because the space's
// history is secret.
func (k *Keyring) HidesFromNewcomers(ids []op.ID, pending []*op.Operation, out *step.Effects) bool {
	if k.secrecy() != op.JoinedHistory || len(ids) == 0 {
		return false
	}
	space, checked := k.pendingView(pending, out), map[*epoch]bool{}
	return slices.ContainsFunc(ids, func(id op.ID) bool {
		index, stored := k.Log.Number(id)
		if !stored {
			return false
		}
		box, isBox := op.BoxOf(k.Log.Op(index))
		e := k.epochs[epochID{box.Scope, box.Epoch}]
		if !isBox || e == nil || checked[e] {
			return false
		}
		checked[e] = true
		v := space.narrow(e.scope)
		return k.key(e, out) != nil && !k.forwarded(e.key) && len(v.lacking(v.validShares(e))) > 0
	})
}
