package secrets

import (
	"iter"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A key can arrive well after the operations that it seals: their author may use an epoch that began before it knew of this user,
// and leave the forwarding to whoever comes first. Until then the node's graph lacks those operations.
//
// In a space whose history is secret, most missing keys never come, and only a key's holders can see whether it is lasting. But a
// node that changes rights first forwards all lasting keys that it has, and then begins a new epoch. So if such a beginning has
// reached the user, the other keys that its author had are not for the user.

// Unread yields the valid sealed operations that the user cannot read yet, but may come to. In a space whose history is secret it
// leaves out those with payloads: no change of a room's members has any, and most others are never to be read.
func (k *Keyring) Unread(out *step.Effects) iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		for _, e := range k.order {
			if !e.scope.IsZero() || len(e.boxes) == 0 || !k.awaitsKey(e, out) {
				continue
			}
			for _, index := range e.boxes {
				isProse := k.secrecy() == op.JoinedHistory && len(k.Log.Op(index).Payloads) > 0
				if k.plain[index] == nil && !isProse && k.valid(index) && !yield(index) {
					return
				}
			}
		}
	}
}

// awaitsKey reports whether the key of an epoch may still come, or may have come since the graph was last built.
func (k *Keyring) awaitsKey(e *epoch, out *step.Effects) bool {
	if k.key(e, out) != nil {
		return k.changed
	}
	for _, later := range slices.Backward(k.order) {
		if later.scope.IsZero() && slices.ContainsFunc(later.shares, func(s share) bool { return k.withholds(s, e) }) {
			return false
		}
	}
	return true
}

// withholds reports whether a share ends a forwarding of keys to the user, by a node that had the key of an epoch.
func (k *Keyring) withholds(s share, e *epoch) bool {
	if !s.Begins || s.For(k.self) == nil || !k.valid(s.index) || !k.followsChangeOfRights(s) {
		return false
	}
	author := *k.Log.Author(k.Log.Entry(s.index))
	return slices.ContainsFunc(e.shares, func(given share) bool {
		return given.For(author) != nil && k.Log.Before(given.index, s.index)
	})
}

// followsChangeOfRights reports whether only other shares lie between a share and a change of rights in its author's chain. The
// author must have learned nothing meanwhile: it has forwarded keys only to the users that it knew at the change.
func (k *Keyring) followsChangeOfRights(s share) bool {
	for o := k.Log.Op(s.index); ; {
		previous, stored := k.Log.Get(o.Prev)
		if !stored || len(o.Deps) > 0 {
			return false
		}
		o = previous.Op
		if o.Kind != op.KeysShare && o.Kind != op.KeysPrivate {
			return slices.Contains([]string{op.RightsGrant, op.RightsRevoke, op.RightsDelegate, op.RightsRecall}, o.Kind)
		}
	}
}
