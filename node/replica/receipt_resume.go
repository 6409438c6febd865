package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Use delegates the spaces that have beacons to q.
func (r *Replica) Use(q *Quorums) { r.quorums = q }

// Resume immediately sends the requests that release 2 leaves to Retry: other neighbours replace those that could not
// be asked or have left. Call it when a link regains credit or the active view changes.
func (r *Replica) Resume(now time.Duration, out *step.Effects) {
	for _, p := range r.waiting {
		r.resume(p, now, out)
	}
	r.flushBatches(out)
}

// Refill requests receipts for further operations that are held or in the backlog. Call it when receipts have arrived or a
// strict commit has completed.
func (r *Replica) Refill(now time.Duration, out *step.Effects) {
	r.sendHeld(now, out)
	if len(r.waiting) == 0 || !r.waiting[0].recovered {
		return
	}
	r.waiting = slices.DeleteFunc(r.waiting, r.isDurable)
	r.fill()
	for _, p := range r.waiting {
		if p.recovered && len(p.askedPeers) == 0 {
			r.resume(p, now, out)
		}
	}
	r.flushBatches(out)
}

func (r *Replica) isDurable(p *pendingWrite) bool { return r.own[p.entry.Op.ID] != p }

func (r *Replica) resume(p *pendingWrite, now time.Duration, out *step.Effects) {
	if r.isDurable(p) || p.isHeld {
		return
	}
	links := r.overlay.Links()
	p.askedPeers = slices.DeleteFunc(p.askedPeers, func(a step.Addr) bool {
		return !slices.ContainsFunc(links, func(l *overlay.Link) bool { return l.Peer == a && l.Serves(p.space) })
	})
	wasUnasked := len(p.askedPeers) == 0
	r.targets = r.targets[:0]
	isQueued := len(r.held) > 0 && len(p.askedPeers) < r.cfg.Receipts // it takes its turn
	for i := 0; i < len(links) && len(p.askedPeers) < r.wanted() && !isQueued; i++ {
		r.addTargets(p, links[i:i+1], now)
	}
	// Only a request puts the retry off. Refill comes here in every step, and only a retry asks peers that are no neighbours.
	if wasUnasked && len(r.targets) > 0 {
		p.askedAt = now
	}
	r.send(p, now, out)
	r.holdIfBlocked(p, now)
}
