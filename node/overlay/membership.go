package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Membership configures HyParView (Leitão, Pereira, Rodrigues, DSN 2007), which a node runs for each of its spaces
// from protocol 3 on (NET-1). It departs from the paper because connections are expensive and peers may be Byzantine:
//   - A shuffle reply retraces the walk instead of opening a connection.
//   - The last free slot is filled by a random walk. Such walks become rare while the neighbours stay the same.
//     If all of them have a free slot too, the node also sends an urgent request.
//   - A node sends urgent requests when it has under half of its neighbours, not only when it has none.
//   - Evictions by other peers are rate-limited, and spare the last neighbours that the node chose itself.
//   - Peers that fell silent are retried; otherwise the sides of a partition would never reconnect.
//   - A node whose shuffles show a small closed component swaps a neighbour for a peer outside it (see component and census).
//   - Former neighbours are remembered, also across restarts (see rememberedPeers).
type Membership struct {
	Active  int           // maximum neighbours in a space; 5 in the paper
	Passive int           // further known peers; 30 in the paper
	Cycle   time.Duration // interval between shuffles
}

// Ticks is the number of times that Tick must be called per Cycle.
const Ticks = 4

// At sets the current time, at the start of a step.
func (o *Overlay) At(now time.Duration) { o.now = now }

// hasMembership reports whether HyParView chooses the neighbours. Otherwise every link leads to a neighbour.
func (o *Overlay) hasMembership() bool { return o.cfg.Membership.Active > 0 }

func (o *Overlay) view(s op.SpaceID) *view {
	if i, held := slices.BinarySearchFunc(o.cfg.Spaces, s, op.SpaceID.Compare); held && o.hasMembership() {
		return o.views[i]
	}
	return nil
}

// Neighbours returns the links that are First for a space under membership: the active view, plus peers on older
// releases, which treat every link as a neighbour's. The overlay owns the slice.
func (o *Overlay) Neighbours(s op.SpaceID) []*Link {
	if v := o.view(s); v != nil {
		return v.neighbours
	}
	return nil
}

// Holders returns the passive view of a space: peers that reportedly replicate it and are not neighbours. The overlay
// owns the slice.
func (o *Overlay) Holders(s op.SpaceID) []step.Addr {
	if v := o.view(s); v != nil {
		return v.passive
	}
	return nil
}

// HasFixedPeers reports whether the node keeps to its contacts, as in a fixed topology.
func (o *Overlay) HasFixedPeers() bool { return o.cfg.Static }

// Learn adds peers to the passive view of a space.
func (o *Overlay) Learn(s op.SpaceID, peers ...step.Addr) {
	if v := o.view(s); v != nil {
		v.learn(peers, nil)
	}
}

// Hearsay adds peers that a neighbour suggested unsolicited. They replace the previous suggestions and take at most a
// quarter of the passive view, so no amount of suggestions can fill it (SEC-5).
func (o *Overlay) Hearsay(s op.SpaceID, peers ...step.Addr) {
	v := o.view(s)
	if v == nil {
		return
	}
	v.passive = slices.DeleteFunc(v.passive, func(p step.Addr) bool { return slices.Contains(v.unsolicited, p) })
	v.unsolicited = slices.DeleteFunc(slices.Clone(peers), func(p step.Addr) bool { return slices.Contains(v.passive, p) || !v.isCandidate(p) })
	v.unsolicited = v.unsolicited[:min(len(v.unsolicited), o.cfg.Membership.Passive/4)]
	v.learn(v.unsolicited, nil)
}

// Chose reports whether this node itself chose the link's peer as a neighbour in a space, as opposed to accepting a
// request or a random walk.
func (o *Overlay) Chose(l *Link, s op.SpaceID) bool {
	v := o.view(s)
	return v != nil && slices.ContainsFunc(v.active, func(m member) bool { return m.Link == l && m.outbound })
}

// Take must be called for every frame except Hello. It handles membership frames and reports whether f was one.
func (o *Overlay) Take(l *Link, f wire.Frame, out *step.Effects) bool {
	l.sentFrames, l.lastUsed = true, o.now
	if l.firstFrameDelay == 0 {
		l.firstFrameDelay = o.now - l.since
	}
	switch f := f.(type) {
	case *wire.Neighbour:
		if v := o.sharedView(l, f.Space); v != nil {
			v.onNeighbour(l, f, out)
		}
	case *wire.Welcome:
		isObsolete := o.noteWelcome(l, f.Space)
		if v := o.sharedView(l, f.Space); v != nil && !isObsolete {
			v.onWelcome(l, out)
		}
	case *wire.Disconnect:
		o.noteDisconnect(l, f)
		if v := o.sharedView(l, f.Space); v != nil {
			v.onDisconnect(l, f, out)
		}
	case *wire.Sounding:
		return o.takeNumberedProbe(l, f, out)
	case *wire.ForwardJoin:
		if v := o.viewForWalk(l, f.Space); v != nil {
			v.onForwardJoin(l, f, out)
		}
	case *wire.Shuffle:
		if isHeartbeat(f) {
			o.onHeartbeat(l, f, out)
		} else if v := o.viewForWalk(l, f.Space); v != nil {
			v.onShuffle(l, f, out)
		} else if v := o.sharedView(l, f.Space); v != nil {
			v.onInquiry(l, f, out)
		}
	default:
		return false
	}
	return true
}

func (o *Overlay) sharedView(l *Link, s op.SpaceID) *view {
	if !l.Open(s) {
		return nil
	}
	return o.view(s)
}

// viewForWalk returns the view in which a random walk continues, or nil unless it came from a neighbour that is within
// its rate limit.
func (o *Overlay) viewForWalk(l *Link, s op.SpaceID) *view {
	if !l.First(s) || !o.allowsWalk(l) {
		return nil
	}
	return o.view(s)
}

// allowsWalk counts a walk from a peer, and reports whether it is within the peer's rate limit.
func (o *Overlay) allowsWalk(l *Link) bool {
	return l.walks.take(o.now, o.cfg.Membership.Cycle/maxWalksPerCycle, maxWalksPerCycle)
}

// Tick does the periodic work of membership: it maintains the links, and shuffles once per Cycle. Call Maintain
// afterwards.
func (o *Overlay) Tick(out *step.Effects) {
	first := 0
	if len(o.views) > 1 && o.Pace().OneDial { // or a space whose contacts are gone would get every dial
		first = o.cfg.Random.IntN(len(o.views))
	}
	for i := range o.views {
		o.views[(first+i)%len(o.views)].maintainBridges(out)
	}
	o.maintainLinks(out)
	o.ticks++
	for _, v := range o.views {
		if o.ticks%Ticks == 0 {
			v.cycle(out)
		}
		v.remember()
		v.expire(out)
		v.retryLost(out)
		v.mergeComponent(out)
		v.beginCensus(out)
	}
}

// fill requests neighbours for all views. It returns the delay until the next attempt; 0 means the next tick.
func (o *Overlay) fill(out *step.Effects) (wait time.Duration) {
	for _, v := range o.views {
		if v.fill(out); v.size() < v.minActive && !o.isLeaf && (len(v.requests) > 0 || v.pausedUntil > o.now) {
			wait = backoffMin
		}
	}
	return wait
}

// onHello offers a link that has completed its handshake to the views.
func (o *Overlay) onHello(l *Link, out *step.Effects) {
	l.usesViews = l.Version >= wire.V3
	l.lastUsed = o.now
	for _, v := range o.views {
		v.onHello(l, out)
	}
}

// Down calls ConnDown and then updates the views.
func (o *Overlay) Down(in *step.ConnDown, out *step.Effects) (open bool) {
	l := o.Link(in.Conn)
	open = o.ConnDown(in)
	if l != nil {
		for _, v := range o.views {
			if in.Reason == step.AtLimit {
				v.onLocalLimit(l)
			}
			v.onLinkDown(l, in.Reason == step.TimedOut, out)
		}
		o.fill(out)
	}
	return open
}
