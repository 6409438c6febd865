package broadcast

import (
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// uplinks judges back-pressure and priorities: no operation is broadcast over a link without credit, and of those that waited for
// it, changes of rights go first, then small ones (VM-6; I16).
type uplinks struct {
	senders   []uplink               // by host
	waits     [ranks][]time.Duration // of operations that were held back
	overtaken int                    // operations that left after a more urgent one which was ready later
}

const ranks = 3

func rankName(rank int) string {
	return [ranks]string{"changes of rights", "small operations", "large operations"}[rank]
}

// uplink is what one host sends over in its life.
type uplink struct {
	outlets container.ConnTable[outlet]
	full    int                     // of them those without credit
	since   map[*wave]time.Duration // while there are any: when it last had a reason to send an operation
}

// outlet is a connection that is up.
type outlet struct {
	peer  sim.HostID
	spent int                  // bytes that were handed over, less what Drained gave back
	sent  [ranks]time.Duration // when an operation of each rank last was
	ready [ranks]time.Duration // since when the last of those that were held back had been ready
}

func (u *uplink) spend(p *outlet, bytes int) {
	if p == nil {
		return
	}
	if p.spent >= step.SendCredit {
		u.full--
	}
	if p.spent += bytes; p.spent >= step.SendCredit {
		u.full++
	}
}

func (u *uplink) close(c step.Conn) {
	if p := u.outlets.Get(c); p != nil {
		u.spend(p, -p.spent)
		u.outlets.Remove(c)
	}
}

// plumb takes in what happens to connections.
func (s *uplinks) plumb(e *sim.Event) {
	switch u := &s.senders[e.Host]; e.Kind {
	case sim.OnBoot:
		*u = uplink{}
	case sim.OnConnUp:
		in := e.Input.(*step.ConnUp)
		u.outlets.Add(in.Conn).peer = sim.HostOf(in.Peer)
	case sim.OnConnDown:
		u.close(e.Input.(*step.ConnDown).Conn)
	case sim.OnClose:
		u.close(e.Effect.(*step.Close).Conn)
	case sim.OnDrained:
		u.spend(u.outlets.Get(e.Input.(*step.Drained).Conn), -step.SendCredit)
	}
}

// ready notes that a host was brought an operation, admitted it, or was asked for it.
func (s *uplinks) ready(e *sim.Event, w *wave) {
	switch u := &s.senders[e.Host]; {
	case u.full == 0:
		u.since = nil
	case u.since == nil:
		u.since = map[*wave]time.Duration{w: e.Key.At}
	default:
		u.since[w] = e.Key.At
	}
}

// orderly judges one operation that is handed to a link.
func (c *Conservation) orderly(e *sim.Event, p *outlet, w *wave) {
	at, rank := e.Key.At, 2
	if strings.HasPrefix(w.op.Kind, "rights.") {
		rank = 0
	} else if len(w.op.Bytes) <= c.Truth.Broadcast.Small {
		rank = 1
	}
	c.Checked++
	p.sent[rank] = at
	since, held := c.senders[e.Host].since[w]
	if !held || since == at {
		return
	}
	p.ready[rank], c.waits[rank] = since, append(c.waits[rank], at-since)
	for other := rank + 1; other < ranks; other++ {
		if p.sent[other] > since {
			c.Fail(at, e.ID(), "host %d held operation %s (%s) back from host %d since %v, and sent %s at %v; %s go first", e.Host, w.op, w.op.Kind, p.peer, since, rankName(other), p.sent[other], rankName(rank))
		}
	}
	if rank > 0 && max(p.ready[0], p.ready[rank-1]) > since {
		c.overtaken++
	}
}
