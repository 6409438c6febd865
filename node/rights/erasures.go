package rights

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Erasures follows which payloads of a space are erased. That is a function of its lists and its checkpoints, all of which are
// plain, so every replica has the proof. Each checkpoint applies the effective lists that it covers, by (clock, id), and then
// erases the payloads whose time has come.
type Erasures struct {
	rights *Rights
	log    *journal.Log

	charter *op.Charter            // whose retention it has applied; a concurrent upgrade may shorten that
	tip     *finality.Point        // the last checkpoint that it has applied
	due     map[op.PayloadID]int64 // the checkpoint time at which each scheduled payload is erased
	waves   []wave                 // the same by time, ascending; they may also have payloads that are no longer due then
	erased  map[op.PayloadID]bool
	fresh   []uint32 // see TakeErased

	scanned  int      // entries that it has examined for withheld
	withheld []uint32 // ascending; includes every entry that lacks a payload that is not erased
}

// wave is the payloads that were scheduled for one time.
type wave struct {
	at       int64
	payloads []op.PayloadID
}

// PayloadState is how far the erasure of a payload has come.
type PayloadState uint8

const (
	Unlisted PayloadState = iota
	Scheduled
	Erased
)

// maxErasureStep limits the step to which times of erasure are rounded up. Each erasure costs a replica a rebuild of its
// graph, so the payloads of many deletions go together.
const maxErasureStep = time.Hour

// Erasures returns those of a space, as of the evaluated entries.
func (r *Rights) Erasures(l *journal.Log) *Erasures {
	x := &r.indexOf(l).erasures
	checkpoints := r.Checkpoints(l)
	if checkpoints != nil && (checkpoints.Now().Latest != x.tip || l.Charter() != x.charter) {
		x.advance(checkpoints.Now().Latest)
	}
	return x
}

// IsErased implements journal.Eraser.
func (r *Rights) IsErased(l *journal.Log, p op.PayloadID) bool {
	return r.indexOf(l).erasures.erased[p]
}

// Erasures returns those of the space. Revision does not follow them.
func (r Roster) Erasures() *Erasures { return r.index.erasures.rights.Erasures(r.index.log) }

func (x *Erasures) advance(latest *finality.Point) {
	if x.tip == nil || !latest.Extends(x.tip) || x.log.Charter() != x.charter {
		*x = Erasures{rights: x.rights, log: x.log, charter: x.log.Charter(), due: map[op.PayloadID]int64{}, erased: map[op.PayloadID]bool{}}
	}
	for _, p := range latest.Since(x.tip) {
		x.apply(p)
	}
	x.tip = latest
}

func (x *Erasures) apply(p *finality.Point) {
	covers := func(entry uint32) bool { return x.rights.Checkpoints(x.log).CoveringUnder(p, entry) != nil }
	x.eachListed(p.Covered, covers, func(action op.ErasureAction, id op.PayloadID) {
		switch {
		case action == op.EraseNow:
			x.erase(id)
		case action == op.KeepPayloads:
			delete(x.due, id)
		case x.due[id] == 0:
			x.schedule(id, x.dueAfter(p))
		}
	})
	for at := x.NextDue(); at != 0 && at <= p.TimeMS; at = x.NextDue() {
		x.erase(x.waves[0].payloads[0])
	}
}

func (x *Erasures) schedule(id op.PayloadID, at int64) {
	i, found := slices.BinarySearchFunc(x.waves, at, func(w wave, at int64) int { return cmp.Compare(w.at, at) })
	if !found {
		x.waves = slices.Insert(x.waves, i, wave{at: at})
	}
	x.waves[i].payloads = append(x.waves[i].payloads, id)
	x.due[id] = at
}

// dueAfter returns the time of erasure for what a checkpoint schedules. It is positive.
func (x *Erasures) dueAfter(p *finality.Point) int64 {
	const latest = 1 << 60 // keeps a false time from overflowing
	retention := x.log.Charter().Retention()
	step := max(min(retention/16, maxErasureStep).Milliseconds(), 1)
	end := min(max(p.TimeMS, 0), latest) + retention.Milliseconds()
	return (end + step - 1) / step * step
}

func (x *Erasures) erase(id op.PayloadID) {
	delete(x.due, id)
	x.erased[id] = true
	entry, _ := x.log.Number(id.Op())
	x.fresh = append(x.fresh, entry)
}

// eachListed calls visit, in order, for each payload that the effective lists among some entries name with the right to do so.
// It leaves out erased payloads, and those of entries that counts rejects.
func (x *Erasures) eachListed(entries []uint32, counts func(entry uint32) bool, visit func(op.ErasureAction, op.PayloadID)) {
	var lists []uint32
	for _, i := range entries {
		if x.log.Op(i).Kind == op.RightsErasure && !x.rights.IsVoid(x.log, i) {
			lists = append(lists, i)
		}
	}
	slices.SortFunc(lists, func(i, k uint32) int {
		a, b := x.log.Op(i), x.log.Op(k)
		return cmp.Or(cmp.Compare(a.Clock, b.Clock), a.ID.Compare(b.ID))
	})
	for _, i := range lists {
		list, _ := op.ErasureOf(x.log.Op(i))
		forAny := list.Action == op.KeepPayloads || list.Action == op.ScheduleErasure && x.rights.AuthorRole(x.log, i) >= Admin
		for _, id := range list.Payloads {
			target, known := x.log.Get(id.Op())
			if !known || !counts(target.Index) || id.Index() >= len(target.Op.Payloads) || x.erased[id] {
				continue
			}
			if forAny || *x.log.User(target) == *x.log.User(x.log.Entry(i)) {
				visit(list.Action, id)
			}
		}
	}
}

// IsErased reports whether a checkpoint has erased a payload.
func (x *Erasures) IsErased(p op.PayloadID) bool { return x.erased[p] }

// Count returns the number of erased payloads.
func (x *Erasures) Count() int { return len(x.erased) }

// NextDue returns the checkpoint time at which the next payload is erased, or 0 if none is scheduled.
func (x *Erasures) NextDue() int64 {
	for ; len(x.waves) > 0; x.waves = x.waves[1:] {
		for w := &x.waves[0]; len(w.payloads) > 0; w.payloads = w.payloads[1:] {
			if x.due[w.payloads[0]] == w.at {
				return w.at
			}
		}
	}
	return 0
}

// TakeErased returns the entries with a payload that was erased since the last call, ascending.
func (x *Erasures) TakeErased() []uint32 {
	slices.Sort(x.fresh)
	fresh := slices.Compact(x.fresh)
	x.fresh = nil
	return fresh
}

// Outlook returns the state that each payload will have once the lists that no checkpoint covers yet are final too. It is valid
// until the next admission.
func (x *Erasures) Outlook() func(op.PayloadID) PayloadState {
	var open []uint32
	if checkpoints := x.rights.Checkpoints(x.log); checkpoints != nil {
		for e := range checkpoints.Open() {
			open = append(open, e.Index)
		}
	}
	expected := map[op.PayloadID]PayloadState{}
	x.eachListed(open, func(uint32) bool { return true }, func(action op.ErasureAction, id op.PayloadID) {
		if expected[id] != Erased {
			expected[id] = [...]PayloadState{op.KeepPayloads: Unlisted, op.ScheduleErasure: Scheduled, op.EraseNow: Erased}[action]
		}
	})
	return func(id op.PayloadID) PayloadState {
		state, listed := expected[id]
		switch {
		case listed:
			return state
		case x.erased[id]:
			return Erased
		case x.due[id] != 0:
			return Scheduled
		}
		return Unlisted
	}
}

// Missing returns how many payloads an operation lacks that are not erased. Whoever sent it has withheld them, unless the proof
// of their erasure is still to come.
func (x *Erasures) Missing(o *op.Operation) (n int) {
	for i := range o.Payloads {
		if o.Payloads[i].Bytes == nil && !x.erased[op.PayloadOf(o.ID, i)] {
			n++
		}
	}
	return n
}

// MayHaveWithheld reports cheaply whether Withheld may return anything.
func (x *Erasures) MayHaveWithheld() bool {
	for _, e := range x.log.Entries[x.scanned:] {
		if x.Missing(e.Op) > 0 {
			x.withheld = append(x.withheld, e.Index)
		}
	}
	x.scanned = x.log.Count()
	return len(x.withheld) > 0
}

// Withheld returns the entries with Missing payloads, ascending. The result is valid until the next call.
func (x *Erasures) Withheld() []uint32 {
	if x.MayHaveWithheld() {
		x.withheld = slices.DeleteFunc(x.withheld, func(i uint32) bool { return x.Missing(x.log.Op(i)) == 0 })
	}
	return x.withheld
}
