package gossip

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// existing returns a space's state as of the overlay's time. Unlike space, it adds none, and the result is a copy.
func (r *Reconciler) existing(log *journal.Log) *spaceSync {
	s := spaceSync{log: log}
	if i := slices.IndexFunc(r.spaces, func(s *spaceSync) bool { return s.log == log }); i >= 0 {
		s = *r.spaces[i]
	}
	current := *r
	current.now = r.g.overlay.Now()
	s.Reconciler = &current
	return &s
}

// FetchWaits returns what keeps the node from getting an operation that has not arrived. It need not know that the operation exists.
func (r *Reconciler) FetchWaits(log *journal.Log, id op.ID) (waits []wait.Wait) {
	s, next := r.existing(log), step.WaitQuery{Work: step.WorkDelivery, Space: log.ID, ID: id}
	parent := s.missingParents[id]
	if l := r.g.overlay.Link(parent.askedOn); l != nil {
		waits = append(waits, wait.Wait{Reason: wait.ParentRequest, Peer: l.Peer, Since: parent.since, Next: next})
	}
	for _, p := range s.partners {
		if p.pull != nil && !s.gone(p) {
			waits = append(waits, wait.Wait{Reason: wait.Pull, Peer: p.link.Peer, Since: p.pull.since, Next: next})
		}
	}
	if slices.ContainsFunc(s.partners, s.isAwaited) { // no other pull can start
		return waits
	}
	for _, l := range r.g.overlay.Links() {
		isListed := slices.ContainsFunc(waits, func(w wait.Wait) bool { return w.Peer == l.Peer })
		switch w := s.claimWait(l, next); {
		case isListed:
		case w.Reason != wait.None:
			waits = append(waits, w)
		case r.comparesOver(l, log.ID):
			waits = append(waits, wait.Wait{Reason: wait.NotAdvertised, Peer: l.Peer, Next: next})
		}
	}
	if len(waits) == 0 {
		return r.g.overlay.NeighbourWaits(log.ID)
	}
	return waits
}

// claimWait returns why the node does not pull what the peer of a link has advertised, or none.
func (s *spaceSync) claimWait(l *overlay.Link, next step.WaitQuery) wait.Wait {
	i := slices.IndexFunc(s.claimants, func(p *partner) bool { return p.link == l })
	if i < 0 {
		return wait.Wait{}
	}
	switch p := s.claimants[i]; {
	case s.satisfied(&p.claim.Frontier):
		return wait.Wait{}
	case s.now < p.backoffUntil: // what matters is why the peer has not delivered
		return wait.Wait{Reason: wait.PullBackoff, Peer: l.Peer, Next: next}
	case !s.isDue(p.claim):
		return wait.Wait{Reason: wait.BroadcastDelay, Peer: l.Peer, Since: p.claim.at}
	}
	return l.CreditWait()
}

// SupplyWaits returns what holds back the operations that a peer has pulled, or asked for by id.
func (r *Reconciler) SupplyWaits(log *journal.Log, peer step.Addr) (waits []wait.Wait) {
	s := r.existing(log)
	for _, p := range s.partners {
		if p.link.Peer != peer || s.gone(p) {
			continue
		}
		x := p.server
		hasSession := x != nil && x.pullSession != nil
		isSending := hasSession && x.isSending && len(x.remaining) > 0
		switch {
		case hasSession && x.isTurnedAway:
			waits = append(waits, wait.Wait{Reason: wait.PullTurnedAway, Peer: peer, Since: p.waitsSince})
		case (isSending || len(p.wanted) > 0) && !p.link.Roomy():
			waits = append(waits, p.link.CreditWait())
		case isSending && x.unanswered > 0:
			waits = append(waits, wait.Wait{Reason: wait.PackWindow, Peer: peer})
		}
	}
	return waits
}

// PushWaits returns what holds back the copy of an operation in a peer's outbox.
func (b *Broadcast) PushWaits(id op.ID, peer step.Addr) (waits []wait.Wait) {
	hasIt := func(queue []queuedOp) bool {
		return slices.ContainsFunc(queue, func(x queuedOp) bool { return x.op.ID == id })
	}
	for _, p := range b.busy {
		switch {
		case p.Link.Peer != peer || !slices.ContainsFunc(p.queues[:], hasIt):
		case !p.Link.Roomy():
			waits = append(waits, p.Link.CreditWait())
		case !p.Link.Upload().Allows(flow.Pushes, b.now):
			waits = append(waits, wait.Wait{Reason: wait.PushWindow, Peer: peer})
		case hasIt(p.queues[priorityLarge]):
			waits = append(waits, wait.Wait{Reason: wait.LowPriority, Peer: peer})
		}
	}
	return waits
}
