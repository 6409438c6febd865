package hub

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// aggregator signs a beacon's digests for one space.
type aggregator struct {
	kit.Service
	log     *journal.Log
	waiting *round // nil while there is nothing to cover
}

// round is the wait between noticing activity and covering it.
type round struct {
	since, due time.Duration
	operations int // in the log when it began
}

func startAggregation(v kit.Service) {
	for _, log := range v.Logs() {
		a := &aggregator{Service: v, log: log}
		v.OnChange(func(*step.Effects) { a.schedule() })
		v.After("schedule-aggregation", 0, a.schedule)
	}
}

// period returns the shortest period that a feed asks for, or 0.
func period(s *kit.Space) time.Duration {
	return kit.Memo(s, "period", op.Element{}, func() (shortest time.Duration) {
		for _, e := range s.All(feedType) {
			if p := time.Duration(feedOf(s, e).seconds) * time.Second; p > 0 && (shortest == 0 || p < shortest) {
				shortest = p
			}
		}
		return shortest
	})
}

// schedule begins a round if there is activity to cover, or shortens the current one if a feed now asks for that.
func (a *aggregator) schedule() {
	s := a.Space(a.log)
	wait := period(s)
	if wait == 0 {
		return
	}
	wait += wait * time.Duration(s.Me[0]) / 512 // beacons differ, so that the first one's digest spares the others theirs
	next := round{since: a.Now(), operations: a.log.Count()}
	if a.waiting != nil {
		next = *a.waiting
	} else if indexOf(s).covered(s, next.operations) {
		return
	}
	if next.due = next.since + wait; a.waiting == nil || next.due < a.waiting.due {
		a.waiting = &next
		a.After("finish-aggregation", next.due-a.Now(), func() { a.finish(&next) })
	}
}

// finish signs a digest, unless another has covered the activity with which the round began.
func (a *aggregator) finish(r *round) {
	if a.waiting != r {
		return
	}
	a.waiting = nil
	s := a.Space(a.log)
	if x := indexOf(s); period(s) > 0 && len(a.Pending(a.log)) == 0 && !x.covered(s, r.operations) {
		d := s.NewDraft(publishDigest)
		if x.draftDigest(d); a.AuthorUnasked(a.log, d.Draft) != nil {
			return // the beacon lacks the right or the key, which only a change of the space can bring
		}
	}
	a.schedule() // for later activity, and in case the commit fails
}
