package finalityapi

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// removal says why the requester has no role any more. A client needs it because the role is also missing while a grant is on
// its way, after an expiry, and under a revocation that may yet lose its effect.
type removal struct {
	Reason string `cbor:"reason"` // "unlinked" for a device; "left" or "removed" for a user, and so for its devices
	Final  bool   `cbor:"final"`  // a checkpoint covers it
}

// removalOf returns nil if the requester has a role, or has lost it in another way.
func removalOf(h ViewHost, log *journal.Log, index *finality.Index) *removal {
	if h.Role(log) != op.None {
		return nil
	}
	key := h.Identity()
	user := h.Roster(log).User(key)
	isFinal := func(e *journal.Entry) bool { return !index.Now().Conflict && index.Covering(e.Index) != nil }
	if user != key {
		unlinkings := standingRemovals(h, log, key, user)
		if len(unlinkings) > 0 {
			return &removal{"unlinked", slices.ContainsFunc(unlinkings, isFinal)}
		}
	}
	removals := standingRemovals(h, log, user, user)
	isDeparture := func(e *journal.Entry) bool { return *log.Author(e) == user }
	switch {
	case len(removals) == 0:
		return nil
	case slices.ContainsFunc(removals, isDeparture):
		return &removal{"left", slices.ContainsFunc(removals, isFinal)}
	}
	return &removal{"removed", slices.ContainsFunc(removals, isFinal)}
}

// standingRemovals returns the effective operations that take all rights from a key, and that no new right follows. The key is
// the user's own, or that of its device, for which only the user's delegations and recalls count.
func standingRemovals(h ViewHost, log *journal.Log, key, user op.Key) (removals []*journal.Entry) {
	for _, e := range log.Entries {
		kind := e.Op.Kind
		switch kind {
		case op.RightsGrant, op.RightsRevoke:
		case op.RightsDelegate, op.RightsRecall:
			if key == user || *log.Author(e) != user {
				continue
			}
		default:
			continue
		}
		change, _ := op.ChangeOf(kind, e.Op.Args)
		switch {
		case !slices.Contains(change.Who, key) || h.LacksEffect(log, e.Index):
		case kind == op.RightsGrant || kind == op.RightsDelegate:
			removals = slices.DeleteFunc(removals, func(r *journal.Entry) bool { return log.Before(r.Index, e.Index) })
		case !leavesRole(e.Op):
			removals = append(removals, e)
		}
	}
	return removals
}

// leavesRole reports whether a revoke or a recall is a demotion, a narrowing or a resignation, which name a role as a grant does.
func leavesRole(o *op.Operation) bool {
	change, _ := op.ChangeOf(op.RightsGrant, o.Args)
	return change.Role != op.None
}
