package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// PendingForbids reports whether a draft that May allows would be refused because of the node's own operations that are still
// being committed, which it will follow. They may begin the epoch with which its grant, or what it leaves of one, ends, revoke its author,
// or make it a linked device.
func (r *Rights) PendingForbids(l *journal.Log, author op.Key, pending []*op.Operation, d *op.Draft) bool {
	if len(pending) == 0 {
		return false
	}
	if slices.ContainsFunc(pending, func(o *op.Operation) bool { return precludes(o, author, d) || contradicts(o, d) }) {
		return true
	}
	if r.RevivesRevocation(l, author, pending) || r.linkForbids(l, author, pending, d) {
		return true
	}
	least := Member
	switch d.Kind {
	case op.RightsGrant, op.RightsDelegate:
		change, _ := op.ChangeOf(d.Kind, d.Args)
		if mayEnd(pending, author, heldGrant{terms: &change.Terms}) {
			return true
		}
		least = Admin
		if d.Kind == op.RightsDelegate {
			least = change.Role
		}
	case op.RightsRevoke, op.RightsRecall:
		_, kept := op.RemainderOf(d.Args)
		if mayEnd(pending, author, heldGrant{terms: &kept}) {
			return true
		}
		least = Admin
		if d.Kind == op.RightsRecall {
			least = Guest
		}
	}
	revokesAuthor := func(o *op.Operation) bool {
		if o.Kind != op.RightsRevoke {
			return false
		}
		change, _ := op.ChangeOf(o.Kind, o.Args)
		return slices.Contains(change.Who, author)
	}
	return slices.ContainsFunc(pending, revokesAuthor) && r.Roles(l, author, pending)[author] < least
}

// linkForbids reports whether a draft needs a right that the author loses by a pending acceptance, after which only the
// delegations of its user count.
func (r *Rights) linkForbids(l *journal.Log, author op.Key, pending []*op.Operation, d *op.Draft) bool {
	i := slices.IndexFunc(pending, func(o *op.Operation) bool { return o.Kind == op.RightsAccept })
	if i < 0 {
		return false
	}
	user, _ := op.AcceptedUser(pending[i].Args)
	return r.May(l, author, d) && !r.mayAsDeviceOf(&user, l, author, d)
}

func resigns(o *op.Operation) bool { return o.Kind == op.RightsRevoke && op.Resigns(o.Args) }

// RevivesRevocation reports whether a pending operation is the resignation of an owner who is protected from a revocation.
// That protection can end with the ownership, and leave the author without any role.
func (r *Rights) RevivesRevocation(l *journal.Log, author op.Key, pending []*op.Operation) bool {
	if !slices.ContainsFunc(pending, resigns) {
		return false
	}
	b := r.indexOf(l)
	x, numbered := b.numberOf(author)
	return numbered && slices.ContainsFunc(b.identities[x].revokes, func(k uint32) bool {
		removes, isOverridden := b.effect.resolution.overrides[removal{k, x}]
		return isOverridden && removes == no
	})
}

// precludes reports whether an author's pending acceptance or resignation may forbid a draft: another acceptance, or
// something for which it may have to be an owner.
func precludes(pending *op.Operation, author op.Key, d *op.Draft) bool {
	if pending.Kind == op.RightsAccept {
		return d.Kind == op.RightsAccept
	}
	if pending.Kind != op.RightsRevoke || !op.Resigns(pending.Args) {
		return false
	}
	switch d.Kind {
	case op.RightsRevoke:
		change, _ := op.ChangeOf(d.Kind, d.Args)
		return op.Resigns(d.Args) || !slices.Equal(change.Who, []op.Key{author})
	case op.RightsGrant, op.RightsEpoch, op.RightsCheckpoint:
		return true
	}
	return false
}

// contradicts reports whether a pending operation forbids a draft by what it does to the draft's targets. Nobody changes the
// role of a user who is being appointed, and a user who is being removed cannot be appointed.
func contradicts(pending *op.Operation, d *op.Draft) bool {
	changesRoles := func(kind string) bool { return kind == op.RightsGrant || kind == op.RightsRevoke }
	if !changesRoles(pending.Kind) || !changesRoles(d.Kind) {
		return false
	}
	first, _ := op.ChangeOf(pending.Kind, pending.Args)
	second, _ := op.ChangeOf(d.Kind, d.Args)
	if !slices.ContainsFunc(first.Who, func(who op.Key) bool { return slices.Contains(second.Who, who) }) {
		return false
	}
	if pending.Kind == op.RightsGrant {
		return first.Role == Owner
	}
	keeps, _ := pendingRemainder(pending)
	return second.Role == Owner && keeps == None
}
