package rights

import (
	"crypto/ed25519"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Genesis makes the first operation of a space: the invitation that every node of it is given before it boots. The owner
// is one of the founders with that role.
func Genesis(f op.Founding, ownerSeed, deviceSeed [32]byte, incarnation uint64) []byte {
	f.Members = slices.Clone(f.Members)
	slices.SortFunc(f.Members, func(a, b op.Membership) int { return a.Identity.Compare(b.Identity) })
	return op.Genesis(f.Args(), ed25519.NewKeyFromSeed(ownerSeed[:]), ed25519.NewKeyFromSeed(deviceSeed[:]), incarnation, 0)
}

// Grant drafts the gift of a role.
func Grant(who []op.Key, role Role) op.Draft {
	return Change(op.RightsGrant, op.Change{Who: who, Role: role})
}

// Revoke drafts the removal of every role.
func Revoke(who []op.Key) op.Draft { return Change(op.RightsRevoke, op.Change{Who: who}) }

// Change drafts a grant, a revoke, a delegation or a recall. Who may be in any order.
func Change(kind string, c op.Change) op.Draft {
	c.Who = slices.Compact(slices.SortedFunc(slices.Values(c.Who), op.Key.Compare))
	return op.Draft{Kind: kind, Args: c.Args()}
}
