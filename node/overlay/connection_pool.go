package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// SideLinks is the number of a node's links that no active view may claim. They are for beacons, anchors, pending
// requests and peers on older releases. A node has fewer only if it has so many spaces that views of three would not
// fit otherwise.
const SideLinks = limits.SideLinks

// Link limits under membership.
const (
	idleTimeoutOutbound = 10 * time.Second // the dialling end closes an unused link after this long
	idleTimeoutInbound  = 3 * time.Minute  // the other end waits longer: a hidden tab's timers may be a minute late
	probeTimeout        = timing.ProbeTimeout
	frameInterval       = time.Second / limits.FrameRate // a peer may send frames at this interval,
	frameBurst          = limits.FrameBurst              // in bursts of this size, as when a frozen tab resumes
)

// Dialer opens and closes connections.
type Dialer interface {
	Dial(p step.Addr, out *step.Effects) step.Conn
	Close(c step.Conn, out *step.Effects)
}

// direct is the Dialer for networks in which any peer can be dialled without signaling.
type direct struct{}

func (direct) Dial(p step.Addr, out *step.Effects) step.Conn { return out.Dial(p) }
func (direct) Close(c step.Conn, out *step.Effects)          { out.Close(c) }

// recentDial is a peer that Reach dialled recently.
type recentDial struct {
	peer step.Addr
	at   time.Duration
}

const reachInterval = time.Second

// Reach returns an open link to any peer, neighbour or not, and keeps it for a while. It returns nil until the
// handshake completes. However often it is called, it dials a peer at most once per reachInterval, and not
// while the node's link is jammed.
func (o *Overlay) Reach(p step.Addr, out *step.Effects) *Link {
	if !o.hasLinkTo(p) {
		if o.IsJammed() {
			return nil
		}
		o.recentDials = slices.DeleteFunc(o.recentDials, func(r recentDial) bool { return o.now >= r.at+reachInterval })
		if slices.ContainsFunc(o.recentDials, func(r recentDial) bool { return r.peer == p }) {
			return nil
		}
		o.recentDials = append(o.recentDials, recentDial{p, o.now})
	}
	if l := o.linkTo(p, out); l != nil && l.Version != 0 {
		return l
	}
	return nil
}

// Await is Reach for a peer whose answer will take a while. Its link is not taken for a squatter's in the meantime.
func (o *Overlay) Await(p step.Addr, out *step.Effects) *Link {
	link := o.Reach(p, out)
	for _, l := range o.links {
		l.sentFrames = l.sentFrames || l.Peer == p && l.dialed
	}
	return link
}

// Pin sets the peers to which a link is always kept. Those without one are dialled at each tick (REP-1, SEC-5).
func (o *Overlay) Pin(peers ...step.Addr) { o.pinned = append(o.pinned[:0], peers...) }

// Pinned reports whether a link leads to a pinned peer or an anchor. A leaf has bridges instead of anchors.
func (o *Overlay) Pinned(l *Link) bool {
	return slices.Contains(o.pinned, l.Peer) || o.isAnchor(l.Peer) && !o.isLeaf || o.isSampled(l)
}

// Heard must be called for every packet. If the peer exceeds its frame rate, it closes the link and returns false (I16).
func (o *Overlay) Heard(l *Link, out *step.Effects) bool {
	l.lastHeard, l.probedAt = o.now, 0
	if !o.hasMembership() || l.frames.take(o.now, frameInterval, frameBurst) {
		return true
	}
	noteDropped(l, "too many frames", 0, out)
	o.closeLink(l, false, out)
	return false
}

// LinkTo returns the link on which a peer was last heard, which may not be open yet, or nil if there is none.
func (o *Overlay) LinkTo(p step.Addr) (link *Link) {
	for _, l := range o.links {
		if l.Peer == p && (link == nil || l.outranks(link)) {
			link = l
		}
	}
	return link
}

// linkTo is LinkTo, but dials the peer if necessary. It returns nil if there is no free slot, or if the node avoids
// the peer.
func (o *Overlay) linkTo(p step.Addr, out *step.Effects) *Link {
	link := o.LinkTo(p)
	if link == nil {
		if o.avoids(p) {
			return nil
		}
		if o.evictIdlest(out); len(o.links) >= o.cfg.Degree {
			return nil
		}
		link = &Link{Conn: o.cfg.Dialer.Dial(p, out), Peer: p, dialed: true}
		o.addLink(link)
	}
	link.lastUsed = o.now
	return link
}

// needed reports whether a link leads to a neighbour, a requested neighbour or a pinned peer.
func (o *Overlay) needed(l *Link) bool {
	return len(l.active) > 0 || l.Version != 0 && !l.usesViews || o.Pinned(l) || slices.ContainsFunc(o.views, func(v *view) bool {
		w := v.requestFor(l.Peer)
		return w != nil && w.link == l
	})
}

// makeRoom prepares for an inbound connection. It closes the peer's oldest connection if the peer has too many, and an
// idle one if all slots are taken.
func (o *Overlay) makeRoom(p step.Addr, out *step.Effects) {
	n := 0
	for _, l := range slices.Backward(o.links) {
		if l.Peer == p && !l.dialed {
			if n++; n == maxConnsPerPeer {
				o.closeLink(l, false, out)
				break
			}
		}
	}
	o.evictIdlest(out)
}

// evictIdlest closes the unneeded link with the highest eviction score, if all slots are taken.
func (o *Overlay) evictIdlest(out *step.Effects) {
	if len(o.links) < o.cfg.Degree {
		return
	}
	var idlest *Link
	for _, l := range o.links {
		if (idlest == nil || l.evictionScore(o.now) > idlest.evictionScore(o.now)) && !o.needed(l) {
			idlest = l
		}
	}
	if idlest != nil {
		o.closeLink(idlest, false, out)
	}
}

// refusesLegacyPeer reports whether a link must not stay open to a peer on an older release, which would be a neighbour for good.
func (o *Overlay) refusesLegacyPeer(l *Link) bool {
	return len(l.Shared) == 0 || o.tooManyLegacyPeers(l) || o.dialedForWalk(l) || o.dialedForVisit(l)
}

// tooManyLegacyPeers reports whether an inbound peer on an older release exceeds the limit for such peers, which cannot
// be asked to leave.
func (o *Overlay) tooManyLegacyPeers(l *Link) bool {
	n := 0
	for _, k := range o.links {
		if k.Version != 0 && !k.usesViews && !k.dialed {
			n++
		}
	}
	return o.hasMembership() && !l.dialed && n >= SideLinks/2
}

// dialedForWalk reports whether a link was dialled because a random walk named the peer. Older releases start no walks,
// and their links are never evicted.
func (o *Overlay) dialedForWalk(l *Link) bool {
	return l.dialed && !o.isAnchor(l.Peer) && slices.ContainsFunc(o.views, func(v *view) bool {
		w := v.requestFor(l.Peer)
		return w != nil && w.link == l && !w.outbound && !w.urgent
	})
}

// maintainLinks closes unresponsive and idle links, probes neighbours that have been quiet for half a cycle, and dials
// pinned peers and anchors.
func (o *Overlay) maintainLinks(out *step.Effects) {
	for i := len(o.links) - 1; i >= 0; i-- {
		switch l := o.links[i]; {
		case !l.up:
		case l.Version == 0 && o.now >= l.since+helloTimeout, o.hasMissedProbe(l):
			o.closeLink(l, true, out)
		case len(l.active) > 0 || o.isLeaf && len(l.bridged) > 0 && l.AnswersProbes():
			o.probeIfQuiet(l, out)
			o.sendHeartbeatIfDistant(l, out)
		case (l.dialed && l.idle(o.now) >= idleTimeoutOutbound || l.idle(o.now) >= idleTimeoutInbound) && !o.needed(l):
			o.closeLink(l, false, out)
		}
	}
	for _, p := range o.pinned {
		o.linkTo(p, out)
	}
	if !o.isLeaf {
		o.dialAnchors(out)
	}
}

// hasMissedProbe reports whether a link's peer has not answered a liveness probe in time. The answer may wait behind the data that
// the same peer is sending on another connection. That one must be from the same boot, or this link would be dead indeed.
func (o *Overlay) hasMissedProbe(l *Link) bool {
	if l.probedAt == 0 || o.now < l.probedAt+o.probeTimeout()+l.probeLead {
		return false
	}
	isAhead := func(other *Link) bool {
		isSameBoot := other.Peer == l.Peer && other.since <= l.lastHeard
		return isSameBoot && min(other.lastHeard, other.StreamedAt) > l.probedAt
	}
	return o.now >= l.probedAt+timing.LongestWait || !slices.ContainsFunc(o.links, isAhead)
}

// probeTimeout returns how long a quiet peer has for its answer. At a leaf, one large packet of another peer may be crossing the
// link, and one more waiting. A new connection could not pass those either, so closing this one would only cut the leaf off.
func (o *Overlay) probeTimeout() time.Duration {
	if o.isLeaf {
		return max(timing.LongestSilence, 2*flow.SlowestTransfer(o.queue.largest))
	}
	return probeTimeout
}

// probeShortfall returns by how much the answer to a probe would miss probeTimeout if a packet were lost, or 0. The answer takes one
// round trip, and then two more, since that is the first retransmission timeout.
func (o *Overlay) probeShortfall(roundTrip time.Duration) time.Duration {
	const margin = time.Second
	return max(3*roundTrip+margin-o.probeTimeout(), 0)
}

// quietPeriod returns how long a neighbour may be silent before it is probed.
func (o *Overlay) quietPeriod() time.Duration { return o.cfg.Membership.Cycle / 2 }

// probeIfQuiet probes a neighbour that has been silent for quietPeriod. A distant neighbour is probed earlier by its shortfall,
// and its timeout starts at the latest time at which a near one would be probed. So whatever the estimate of the round trip, a
// crash is noticed after a silence of at most one cycle and probeTimeout.
func (o *Overlay) probeIfQuiet(l *Link, out *step.Effects) {
	quiet := o.quietPeriod()
	lead := min(o.probeShortfall(l.roundTripBound()), quiet)
	if l.probedAt != 0 || o.now < l.lastHeard+quiet-lead {
		return
	}
	if lead > 0 {
		latest := l.lastHeard + quiet + o.cfg.Membership.Cycle/Ticks
		lead = max(lead, latest-o.now)
	}
	l.probedAt, l.probeLead = o.now, lead
	o.sendProbe(l, out)
}

// closeLink closes a link and notifies the views. silent means that the peer stopped responding.
func (o *Overlay) closeLink(l *Link, silent bool, out *step.Effects) {
	down := &step.ConnDown{Conn: l.Conn, Reason: step.Closed}
	o.cfg.Dialer.Close(l.Conn, out)
	o.ConnDown(down)
	for _, v := range o.views {
		v.onLinkDown(l, silent, out)
	}
	if o.hasMembership() {
		o.cfg.Closed(down)
	}
}
