package trash

import (
	"cmp"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// Sweeper keeps the lists of one space in line with what its user sees. It schedules the erasure of deleted text where the user
// may, and cancels that of text which is in use. The zero value has examined nothing.
type Sweeper struct {
	history history

	premises  premises
	tip       *finality.Point // the latest checkpoint at the last sweep
	revisions graph.Revisions
	agenda    agenda
	gone      goneVertices
	runs      listedRuns
	readers   map[op.Element]*kit.Reader // of the long documents on the agenda
}

// premises is what any verdict may depend on. It seldom changes, and then a sweep examines the whole log.
type premises struct {
	user     op.Key
	role     op.Role
	charter  *op.Charter
	erased   int
	conflict bool
}

// read returns the remains of a space, and the entries whose payloads may need a list.
func (w *Sweeper) read(h Host, log *journal.Log) (*remains, []uint32) {
	r := newRemains(h, log, w.agenda.examines)
	now := r.Roster().Checkpoints().Now()
	current := premises{user: r.Me, role: r.Role, charter: log.Charter(), erased: r.Roster().Erasures().Count(), conflict: now.Conflict}
	revised, isRebuilt := w.revisions.Take(r.graph)
	if isRebuilt || current != w.premises || !now.Latest.Extends(w.tip) {
		w.agenda, w.gone, w.runs = newAgenda(), newGoneVertices(), listedRuns{}
		w.readers = map[op.Element]*kit.Reader{}
	}
	w.premises, w.tip = current, now.Latest
	r.goneVertices, r.runs = w.gone, &w.runs
	r.spaceFor = func(doc op.Element) *kit.Space { return w.readerOf(doc).Read(h, log) }
	return r, w.agenda.take(r, revised)
}

// longDocument is the number of edits from which a document is worth the memory to keep it from one sweep to the next.
const longDocument = 32

// readerOf returns the reader for a document on the agenda. That of a long one is kept, so that a sweep reads only its changes.
func (w *Sweeper) readerOf(doc op.Element) *kit.Reader {
	reader := cmp.Or(w.readers[doc], new(kit.Reader))
	if len(w.agenda.edits[doc]) >= longDocument {
		w.readers[doc] = reader
	}
	return reader
}

// Sweep returns the operations that are due. It repeats those that are still pending.
func (w *Sweeper) Sweep(h Host, log *journal.Log) []op.Draft {
	r, entries := w.read(h, log)
	w.history.follow(log, r.plain)
	sight := sight{r, &w.history}
	var keep, schedule, now []op.PayloadID
	var unread []payload
	busy := map[op.Element]bool{}
	for p := range r.payloadsOf(entries) {
		h.Effects().Cost += op.CostLookup
		if p.state == rights.Unlisted && r.Role < op.Admin && !r.isOwn(p) {
			continue
		}
		v := r.verdictOn(p)
		if r.isOpen(p, v) {
			w.agenda.add(p.entry)
		}
		switch {
		case v == unused && r.isOwn(p) && r.followsErased(p):
			now = append(now, p.id)
		case v == unused && p.state == rights.Unlisted && sight.maySchedule(p),
			v == invalidated && p.state == rights.Unlisted && sight.mayScheduleInvalidated(p):
			schedule = append(schedule, p.id)
		case v == inUse && p.state == rights.Scheduled && sight.mayKeep(p):
			keep = append(keep, p.id)
		case v == unreadable && p.state == rights.Scheduled:
			unread = append(unread, p)
		default:
			continue
		}
		w.agenda.add(p.entry) // the list may never be saved
		busy[p.subject] = true
		if doc, isTitle := r.documentOfTitle(p.op, p.Payload); isTitle {
			busy[doc] = true
		}
	}
	keep = append(keep, sight.restoredUnread(unread)...)
	drafts := slices.Concat(op.KeepPayloads.Drafts(keep), op.EraseNow.Drafts(now), op.ScheduleErasure.Drafts(schedule))
	for _, d := range sight.withdrawSecondCopies() {
		drafts = append(drafts, d)
		busy[d.Mutations[0].Element] = true
	}
	w.agenda.settleDocuments(r, busy)
	maps.DeleteFunc(w.readers, func(doc op.Element, _ *kit.Reader) bool { return !w.agenda.examines(doc) })
	return drafts
}

// isOpen reports whether a payload may come to need a list although nothing happens to its vertex: its state differs from its
// verdict, or a checkpoint has yet to settle that it has no effect.
func (r *remains) isOpen(p payload, v verdict) bool {
	switch {
	case v == unused || v == invalidated:
		return p.state == rights.Unlisted
	case v == inUse && p.state == rights.Scheduled:
		return true
	}
	return !r.isFinal(p.entry) && r.host.LacksEffect(r.log, p.entry)
}
