package rights

import (
	"crypto/ed25519"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Genesis returns the first operation of a space, which every node of the space receives as an invitation before it
// boots. The signer must be a founder with the owner role.
func Genesis(f op.Founding, ownerSeed, deviceSeed [32]byte, incarnation uint64) []byte {
	f.Members = slices.Clone(f.Members)
	slices.SortFunc(f.Members, func(a, b op.Membership) int { return a.Identity.Compare(b.Identity) })
	return op.Genesis(f.Args(), ed25519.NewKeyFromSeed(ownerSeed[:]), ed25519.NewKeyFromSeed(deviceSeed[:]), incarnation, 0)
}

// Grant drafts an operation that grants a role.
func Grant(who []op.Key, role Role) op.Draft {
	return Change(op.RightsGrant, op.Change{Who: who, Role: role})
}

// Revoke drafts an operation that revokes all roles.
func Revoke(who []op.Key) op.Draft { return Change(op.RightsRevoke, op.Change{Who: who}) }

// Change drafts a grant, revoke, delegation or recall. c.Who may be in any order. With a role, a revoke is a demotion and
// a recall a narrowing, which need op.CharterV2.
func Change(kind string, c op.Change) op.Draft {
	c.Who = slices.Compact(slices.SortedFunc(slices.Values(c.Who), op.Key.Compare))
	return op.Draft{Kind: kind, Args: c.Args()}
}
