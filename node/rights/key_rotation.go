package rights

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Roles returns the role that each identity will have once the author's pending operations are admitted after all others.
func (r *Rights) Roles(l *journal.Log, author op.Key, pending []*op.Operation) map[op.Key]Role {
	b := r.indexOf(l)
	c := b.claimNow()
	c.endsPending = func(p *rightsOp, holder uint32) bool {
		return mayEnd(pending, author, heldGrant{p.kind == kindDelegate, b.identities[p.author].key, b.identities[holder].key, &p.terms})
	}
	roles := maps.Collect(b.allRoles(c))
	for i, o := range pending {
		if o.Kind != op.RightsGrant && o.Kind != op.RightsDelegate && o.Kind != op.RightsRevoke {
			continue
		}
		if r.hasLostRightToGive(l, author, pending[:i+1]) {
			continue
		}
		change, _ := op.ChangeOf(o.Kind, o.Args)
		for _, who := range change.Who {
			user := r.Roster(l).User(who)
			if o.Kind == op.RightsDelegate && user != who && user != author {
				continue // another user's device
			}
			if o.Kind != op.RightsRevoke && r.isRevokedMeanwhile(l, who, None, pending[:i+1]) {
				continue
			}
			if o.Kind == op.RightsRevoke {
				keeps, terms := pendingRemainder(o)
				roles[who] = min(roles[who], keeps)
				if roles[who] == None || mayEnd(pending[i+1:], author, heldGrant{terms: &terms}) {
					delete(roles, who)
				}
			} else if !b.expired(&change.Terms, &c) && !mayEnd(pending[i:], author, heldGrant{o.Kind == op.RightsDelegate, author, who, &change.Terms}) {
				roles[who] = max(roles[who], change.Role)
			}
		}
	}
	b.addRevivedDelegates(roles, pending, c)
	return roles
}

// addRevivedDelegates adds the holders of earlier delegations by those to whom pending operations give a role again.
func (b *index) addRevivedDelegates(roles map[op.Key]Role, pending []*op.Operation, c claim) {
	var issuers []uint32
	for _, who := range namedIn(pending, op.RightsGrant, op.RightsDelegate) {
		if x, isKnown := b.numberOf(who); isKnown && b.roleBy(x, c) == None {
			issuers = append(issuers, x)
		}
	}
	if len(issuers) == 0 {
		return
	}
	c.pendingRoles = map[uint32]Role{}
	for _, x := range issuers {
		c.pendingRoles[x] = roles[b.identities[x].key]
	}
	revoked := namedIn(pending, op.RightsRevoke)
	for _, x := range b.withDelegates(issuers) {
		who, role := b.identities[x].key, b.roleBy(x, c)
		if role > roles[who] && !slices.Contains(revoked, who) {
			roles[who] = role
		}
	}
}

// namedIn returns the identities that the changes of some kinds name.
func namedIn(ops []*op.Operation, kinds ...string) (who []op.Key) {
	for _, o := range ops {
		if slices.Contains(kinds, o.Kind) {
			change, _ := op.ChangeOf(o.Kind, o.Args)
			who = append(who, change.Who...)
		}
	}
	return who
}

// hasLostRightToGive reports whether the last of some pending operations is a grant or a delegation that a concurrent revocation
// of its author invalidates.
func (r *Rights) hasLostRightToGive(l *journal.Log, author op.Key, pending []*op.Operation) bool {
	switch pending[len(pending)-1].Kind {
	case op.RightsGrant:
		return r.isRevokedMeanwhile(l, r.Roster(l).User(author), Member, pending)
	case op.RightsDelegate:
		return r.isRevokedMeanwhile(l, author, None, pending)
	}
	return false
}

// isRevokedMeanwhile reports whether a revocation that leaves a user at most some role was admitted after the last of some pending
// operations was signed. It is concurrent with that, and so wins over it.
func (r *Rights) isRevokedMeanwhile(l *journal.Log, who op.Key, atMost Role, pending []*op.Operation) bool {
	var parents []op.ID
	for _, o := range pending {
		parents = append(append(parents, o.Prev), o.Deps...)
	}
	parents = slices.DeleteFunc(parents, func(id op.ID) bool {
		_, admitted := l.Number(id)
		return !admitted
	})
	return slices.ContainsFunc(r.Endings(l), func(entry uint32) bool {
		o := l.Op(entry)
		if o.Kind != op.RightsRevoke {
			return false
		}
		change, _ := op.ChangeOf(o.Kind, o.Args)
		keeps, _ := pendingRemainder(o)
		return keeps <= atMost && slices.Contains(change.Who, who) && !l.In(o, parents)
	})
}

// pendingRemainder is op.RemainderOf for one of the node's own operations, which leaves the role Admin only to resign.
func pendingRemainder(o *op.Operation) (Role, op.Terms) {
	if op.Resigns(o.Args) {
		return Admin, op.Terms{}
	}
	return op.RemainderOf(o.Args)
}

// heldGrant is a scoped grant together with one of its holders.
type heldGrant struct {
	delegated      bool
	issuer, holder op.Key
	terms          *op.Terms
}

// mayEnd reports whether any of one author's operations, which follow a scoped grant, may end that grant.
func mayEnd(by []*op.Operation, author op.Key, p heldGrant) bool {
	return slices.ContainsFunc(by, func(o *op.Operation) bool {
		switch o.Kind {
		case op.RightsEpoch, op.RightsTime:
			tick, _ := op.TickOf(o.Args)
			return (&opSummary{kind: opKindOf(o.Kind), tick: tick}).reaches(p.terms)
		case op.RightsRevoke, op.RightsRecall:
			c, _ := op.ChangeOf(o.Kind, o.Args)
			keeps, _ := pendingRemainder(o)
			return p.delegated && keeps == None && (o.Kind == op.RightsRevoke && slices.Contains(c.Who, p.issuer) || o.Kind == op.RightsRecall && p.issuer == author && slices.Contains(c.Who, p.holder))
		}
		return false
	})
}

// Endings returns entries that together show every right that has ended, ignoring forks: the revokes that take effect
// and, for each valid scoped grant, the first operations that end it. Their number is bounded by the grants, however
// many recalls and ticks are signed. A demotion counts too, since it voids an admin's concurrent grants.
func (r *Rights) Endings(l *journal.Log) (entries []uint32) {
	b := r.indexOf(l)
	c := b.claimNow()
	var ops []uint32
	c.all.each(func(k uint32) {
		switch p := &b.rightsOps[k]; {
		case b.effect.voided.has(p.at), p.kind == kindDelegate && b.roleBy(p.author, c) == None: // else a removed member could continue through sock puppets
		case p.departs() && !b.endsSomeGrantFirst(k, c.resolution):
		case p.kind == kindRevoke:
			ops = append(ops, k)
			ops = append(ops, b.expiryTicks(&p.terms, &c)...)
		case p.kind == kindDelegate:
			for _, x := range p.targets {
				recalls := b.identities[x].recalls
				if i := slices.IndexFunc(recalls, func(r uint32) bool { return b.recallTargets(r, k) && b.rightsOps[r].keeps == None }); i >= 0 {
					ops = append(ops, recalls[i])
				}
				_, narrowed := b.remainder(x, k, None)
				ops = append(ops, b.expiryTicks(&narrowed, &c)...)
			}
		case !p.terms.IsZero():
			ops = append(ops, b.expiryTicks(&p.terms, &c)...)
		}
	})
	for _, k := range ops {
		entries = append(entries, b.rightsOps[k].at)
	}
	return entries
}

// Overdue reports whether a scoped grant has reached its expiry time and the timekeeper has not yet attested that time.
// now is in Unix milliseconds.
func (r *Rights) Overdue(l *journal.Log, timekeeper op.Key, now op.Tick) bool {
	b, attested := r.indexOf(l), op.Tick(0)
	for _, k := range b.ticks {
		if tick := &b.rightsOps[k]; tick.kind == kindTime && b.identities[tick.author].key == timekeeper {
			attested = max(attested, tick.tick)
		}
	}
	return slices.Contains(b.charter.Timekeepers, timekeeper) && slices.ContainsFunc(b.timed, func(grant uint32) bool {
		until := op.Tick(b.rightsOps[grant].terms.Until)
		return attested < until && until <= now
	})
}
