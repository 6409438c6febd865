package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Use leaves the spaces that have beacons to these.
func (r *Replica) Use(q *Quorums) { r.quorums = q }

// Resume asks at once what kernel 2 leaves to Retry. Call it when a link has credit again, or the active view changed: neighbours take
// the places of those who could not be asked, or are gone.
func (r *Replica) Resume(now time.Duration, out *step.Effects) {
	for _, p := range r.waiting {
		r.resume(p, now, out)
	}
}

// Refill gives further operations of former lives their turn. Call it when receipts came, or the disk made some safe.
func (r *Replica) Refill(now time.Duration, out *step.Effects) {
	if len(r.waiting) == 0 || !r.waiting[0].former {
		return
	}
	r.waiting = slices.DeleteFunc(r.waiting, r.settled)
	r.fill()
	for _, p := range r.waiting {
		if p.former && len(p.whom) == 0 {
			r.resume(p, now, out)
		}
	}
}

func (r *Replica) settled(p *pending) bool { return r.own[p.entry.Op.ID] != p }

func (r *Replica) resume(p *pending, now time.Duration, out *step.Effects) {
	if r.settled(p) {
		return
	}
	links := r.overlay.Links()
	p.whom = slices.DeleteFunc(p.whom, func(a step.Addr) bool {
		return !slices.ContainsFunc(links, func(l *overlay.Link) bool { return l.Peer == a && l.First(p.space) })
	})
	if len(p.whom) == 0 {
		p.asked = now
	}
	r.targets = r.targets[:0]
	for i := 0; i < len(links) && len(p.whom) < r.cfg.Receipts+r.cfg.Spare; i++ {
		r.choose(p, links[i:i+1])
	}
	r.send(p, out)
}
