package replica

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

func durabilityOf(e *journal.Entry) step.WaitQuery {
	return step.WaitQuery{Work: step.WorkDurability, Space: e.Op.Space, ID: e.Op.ID}
}

// WriteWaits returns what keeps an own operation from becoming durable.
func (r *Replica) WriteWaits(e *journal.Entry) []wait.Wait {
	if s := r.quorums.space(e.Op.Space); s != nil {
		return r.quorumWriteWaits(s, e)
	}
	switch p := r.own[e.Op.ID]; {
	case p == nil && slices.Contains(r.backlog, e) && len(r.waiting) > 0:
		return wait.Wait{Reason: wait.EarlierWrite, Next: durabilityOf(r.waiting[0].entry)}.List()
	case p == nil:
		return nil
	case !e.Strict():
		return wait.Wait{Reason: wait.Commit}.List()
	case p.isHeld && p != r.held[0] && !r.isDurable(r.held[0]):
		return wait.Wait{Reason: wait.EarlierWrite, Since: p.savedAt, Next: durabilityOf(r.held[0].entry)}.List()
	default:
		return r.receiptWaits(p)
	}
}

// receiptWaits returns the receipts that a write awaits, and what keeps it from asking enough peers.
func (r *Replica) receiptWaits(p *pendingWrite) []wait.Wait {
	var asked, held []wait.Wait
	now := r.overlay.Now()
	for _, l := range r.overlay.Links() {
		switch {
		case slices.Contains(p.from, l.Peer):
		case p.sentOn(l.Conn) != nil || !isMeasured(l) && slices.Contains(p.askedPeers, l.Peer):
			asked = append(asked, wait.Wait{Reason: wait.Receipt, Peer: l.Peer, Next: durabilityOf(p.entry)})
		case !l.Serves(p.space):
		case !l.Roomy():
			held = append(held, l.CreditWait())
		case !r.hasSharedRoom(now):
			held = append(held, wait.Wait{Reason: wait.SharedWindow, Peer: l.Peer, Since: p.savedAt})
		case !r.hasRoom(p, l, now):
			held = append(held, wait.Wait{Reason: wait.PathWindow, Peer: l.Peer, Since: p.savedAt})
		}
	}
	switch missing := r.cfg.Receipts - len(p.from); {
	case len(asked) >= missing:
		return asked
	case len(asked)+len(held) >= missing:
		return append(asked, held...)
	}
	return slices.Concat(asked, held, r.overlay.NeighbourWaits(p.space))
}

func (r *Replica) quorumWriteWaits(s *space, e *journal.Entry) []wait.Wait {
	isUnsent := slices.ContainsFunc(s.unsent, func(p *pendingWrite) bool { return p.entry == e })
	if isUnsent && !s.unsent[0].entry.Strict() {
		return wait.Wait{Reason: wait.Commit}.List()
	}
	for _, x := range r.quorums.rounds {
		switch {
		case x.space != s || x.topic != wire.TopicOps || len(x.set) == 0:
		case isUnsent:
			return wait.Wait{Reason: wait.RoundLimit, Next: durabilityOf(x.set[0])}.List()
		case slices.Contains(x.set, e):
			return r.roundWaits(x, durabilityOf(e))
		}
	}
	return nil
}

// ReadWaits returns what holds back the quorum reads and the proposals that began at some time.
func (r *Replica) ReadWaits(began time.Duration) (waits []wait.Wait) {
	if r.quorums == nil {
		return nil
	}
	for _, x := range r.quorums.rounds {
		if x.topic != wire.TopicOps && x.deadline == began+roundTimeout {
			waits = append(waits, r.roundWaits(x, step.WaitQuery{Work: step.WorkRead, Space: x.space.log.ID})...)
		}
	}
	return waits
}

// roundWaits returns a wait for each beacon that a round needs. next is the question for one that has been asked.
func (r *Replica) roundWaits(x *round, next step.WaitQuery) (waits []wait.Wait) {
	for i := range x.votes {
		v := &x.votes[i]
		switch unreached := r.overlay.ReachWait(v.beacon, x.space.log.ID); {
		case x.agrees(v):
		case unreached.Reason != wait.None:
			waits = append(waits, unreached)
		case v.number != 0 || v.isStale:
			waits = append(waits, wait.Wait{Reason: wait.BeaconAnswer, Peer: v.beacon, Since: v.request.SentAt(), Next: next})
		case v.answered:
			waits = append(waits, wait.Wait{Reason: wait.BeaconDisagrees, Peer: v.beacon, Next: next})
		case x.isHeld:
			waits = append(waits, wait.Wait{Reason: wait.RoundWindow, Peer: v.beacon, Since: x.beganAt})
		default:
			waits = append(waits, r.overlay.LinkTo(v.beacon).CreditWait().List()...)
		}
	}
	return waits
}

// Waits returns what holds back the answers to a peer's writes in a space, or to its reads. A nil Beacon has none.
func (b *Beacon) Waits(space op.SpaceID, peer step.Addr, isWrite bool) []wait.Wait {
	if b == nil {
		return nil
	}
	if slices.ContainsFunc(b.spaces, func(k *beaconSpace) bool { return k.log.ID == space && !k.intact }) {
		return wait.Wait{Reason: wait.BeaconRecovering}.List()
	}
	for _, x := range b.waiting {
		l := b.quorums.host.Links.Link(x.conn)
		switch {
		case l == nil || l.Peer != peer || x.space.log.ID != space || isWrite != (x.topic == wire.TopicOps):
		case x.space.persisted < x.needsPersisted:
			return wait.Wait{Reason: wait.Commit, Since: x.since}.List()
		case !l.Roomy():
			return l.CreditWait().List()
		}
	}
	return nil
}

// Waits returns what holds back the views of remote spaces that began at some time. A nil Shelf has none.
func (s *Shelf) Waits(began time.Duration, o *overlay.Overlay) (waits []wait.Wait) {
	if s == nil {
		return nil
	}
	for _, x := range s.views {
		for _, c := range x.copies {
			if x.since == began && c.freshAsOf < began {
				waits = append(waits, c.pageWaits(began, o)...)
			}
		}
	}
	return waits
}

// pageWaits returns a wait for each holder that is being asked, and has not completed the copy as of some time.
func (c *Copy) pageWaits(asOf time.Duration, o *overlay.Overlay) (waits []wait.Wait) {
	for _, f := range c.fetches {
		if !f.asking || f.completeAsOf() >= asOf {
			continue
		}
		unreached := o.ReachWait(f.addr, c.Log.ID)
		if unreached.Reason == wait.SpaceNotShared { // pages need no shared space
			unreached = wait.Wait{}
		}
		waits = append(waits, cmp.Or(unreached, wait.Wait{Reason: wait.Page, Peer: f.addr, Since: f.askedAt}))
	}
	return waits
}
