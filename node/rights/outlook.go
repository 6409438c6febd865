package rights

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Roles gives every identity that has a role, or will have once some operations of one author are admitted behind all others.
func (r *Rights) Roles(l *journal.Log, author op.Key, pending []*op.Operation) map[op.Key]Role {
	b := r.book(l)
	c := b.claimNow()
	c.doomed = func(p *rule, holder uint32) bool {
		return ended(pending, author, loan{p.deed == delegates, b.people[p.author].key, b.people[holder].key, &p.terms})
	}
	roles := maps.Collect(b.all(c))
	for i, o := range pending {
		if o.Kind != op.RightsGrant && o.Kind != op.RightsDelegate && o.Kind != op.RightsRevoke {
			continue
		}
		change, _ := op.ChangeOf(o.Kind, o.Args)
		for _, who := range change.Who {
			if o.Kind == op.RightsRevoke {
				delete(roles, who)
			} else if !b.lapsed(&change.Terms, &c) && !ended(pending[i:], author, loan{o.Kind == op.RightsDelegate, author, who, &change.Terms}) {
				roles[who] = max(roles[who], change.Role)
			}
		}
	}
	return roles
}

// loan is a pass as one holder has it.
type loan struct {
	delegated      bool
	issuer, holder op.Key
	terms          *op.Terms
}

// ended tells whether some operations of one author, which follow a pass, may end it.
func ended(by []*op.Operation, author op.Key, p loan) bool {
	return slices.ContainsFunc(by, func(o *op.Operation) bool {
		switch o.Kind {
		case op.RightsEpoch, op.RightsTime:
			tick, _ := op.TickOf(o.Args)
			return (&statement{deed: deedOf(o.Kind), tick: tick}).reaches(p.terms)
		case op.RightsRevoke, op.RightsRecall:
			c, _ := op.ChangeOf(o.Kind, o.Args)
			return p.delegated && (o.Kind == op.RightsRevoke && slices.Contains(c.Who, p.issuer) || o.Kind == op.RightsRecall && p.issuer == author && slices.Contains(c.Who, p.holder))
		}
		return false
	})
}

// Endings are entries of which whoever has them all knows of every right that was ended, forks apart: the revokes that take effect, and of what ends a
// pass that stands the first to come. However many recalls and ticks are signed, they are no more than the passes call for.
func (r *Rights) Endings(l *journal.Log) (entries []uint32) {
	b := r.book(l)
	c := b.claimNow()
	var rules []uint32
	c.all.each(func(k uint32) {
		switch p := &b.rules[k]; {
		case b.effect.struck.has(p.at), p.deed == delegates && b.roleBy(p.author, c) == None: // or who was removed could go on by puppets
		case p.deed == revokes:
			rules = append(rules, k)
		case p.deed == delegates:
			for _, x := range p.named {
				recalls := b.people[x].recalls
				if i := slices.IndexFunc(recalls, func(r uint32) bool { return b.recalls(r, k) }); i >= 0 {
					rules = append(rules, recalls[i])
				}
			}
			fallthrough
		case !p.terms.IsZero():
			rules = append(rules, b.witnesses(&p.terms, &c)...)
		}
	})
	for _, k := range rules {
		entries = append(entries, b.rules[k].at)
	}
	return entries
}

// Overdue tells whether a timekeeper has yet to attest a time, in Unix milliseconds, at which some pass ends.
func (r *Rights) Overdue(l *journal.Log, keeper op.Key, now op.Tick) bool {
	b, attested := r.book(l), op.Tick(0)
	for _, k := range b.ticks {
		if tick := &b.rules[k]; tick.deed == attests && b.people[tick.author].key == keeper {
			attested = max(attested, tick.tick)
		}
	}
	return slices.Contains(b.charter.Timekeepers, keeper) && slices.ContainsFunc(b.timed, func(pass uint32) bool {
		until := op.Tick(b.rules[pass].terms.Until)
		return attested < until && until <= now
	})
}
