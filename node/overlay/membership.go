package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Membership sizes HyParView (Leitão, Pereira, Rodrigues, DSN 2007), which a node runs for each of its spaces from protocol 3
// on (NET-1). It departs from the paper where a connection is dear or a peer may lie: the reply to a shuffle walks back and
// opens no connection; the last free place is filled by a walk; who has under half of its neighbours asks urgently, not only
// who has none; strangers evict slowly, and never the last neighbours that a node chose itself; and peers that fell silent are
// tried again, without which the sides of a partition stay apart for good.
type Membership struct {
	Active  int           // neighbours in a space at most; the paper has 5
	Passive int           // further peers known, 30
	Cycle   time.Duration // between two shuffles
}

// Ticks is how many times in a Cycle Tick is to be called.
const Ticks = 4

// At tells the time of the step that begins.
func (o *Overlay) At(now time.Duration) { o.now = now }

// managed tells whether neighbours are chosen by membership; else every link is one.
func (o *Overlay) managed() bool { return o.cfg.Membership.Active > 0 }

func (o *Overlay) view(s op.SpaceID) *view {
	if i, held := slices.BinarySearchFunc(o.cfg.Spaces, s, op.SpaceID.Compare); held && o.managed() {
		return o.views[i]
	}
	return nil
}

// Neighbours are the links that are First for a space, under membership: its active view, and peers of older kernels, who know
// no other kind of link. The slice is the overlay's.
func (o *Overlay) Neighbours(s op.SpaceID) []*Link {
	if v := o.view(s); v != nil {
		return v.neighbours
	}
	return nil
}

// Holders is the passive view of a space: peers that are said to hold it, and are no neighbours. The slice is the overlay's.
func (o *Overlay) Holders(s op.SpaceID) []step.Addr {
	if v := o.view(s); v != nil {
		return v.passive
	}
	return nil
}

// Learn adds to the passive view of a space.
func (o *Overlay) Learn(s op.SpaceID, peers ...step.Addr) {
	if v := o.view(s); v != nil {
		v.learn(peers, nil)
	}
}

// Hearsay adds peers whom a neighbour named unasked. They take the places of those that were named so before, and a quarter of the
// passive view at most: however many talk, and however often, they cannot fill it (SEC-5).
func (o *Overlay) Hearsay(s op.SpaceID, peers ...step.Addr) {
	v := o.view(s)
	if v == nil {
		return
	}
	v.passive = slices.DeleteFunc(v.passive, func(p step.Addr) bool { return slices.Contains(v.hearsay, p) })
	v.hearsay = slices.DeleteFunc(slices.Clone(peers), func(p step.Addr) bool { return slices.Contains(v.passive, p) || !v.stranger(p) })
	v.hearsay = v.hearsay[:min(len(v.hearsay), o.cfg.Membership.Passive/4)]
	v.learn(v.hearsay, nil)
}

// Chose tells whether a link is a neighbour's in a space by this node's own choice, and not by a peer's wish or walk.
func (o *Overlay) Chose(l *Link, s op.SpaceID) bool {
	v := o.view(s)
	return v != nil && slices.Contains(v.active, member{l, true})
}

// Take is told of each frame but a greeting. It handles one of membership, and tells whether it was one.
func (o *Overlay) Take(l *Link, f wire.Frame, out *step.Effects) bool {
	l.spoke, l.used = true, o.now
	switch f := f.(type) {
	case *wire.Neighbour:
		if v := o.sharedView(l, f.Space); v != nil {
			v.asked(l, f, out)
		}
	case *wire.Welcome:
		if v := o.sharedView(l, f.Space); v != nil {
			v.welcomed(l, out)
		}
	case *wire.Disconnect:
		if v := o.sharedView(l, f.Space); v != nil {
			v.disconnected(l, f, out)
		}
	case *wire.ForwardJoin:
		if v := o.walkedView(l, f.Space); v != nil {
			v.forwardJoin(l, f, out)
		}
	case *wire.Shuffle:
		if v := o.walkedView(l, f.Space); v != nil {
			v.shuffled(l, f, out)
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

// walkedView is the view in which a walk goes on, if a neighbour brought it and has not brought too many.
func (o *Overlay) walkedView(l *Link, s op.SpaceID) *view {
	if !l.First(s) || !l.walks.take(o.now, o.cfg.Membership.Cycle/walksInCycle, walksInCycle) {
		return nil
	}
	return o.view(s)
}

// Tick does what membership does by the clock: it looks after the links, and once in a Cycle shuffles. Maintain is to follow.
func (o *Overlay) Tick(out *step.Effects) {
	o.tend(out)
	o.ticks++
	for _, v := range o.views {
		if o.ticks%Ticks == 0 {
			v.cycle(out)
		}
		v.expire(out)
		v.recall(out)
	}
}

// fill has all views filled. It returns after what time to look again; 0 is at the next tick.
func (o *Overlay) fill(out *step.Effects) (wait time.Duration) {
	for _, v := range o.views {
		if v.fill(out); v.size() < v.least && (len(v.wishes) > 0 || v.pause > o.now) {
			wait = backoffMin
		}
	}
	return wait
}

// greeted lets the views have a link whose greeting came.
func (o *Overlay) greeted(l *Link, out *step.Effects) {
	l.chosen = l.Version >= wire.V3
	l.used = o.now
	for _, v := range o.views {
		v.greeted(l, out)
	}
}

// Down is ConnDown with what follows from it for the views.
func (o *Overlay) Down(in *step.ConnDown, out *step.Effects) (open bool) {
	l := o.Link(in.Conn)
	open = o.ConnDown(in)
	if l != nil {
		for _, v := range o.views {
			v.gone(l, in.Reason == step.TimedOut, out)
		}
		o.fill(out)
	}
	return open
}
