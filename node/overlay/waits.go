package overlay

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// ReachWait returns why Reach yields no link to a peer that is open for a space, or none if it does.
func (o *Overlay) ReachWait(p step.Addr, space op.SpaceID) wait.Wait {
	switch l := o.LinkTo(p); {
	case l == nil && o.avoids(p):
		return cmp.Or(o.JamWait(), wait.Wait{Reason: wait.PeerAvoided, Peer: p})
	case l == nil:
		return cmp.Or(o.JamWait(), wait.Wait{Reason: wait.Redial, Peer: p})
	case !l.up:
		return wait.Wait{Reason: wait.Dial, Peer: p}
	case l.Version == 0:
		return wait.Wait{Reason: wait.Handshake, Peer: p, Since: l.since}
	case !l.Open(space):
		return wait.Wait{Reason: wait.SpaceNotShared, Peer: p}
	}
	return wait.Wait{}
}

// CreditWait returns the wait of a frame that needs the link to be Roomy, or none.
func (l *Link) CreditWait() wait.Wait {
	if l.Roomy() {
		return wait.Wait{}
	}
	return wait.Wait{Reason: wait.SendCredit, Peer: l.Peer}
}

// DirectWait returns why GrantsDirect would refuse a frame, or none.
func (o *Overlay) DirectWait(l *Link, bytes int) wait.Wait {
	trial := l.directBytes
	if l.Roomy() && !trial.spend(o.now, time.Duration(bytes)*directByteCost, directBurst) {
		return wait.Wait{Reason: wait.DirectRate, Peer: l.Peer}
	}
	return l.CreditWait()
}

// NeighbourWaits returns what holds back the search for further neighbours in a space or, at a leaf, for bridges.
func (o *Overlay) NeighbourWaits(space op.SpaceID) (waits []wait.Wait) {
	v := o.view(space)
	if v == nil {
		return nil
	}
	for _, r := range v.requests {
		w := o.ReachWait(r.link.Peer, space)
		if w.Reason == wait.None {
			w = wait.Wait{Reason: wait.NeighbourRequest, Peer: r.link.Peer, Since: r.since}
		}
		waits = append(waits, w)
	}
	for _, l := range v.visits {
		waits = append(waits, o.ReachWait(l.Peer, space).List()...)
	}
	if len(waits) > 0 || len(v.neighbours)+len(v.bridges) >= max(v.minActive, 1) {
		return waits
	}
	known := slices.Compact(slices.Sorted(slices.Values(slices.Concat(v.contacts, v.passive))))
	if len(known) == 0 {
		return wait.Wait{Reason: wait.NoPeerKnown}.List()
	}
	for _, p := range known {
		if o.now < v.pausedUntil && v.neighbour(p) == nil {
			waits = append(waits, wait.Wait{Reason: wait.SearchPaused, Peer: p})
		}
	}
	return waits
}
