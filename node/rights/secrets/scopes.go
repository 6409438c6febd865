package secrets

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Audience is the membership of a scope, including the node's own changes that are still being committed.
type Audience struct {
	Members  []op.Key
	Former   []op.Key // those who were removed
	Changes  []op.ID  // the operations that created the scope or changed its members, oldest first
	Removals []op.ID  // those of Changes that removed a member
}

// Rosters returns the audience of a scope of a user or of a room. It is empty if the node knows no such room.
type Rosters func(op.Scope) Audience

// Track selects the keys under which an operation is encrypted.
type Track struct {
	Scope   op.Scope
	Lasting bool // later members read it even if the space's history is secret
}

// UseScopes enables private and lasting operations. Call it before the first Admitted.
func (k *Keyring) UseScopes(r Rosters) { k.rosters = r }

// Late returns the log indices of the private operations that may have become readable since the last call, ascending.
// They edit no text, so a graph can take them out of order.
func (k *Keyring) Late() []uint32 {
	late := k.late
	k.late = nil
	slices.Sort(late)
	return late
}

// confined reports whether a decrypted private operation changes only elements of its own scope, which private operations
// in its causal past created. One that does not is unreadable for all.
func (k *Keyring) confined(o *op.Operation, index uint32) bool {
	if room, isTitle := op.Retitled(o.Mutations); isTitle && op.Scope(room) == o.Scope {
		return !k.Log.BeforeUpgrade(index)
	}
	return op.Confined(k.confinable(o, index), o.ID, func(id op.ID) bool {
		n, stored := k.Log.Number(id)
		if !stored || !k.Log.Before(n, index) {
			return false
		}
		box, isBox := op.BoxOf(k.Log.Op(n))
		return isBox && box.Scope == o.Scope
	})
}

// narrow returns the view of those members of the space who are in a scope.
func (v *pendingView) narrow(scope op.Scope) *pendingView {
	if scope.IsZero() {
		return v
	}
	narrowed := *v
	narrowed.scope = scope
	narrowed.audience = v.audienceIn(scope)
	narrowed.roles = map[op.Key]op.Role{}
	for _, who := range narrowed.audience.Members {
		if v.roles[who] != op.None && !v.isBeingRevoked(who, scope) {
			narrowed.roles[who] = v.roles[who]
		}
	}
	narrowed.members = slices.SortedFunc(maps.Keys(narrowed.roles), op.Key.Compare)
	return &narrowed
}

// isBeingRevoked reports whether a pending operation ends a member's place in a room, which no grant after it gives back.
func (v *pendingView) isBeingRevoked(who op.Key, scope op.Scope) bool {
	isRoom := op.Element(scope).Index() == 0 && feature.RoomRights.InCharter(v.Log.Charter().Version)
	return isRoom && slices.ContainsFunc(v.pending, func(o *op.Operation) bool {
		if o.Kind != op.RightsRevoke {
			return false
		}
		change, _ := op.ChangeOf(o.Kind, o.Args)
		keeps, _ := op.RemainderOf(o.Args)
		return keeps == op.None && slices.Contains(change.Who, who)
	})
}

// trusted reports whether a share may tell who has a key. Any writer of the space can sign one for any scope.
func (v *pendingView) trusted(s share) bool {
	if v.scope.IsZero() {
		return true
	}
	author := *v.Log.Author(v.Log.Entry(s.index))
	return slices.Contains(v.audience.Members, author) || slices.Contains(v.audience.Former, author)
}

// followsRemovals reports whether a member of the scope began an epoch with a share, after all removals from the scope.
func (v *pendingView) followsRemovals(s share) bool {
	if v.scope.IsZero() {
		return true
	}
	if v.roles[*v.Log.Author(v.Log.Entry(s.index))] == op.None {
		return false
	}
	return !slices.ContainsFunc(v.audience.Removals, func(id op.ID) bool {
		n, committed := v.Log.Number(id)
		return !committed || !v.Log.Before(n, s.index)
	})
}

// about returns the operations that a new one must follow even if there are more heads than it can name.
func (v *pendingView) about() []op.ID {
	ids := v.rightsOpIDs()
	for _, id := range v.audience.Changes[max(0, len(v.audience.Changes)-op.MaxDeps/8):] {
		_, committed := v.Log.Number(id)
		if committed { // it follows the pending ones in its chain
			ids = append(ids, id)
		}
	}
	return ids
}

// errOutside is the denial of a write by a user who is not in its scope.
func errOutside() error {
	return step.DenyPrivate.Errorf("this belongs to a closed room of which you are not a member: ask a member to add you")
}
