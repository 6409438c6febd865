package op

import "github.com/lifegraph-os/lgos-sim/node/internal/kinds"

// Restorable reports whether a deleted vertex of an application's type goes to the trash. Those that stand for a right or a
// setting, such as devices, locks, invitations and roles, stay deleted. Replicas must agree on this.
func Restorable(vertexType string) bool {
	deletion := kinds.TypeOf(vertexType).Deletion
	return deletion == kinds.Trash || deletion == kinds.SharedTrash
}

// HoldsWork reports whether a kind of operation creates, with a vertex of some type, a container in which any member may
// write, and without which no view shows what they wrote. Replicas must agree on this too.
func HoldsWork(kind, vertexType string) bool {
	switch creator := kinds.TypeOf(vertexType).Placeholder; creator {
	case "", kinds.NoPlaceholder:
		return false
	case kinds.AnyKind:
		return kinds.OfApplication(kind)
	default:
		return kind == creator
	}
}
