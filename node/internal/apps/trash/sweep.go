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
}

// Sweep returns the lists that are due. No list of the node may be pending.
func (w *Sweeper) Sweep(h Host, log *journal.Log) []op.Draft {
	touched := touchedSince(h, log, w.settled)
	r := readRemains(h, log, func(doc op.Element) bool { return touched[doc] })
	sight := sight{remains: r}
	var keep, schedule, now []op.PayloadID
	for p := range r.payloads() {
		h.Effects().Cost += op.CostLookup
		if p.state == rights.Unlisted && r.Role < op.Admin && !r.isOwn(p) {
			continue
		}
		switch v := r.verdictOn(p); {
		case v == unused && r.isOwn(p) && r.followsErased(p):
			now = append(now, p.id)
		case v == unused && p.state == rights.Unlisted:
			schedule = append(schedule, p.id)
		case v == inUse && p.state == rights.Scheduled && sight.seesAllOf(p):
			keep = append(keep, p.id)
		}
	}
	drafts := slices.Concat(op.KeepPayloads.Drafts(keep), op.EraseNow.Drafts(now), op.ScheduleErasure.Drafts(schedule))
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

// sight reports whether the user could have read the deletion of a payload. One who could not, such as a former member of a room,
// must not cancel its erasure.
type sight struct {
	*remains
	lastUnread   map[op.Scope]uint64   // the greatest clock of an operation that stays encrypted; nil until it is needed
	lastRestored map[op.Element]uint64 // likewise of a restoration of each vertex or its container
}

func (s *sight) seesAllOf(p payload) bool {
	isHidden := func(e op.Element) bool {
		_, visible := s.graph.Get(e)
		return !visible
	}
	leadsToHidden := func(m op.Mutation) bool { return m.Code == op.CreateRelation && m.From == p.subject && isHidden(m.To) }
	switch {
	case s.log.Op(p.entry) == p.op || p.op.Scope.IsZero() && isLastingKind(p.op.Kind): // so is its deletion
		return !isHidden(p.subject)
	case isHidden(p.subject) || slices.ContainsFunc(p.op.Mutations, leadsToHidden):
		return false
	}
	if s.lastUnread == nil {
		s.read()
	}
	return max(p.op.Clock, s.lastRestored[p.subject]) > s.lastUnread[p.op.Scope]
}

func (s *sight) read() {
	s.lastUnread, s.lastRestored = map[op.Scope]uint64{}, map[op.Element]uint64{}
	for n := range uint32(s.log.Count()) {
		o := s.plain.Op(n)
		if box, isUnread := op.BoxOf(o); isUnread {
			s.lastUnread[box.Scope] = max(s.lastUnread[box.Scope], o.Clock)
		}
		if o.Kind != op.RestoreElement || s.graph.Effective(n) == nil {
			continue
		}
		for _, e := range sortedElements(s.withParts([]op.Element{o.Mutations[0].Element})) {
			s.lastRestored[e] = max(s.lastRestored[e], o.Clock)
		}
	}
}

// isLastingKind reports whether later members of a space can read every operation of a kind, even if its history is secret.
func isLastingKind(kind string) bool { return (&op.Draft{Kind: kind}).Lasting(nil) }
