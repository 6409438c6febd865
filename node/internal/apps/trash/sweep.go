package trash

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// Sweeper keeps the lists of one space in line with what its user sees. It schedules the erasure of deleted text where the user
// may, and cancels that of text which is in use. The zero value has examined nothing.
type Sweeper struct {
	settled uint32 // the entries before it were final at a sweep that found nothing to do
	history history
}

// Sweep returns the operations that are due. It repeats those that are still pending.
func (w *Sweeper) Sweep(h Host, log *journal.Log) []op.Draft {
	touched := touchedSince(h, log, w.settled)
	r := readRemains(h, log, func(doc op.Element) bool { return touched[doc] })
	w.history.follow(log, r.plain)
	sight := sight{r, &w.history}
	var keep, schedule, now []op.PayloadID
	var unread []payload
	for p := range r.payloads() {
		h.Effects().Cost += op.CostLookup
		if p.state == rights.Unlisted && r.Role < op.Admin && !r.isOwn(p) {
			continue
		}
		switch v := r.verdictOn(p); {
		case v == unused && r.isOwn(p) && r.followsErased(p):
			now = append(now, p.id)
		case v == unused && p.state == rights.Unlisted && sight.maySchedule(p),
			v == invalidated && p.state == rights.Unlisted && sight.mayScheduleInvalidated(p):
			schedule = append(schedule, p.id)
		case v == inUse && p.state == rights.Scheduled && sight.mayKeep(p):
			keep = append(keep, p.id)
		case v == unreadable && p.state == rights.Scheduled:
			unread = append(unread, p)
		}
	}
	keep = append(keep, sight.restoredUnread(unread)...)
	drafts := slices.Concat(op.KeepPayloads.Drafts(keep), op.EraseNow.Drafts(now), op.ScheduleErasure.Drafts(schedule))
	drafts = append(drafts, sight.withdrawSecondCopies()...)
	if len(drafts) == 0 {
		w.settled = uint32(log.Count())
		for e := range r.Roster().Checkpoints().Open() {
			w.settled = e.Index
			break
		}
	}
	return drafts
}

// touchedSince returns the elements that the entries from one on write, lead to, or list a payload of.
func touchedSince(h Host, log *journal.Log, first uint32) map[op.Element]bool {
	touched, plain := map[op.Element]bool{}, h.Plaintext(log)
	add := func(o *op.Operation) {
		for i := range o.Mutations {
			switch m := &o.Mutations[i]; m.Code {
			case op.CreateRelation:
				touched[m.To] = true
			case op.Text, op.SetAdd, op.SetRemove:
				touched[m.Element] = true
			}
		}
	}
	for n := first; int(n) < log.Count(); n++ {
		add(plain.Op(n))
		list, _ := op.ErasureOf(plain.Op(n))
		for _, id := range list.Payloads {
			if target, known := log.Number(id.Op()); known {
				add(plain.Op(target))
			}
		}
	}
	return touched
}
