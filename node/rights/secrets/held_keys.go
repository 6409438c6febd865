package secrets

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Held returns the epochs of the whole space under which the signed-in user can read some operation, ascending.
func (k *Keyring) Held(out *step.Effects) (held []op.Epoch) {
	for _, e := range k.order {
		if e.scope.IsZero() && len(e.boxes) > 0 && k.key(e, out) != nil {
			held = append(held, e.name)
		}
	}
	slices.SortFunc(held, func(a, b op.Epoch) int { return slices.Compare(a[:], b[:]) })
	return held
}

// Keys returns the data keys of some epochs, joined, and whether the signed-in user has them all. What is encrypted
// under a key derived from these is open only to those who can read every one of the epochs.
func (k *Keyring) Keys(names []op.Epoch, out *step.Effects) (keys []byte, all bool) {
	for _, name := range names {
		e := k.epochs[epochID{name: name}]
		if e == nil || k.key(e, out) == nil {
			return nil, false
		}
		keys = append(keys, e.key[:]...)
	}
	return keys, true
}
