package recoveryapi

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// Reasons besides those of the rights.
const (
	brokeRule rights.Reason = "rule"     // it breaks a domain rule, given its author's remaining role
	notInRoom rights.Reason = "room"     // its author was removed from its room, or was never entitled to it there
	orphaned  rights.Reason = "orphaned" // it takes effect, but refers to an element whose creation does not
)

// losses follows the signed-in user's operations that have lost their effect in one space.
type losses struct {
	host Host
	log  *journal.Log

	basis   basis
	scanned int               // own covers the entries before this one
	own     []uint32          // the user's entries, ascending, without key shares
	checked int               // lost covers own[:checked]
	lost    []uint32          // ascending
	orphans map[uint32]uint32 // the orphaned ones among lost, each with the entry without effect that it rests on
}

// basis holds what may change the losses among the entries that were already checked, or their causes.
type basis struct {
	user            op.Key
	changes, rights uint64
}

// update brings the losses up to date, and reports whether their view may have changed. Unless the basis has changed,
// it looks only at new entries.
func (l *losses) update() (stale bool) {
	effect := l.host.Effect(l.log)
	now := basis{user: l.host.Identity(), changes: effect.Changes, rights: effect.Rights.Roster(l.log).Revision()}
	if now.user != l.basis.user {
		l.scanned = 0
		l.own = nil
	}
	stale = now != l.basis
	if stale {
		l.basis = now
		l.checked = 0
		l.lost = nil
		l.orphans = map[uint32]uint32{}
	}
	for _, e := range l.log.Entries[l.scanned:] {
		if *l.log.Author(e) == now.user && e.Op.Kind != op.KeysShare && e.Op.Kind != op.KeysPrivate {
			l.own = append(l.own, e.Index)
		}
	}
	l.scanned = l.log.Count()
	for _, i := range l.own[l.checked:] {
		if !l.invalidated(effect, i) {
			root, found := l.rootLoss(effect, i)
			if !found {
				continue
			}
			l.orphans[i] = root
		}
		l.lost = append(l.lost, i)
		stale = true
	}
	l.checked = len(l.own)
	return stale
}

func (l *losses) invalidated(effect Effect, i uint32) bool {
	return effect.Rights.IsVoid(l.log, i) || effect.Forbidden(i)
}

// rootLoss returns an invalidated entry that created an element to which entry i refers, directly or through the
// user's earlier orphans.
func (l *losses) rootLoss(effect Effect, i uint32) (root uint32, found bool) {
	if effect.Changes == 0 {
		return 0, false
	}
	mutations := effect.Plain.Op(i).Mutations
	for k := range mutations {
		m := &mutations[k]
		for _, e := range [...]op.Element{m.Element, m.From, m.To} {
			creator, stored := l.log.Number(e.Op())
			if !stored {
				continue
			}
			if l.invalidated(effect, creator) {
				return creator, true
			}
			root, found = l.orphans[creator]
			if found {
				return root, true
			}
		}
	}
	return 0, false
}

// causeOf explains one of the losses.
func (l *losses) causeOf(effect Effect, i uint32) rights.Cause {
	root, isOrphan := l.orphans[i]
	switch {
	case isOrphan:
		return rights.Cause{Reason: orphaned, Op: l.log.Op(root), By: *l.log.Author(l.log.Entry(root))}
	case effect.Rights.IsVoid(l.log, i):
		return effect.Rights.CauseOf(l.log, i)
	case effect.RefusedByRoom(i):
		return rights.Cause{Reason: notInRoom}
	}
	cause := effect.Rights.Demotion(l.log, i)
	cause.Reason = brokeRule
	return cause
}
