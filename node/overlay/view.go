package overlay

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// keptOwn is how many neighbours that a node chose itself no other peer can evict (SEC-5), as GossipSub's D_out.
const keptOwn = 2

// view is what a node knows of the holders of one space. Both ends of a link agree on whether they are neighbours, once nothing is
// under way between them: who enters the other has sent Neighbour or Welcome last, and who is not entered answers either with Disconnect.
type view struct {
	*Overlay
	space       op.SpaceID
	least, most int // of the active view: under least it asks urgently

	active     []member
	neighbours []*Link // those of active, and those of older kernels
	passive    []step.Addr
	offered    []step.Addr // of passive, in the last shuffle
	hearsay    []step.Addr // of passive, by the last Hearsay
	evictions  bucket
	search
}

// member is one of the active view.
type member struct {
	*Link
	own bool // this node chose it
}

func newView(o *Overlay, s op.SpaceID) *view {
	most := max(keptOwn+1, min(o.cfg.Membership.Active, (o.cfg.Degree-SideLinks)/len(o.cfg.Spaces)))
	v := &view{Overlay: o, space: s, most: most, least: min(max(o.cfg.Least, (most+1)/2), most-1)}
	for _, c := range o.cfg.Contacts {
		if slices.Contains(c.Spaces, s) {
			v.contacts = append(v.contacts, c.Peer)
		}
	}
	v.learn(v.contacts, nil)
	return v
}

// size counts the active view, and the peers of older kernels that were dialled for it.
func (v *view) size() (n int) {
	for _, l := range v.neighbours {
		if l.chosen || l.dialed {
			n++
		}
	}
	return n
}

func (v *view) full() bool { return len(v.active) >= v.most }

// neighbour is the link over which a peer is one, or nil.
func (v *view) neighbour(p step.Addr) *Link {
	for _, l := range v.neighbours {
		if l.Peer == p {
			return l
		}
	}
	return nil
}

// asked answers a peer that wants to be a neighbour.
func (v *view) asked(l *Link, f *wire.Neighbour, out *step.Effects) {
	if l.First(v.space) {
		v.Send(l, step.Reliable, &wire.Welcome{Space: v.space}, out)
		return
	}
	w := v.wishFor(l.Peer)
	crossed := w != nil && w.link != l && w.link.Version != 0 && w.lot <= f.Lot
	room := !v.full() || v.neighbour(l.Peer) != nil // it has lost the other link, or was opened again
	if crossed || !room && !(f.Urgent && v.mayEvict()) {
		v.settle(l) // the peer takes this for the end of a place that it may be granting
		v.Send(l, step.Reliable, &wire.Disconnect{Space: v.space, Peers: v.sample(l.Peer)}, out)
		v.learn([]step.Addr{l.Peer}, nil)
		return
	}
	v.Send(l, step.Reliable, &wire.Welcome{Space: v.space}, out)
	v.enter(l, w != nil && w.own, out)
	if f.Join && l.walks.take(v.now, v.cfg.Membership.Cycle/walksInCycle, walksInCycle) {
		v.announce(l, out)
	}
}

// mayEvict tells whether a neighbour may go for somebody else's sake: a view's worth at once, then one in a tick.
func (v *view) mayEvict() bool {
	return v.evictions.take(v.now, v.cfg.Membership.Cycle/Ticks, v.most)
}

// welcomed takes the place that a peer granted, if it is still wanted.
func (v *view) welcomed(l *Link, out *step.Effects) {
	if l.First(v.space) {
		return
	}
	if w := v.settle(l); w != nil && (w.evicts || !v.full()) {
		v.enter(l, w.own, out)
	} else {
		v.Send(l, step.Reliable, &wire.Disconnect{Space: v.space}, out)
	}
}

// disconnected takes a refusal, or the loss of a place.
func (v *view) disconnected(l *Link, f *wire.Disconnect, out *step.Effects) {
	if l.First(v.space) {
		v.leave(l, out)
		v.learn([]step.Addr{l.Peer}, nil)
	} else if w := v.settle(l); w != nil {
		v.refused(w)
		v.learn(f.Peers[:min(len(f.Peers), sampleActive+samplePassive)], nil)
	}
	v.fill(out)
}

// enter makes a peer a neighbour, in the place of another if need be.
func (v *view) enter(l *Link, own bool, out *step.Effects) {
	for twin := v.neighbour(l.Peer); twin != nil; twin = v.neighbour(l.Peer) { // a spare link may follow an older kernel's
		v.evict(twin, out)
	}
	if v.full() {
		v.evict(v.victim(), out)
	}
	v.active = append(v.active, member{l, own})
	l.active = append(l.active, v.space)
	v.attach(l, out)
}

// victim draws a member of the active view, but none of the last that this node chose itself.
func (v *view) victim() *Link {
	others := slices.DeleteFunc(slices.Clone(v.active), func(m member) bool { return m.own })
	if len(v.active)-len(others) > keptOwn {
		others = v.active
	}
	return others[v.cfg.Random.IntN(len(others))].Link
}

func (v *view) evict(l *Link, out *step.Effects) {
	if !l.chosen { // of the kernel that the peer had before
		v.hangUp(l, false, out)
		return
	}
	v.Send(l, step.Reliable, &wire.Disconnect{Space: v.space}, out)
	v.leave(l, out)
	v.learn([]step.Addr{l.Peer}, nil)
}

func (v *view) attach(l *Link, out *step.Effects) {
	v.neighbours = append(v.neighbours, l)
	v.passive = without(v.passive, l.Peer)
	v.found(l.Peer)
	v.changed(l, true, out)
}

func (v *view) leave(l *Link, out *step.Effects) {
	v.active = slices.DeleteFunc(v.active, func(m member) bool { return m.Link == l })
	v.neighbours, l.active = without(v.neighbours, l), without(l.active, v.space)
	v.refusals, l.used = 0, v.now
	v.changed(l, false, out)
}

func (v *view) changed(l *Link, up bool, out *step.Effects) {
	n := out.Note(step.NoteNeighbour)
	if n.Op, n.Peer, n.N = v.space, l.Peer, int64(l.Conn); !up {
		n.N = -n.N
	}
	v.cfg.Changed(l, v.space, up)
}

// greeted goes on with what waited for a link. A peer of an older kernel takes every link for a neighbour's, and is taken so.
func (v *view) greeted(l *Link, out *step.Effects) {
	if w := v.wishFor(l.Peer); w != nil && w.link == l {
		v.ask(w, out)
	}
	if l.First(v.space) {
		v.attach(l, out)
	}
}

// gone forgets a link. A peer that fell silent may stand behind a cut; any other is down, or has no use for this node.
func (v *view) gone(l *Link, silent bool, out *step.Effects) {
	if slices.Contains(v.neighbours, l) {
		v.leave(l, out)
		v.failed(l.Peer, silent)
	} else if v.settle(l) != nil {
		v.failed(l.Peer, silent)
	}
	for _, k := range v.links { // a spare one may have taken its place
		if k.Peer == l.Peer && k.First(v.space) && v.neighbour(k.Peer) == nil {
			v.attach(k, out)
		}
	}
}

// learn adds peers to the passive view. Where it is full, those that were given away for them go first, then any.
func (v *view) learn(peers, given []step.Addr) {
	for _, p := range peers {
		if p == 0 || slices.Contains(v.passive, p) || v.neighbour(p) != nil {
			continue
		}
		if len(v.passive) < v.cfg.Membership.Passive {
			v.passive = append(v.passive, p)
			continue
		}
		i := slices.IndexFunc(v.passive, func(q step.Addr) bool { return slices.Contains(given, q) })
		if i < 0 {
			i = v.cfg.Random.IntN(len(v.passive))
		}
		v.passive[i] = p
	}
}

func without[T comparable](list []T, x T) []T {
	return slices.DeleteFunc(list, func(y T) bool { return y == x })
}
