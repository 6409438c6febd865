package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// SideLinks is how many of a node's links no active view may claim: they lead to beacons, anchors, peers that are being asked, and
// those of older kernels. Only who holds so many spaces that views of three do not fit beside them has fewer.
const SideLinks = 40

// Limits of links under membership.
const (
	linger     = 10 * time.Second       // a link without a use is closed after so long by who dialled it
	abandoned  = 3 * time.Minute        // and by the other end: a hidden tab's timers may be a minute late
	answerWait = 5 * time.Second        // a quiet neighbour has so long to say that it is there
	frameEvery = 200 * time.Microsecond // a peer may send 5,000 frames a second,
	frameBurst = 20_000                 // and so many at once, as come when a tab thaws
)

// Dialer opens and closes connections.
type Dialer interface {
	Dial(p step.Addr, out *step.Effects) step.Conn
	Close(c step.Conn, out *step.Effects)
}

// direct is the Dialer where any peer can be dialled as it is.
type direct struct{}

func (direct) Dial(p step.Addr, out *step.Effects) step.Conn { return out.Dial(p) }
func (direct) Close(c step.Conn, out *step.Effects)          { out.Close(c) }

// reached is a peer that Reach dialled lately.
type reached struct {
	peer step.Addr
	at   time.Duration
}

const reachEvery = time.Second

// Reach gives a greeted link to any peer, neighbour or not, and keeps it for a while. It is nil while the peer is dialled, which it is
// once in reachEvery at most, however often it is asked for.
func (o *Overlay) Reach(p step.Addr, out *step.Effects) *Link {
	if !o.knows(p) {
		o.reached = slices.DeleteFunc(o.reached, func(r reached) bool { return o.now >= r.at+reachEvery })
		if slices.ContainsFunc(o.reached, func(r reached) bool { return r.peer == p }) {
			return nil
		}
		o.reached = append(o.reached, reached{p, o.now})
	}
	if l := o.linkTo(p, out); l != nil && l.Version != 0 {
		return l
	}
	return nil
}

// Pin names the peers to which a link is kept whatever happens, and dialled at each tick while there is none (REP-1, SEC-5).
func (o *Overlay) Pin(peers ...step.Addr) { o.pinned = append(o.pinned[:0], peers...) }

// Pinned tells whether a link leads to one of them, or to an anchor.
func (o *Overlay) Pinned(l *Link) bool {
	return slices.Contains(o.pinned, l.Peer) || o.anchored(l.Peer)
}

// Heard is told of each packet. It closes the link of a peer that sends too many, and then returns false (I16).
func (o *Overlay) Heard(l *Link, out *step.Effects) bool {
	l.heard, l.probed = o.now, 0
	if !o.managed() || l.frames.take(o.now, frameEvery, frameBurst) {
		return true
	}
	n := out.Note(step.NoteDropped)
	n.Peer, n.Text = l.Peer, "too many frames"
	o.hangUp(l, false, out)
	return false
}

// linkTo finds the link over which a peer was heard last, or dials it. It is nil where there is no room.
func (o *Overlay) linkTo(p step.Addr, out *step.Effects) (link *Link) {
	for _, l := range o.links {
		if l.Peer == p && (link == nil || l.heard > link.heard) {
			link = l
		}
	}
	if link == nil {
		if o.shed(out); len(o.links) >= o.cfg.Degree {
			return nil
		}
		link = &Link{Conn: o.cfg.Dialer.Dial(p, out), Peer: p, dialed: true}
		i, _ := o.place(link.Conn)
		o.links = slices.Insert(o.links, i, link)
	}
	link.used = o.now
	return link
}

// needed tells whether a link is a neighbour's, is to become one, or is pinned.
func (o *Overlay) needed(l *Link) bool {
	return len(l.active) > 0 || l.Version != 0 && !l.chosen || o.Pinned(l) || slices.ContainsFunc(o.views, func(v *view) bool {
		w := v.wishFor(l.Peer)
		return w != nil && w.link == l
	})
}

// makeRoom closes what stands in the way of a connection from a peer: the oldest of too many from there, or any idle one.
func (o *Overlay) makeRoom(p step.Addr, out *step.Effects) {
	n := 0
	for _, l := range slices.Backward(o.links) {
		if l.Peer == p && !l.dialed {
			if n++; n == perPeer {
				o.hangUp(l, false, out)
				break
			}
		}
	}
	o.shed(out)
}

// shed closes the link that this node has gone without for longest, if it has as many as it may.
func (o *Overlay) shed(out *step.Effects) {
	if len(o.links) < o.cfg.Degree {
		return
	}
	var idlest *Link
	for _, l := range o.links {
		if (idlest == nil || l.waste(o.now) > idlest.waste(o.now)) && !o.needed(l) {
			idlest = l
		}
	}
	if idlest != nil {
		o.hangUp(idlest, false, out)
	}
}

// crowded tells whether a peer of an older kernel that dialled this node is one too many: these cannot be asked to leave.
func (o *Overlay) crowded(l *Link) bool {
	n := 0
	for _, k := range o.links {
		if k.Version != 0 && !k.chosen && !k.dialed {
			n++
		}
	}
	return o.managed() && !l.dialed && n >= SideLinks/2
}

// foisted tells whether a link was dialled because a walk named the peer. Older kernels begin none, and their links are never shed.
func (o *Overlay) foisted(l *Link) bool {
	return l.dialed && !o.anchored(l.Peer) && slices.ContainsFunc(o.views, func(v *view) bool {
		w := v.wishFor(l.Peer)
		return w != nil && w.link == l && !w.own && !w.urgent
	})
}

// tend closes links that are mute or idle, asks neighbours that were quiet for half a cycle whether they are there, and dials who is pinned.
func (o *Overlay) tend(out *step.Effects) {
	for i := len(o.links) - 1; i >= 0; i-- {
		switch l := o.links[i]; {
		case !l.up:
		case l.Version == 0 && o.now >= l.since+greetWait, l.probed > 0 && o.now >= l.probed+answerWait:
			o.hangUp(l, true, out)
		case len(l.active) > 0:
			if l.probed == 0 && o.now >= l.heard+o.cfg.Membership.Cycle/2 {
				l.probed = o.now
				o.Send(l, step.Reliable, &wire.Neighbour{Space: l.active[0]}, out)
			}
		case (l.dialed && l.idle(o.now) >= linger || l.idle(o.now) >= abandoned) && !o.needed(l):
			o.hangUp(l, false, out)
		}
	}
	for _, p := range o.pinned {
		o.linkTo(p, out)
	}
	o.dialAnchors(out)
}

// hangUp closes a link.
func (o *Overlay) hangUp(l *Link, silent bool, out *step.Effects) {
	down := &step.ConnDown{Conn: l.Conn, Reason: step.Closed}
	o.cfg.Dialer.Close(l.Conn, out)
	o.ConnDown(down)
	for _, v := range o.views {
		v.gone(l, silent, out)
	}
	if o.managed() {
		o.cfg.Closed(down)
	}
}
