package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Limits of the search for neighbours.
const (
	hope      = 2 * time.Second  // a wish that is older keeps no other from being made
	wishWait  = 45 * time.Second // and one so old is given up
	maxLost   = 3                // silent peers that are remembered
	recallMax = 15 * time.Second // the longest wait between two tries to reach one
)

// search is how a view comes by neighbours.
type search struct {
	contacts []step.Addr // of the invitation: never forgotten
	turn     int         // how many of them were tried
	joined   bool        // it has had as many neighbours as it needs
	joinedAt time.Duration
	wishes   []*wish
	refusals int           // since it lost a neighbour
	misses   int           // tries in vain since it found one
	pause    time.Duration // until when they keep it from trying

	lost     []step.Addr   // peers that fell silent, the next to be tried first
	lostAt   time.Duration // when the last was added
	recallAt time.Duration // when one is tried
}

// wish is a peer that was asked to be a neighbour, or will be when its link greets.
type wish struct {
	link   *Link
	since  time.Duration
	lot    uint32
	urgent bool // the peer is to make room
	evicts bool // and this node will
	join   bool
	own    bool // this node chose the peer
}

func (s *search) wishFor(p step.Addr) *wish {
	for _, w := range s.wishes {
		if w.link.Peer == p {
			return w
		}
	}
	return nil
}

// settle takes away the wish that was made over a link, and gives it, or nil.
func (s *search) settle(l *Link) *wish {
	w := s.wishFor(l.Peer)
	if w == nil || w.link != l {
		return nil
	}
	s.wishes = without(s.wishes, w)
	return w
}

// fill asks peers for the places that are free: politely once for each, then urgently, and for the last by a walk in each cycle.
func (v *view) fill(out *step.Effects) {
	size := v.size()
	for _, w := range v.wishes {
		if v.now < w.since+hope {
			size++
		}
	}
	goal := v.most
	if !v.joined || v.now < v.joinedAt+hope {
		goal = v.least // the walks of its join bring the others
	}
	for ; size < goal && v.now >= v.pause; size++ {
		polite := v.refusals < v.most-size
		if !polite && size == v.most-1 {
			return // whoever went for it would lack a neighbour in its turn
		}
		if !v.want(v.candidate(), wish{urgent: size < v.least || !polite, join: size == 0 && !v.joined, own: true}, out) {
			return
		}
	}
}

// candidate is whom to ask next, or 0: the contacts in their order at first, later one time in four, since others fill the passive view.
func (v *view) candidate() step.Addr {
	invited := !v.joined && v.turn < len(v.contacts) || v.cfg.Random.IntN(4) == 0
	var known step.Addr
	if some := v.draw(v.passive, 1, v.stranger); len(some) > 0 {
		known = some[0]
	}
	for i := 0; i < len(v.contacts) && (invited || known == 0); i++ {
		p := v.contacts[v.turn%len(v.contacts)]
		if v.turn++; v.stranger(p) {
			return p
		}
	}
	return known
}

// stranger tells whether a peer is neither a neighbour nor asked to be one.
func (v *view) stranger(p step.Addr) bool {
	return p != 0 && v.neighbour(p) == nil && v.wishFor(p) == nil
}

// want makes a wish, and tells whether it could.
func (v *view) want(p step.Addr, w wish, out *step.Effects) bool {
	if !v.stranger(p) || len(v.wishes) >= 3*v.most {
		return false
	}
	if w.link = v.linkTo(p, out); w.link == nil {
		return false
	}
	w.since, w.lot = v.now, v.cfg.Random.Uint32()
	v.wishes = append(v.wishes, &w)
	if w.link.Version != 0 {
		v.ask(&w, out)
	}
	return true
}

// ask tells a peer that has greeted of a wish.
func (v *view) ask(w *wish, out *step.Effects) {
	switch l := w.link; {
	case !l.Open(v.space):
		v.settle(l)
		v.contacts = without(v.contacts, l.Peer)
		v.failed(l.Peer, false)
	case !l.chosen:
		v.settle(l)
	default:
		urgent := w.urgent && (w.evicts || v.size() < v.most-1) || v.size() < v.least && v.joined
		v.Send(l, step.Reliable, &wire.Neighbour{Space: v.space, Urgent: urgent, Join: w.join, Lot: w.lot}, out)
	}
}

// found is told of a new neighbour.
func (v *view) found(p step.Addr) {
	v.wishes, v.lost = without(v.wishes, v.wishFor(p)), without(v.lost, p)
	v.misses, v.pause = 0, 0
	if !v.joined && v.size() >= v.least {
		v.joined, v.joinedAt = true, v.now
	}
}

func (v *view) refused(w *wish) {
	if v.refusals++; w.urgent {
		v.miss()
	}
}

// failed is told of a peer that cannot be reached. A node that hears nobody at all forgets none: it is offline itself.
func (v *view) failed(p step.Addr, silent bool) {
	known := len(v.passive)
	if !silent || len(v.neighbours) > 0 {
		v.passive = without(v.passive, p)
	}
	if len(v.passive) == known {
		v.miss()
	}
	if silent && !slices.Contains(v.lost, p) {
		v.lostAt = v.now
	}
	if v.lost = without(v.lost, p); silent {
		v.lost = append(v.lost[max(0, len(v.lost)+1-maxLost):], p)
		v.recallAt = v.now + min((v.now-v.lostAt)/16, recallMax)
	}
}

// miss counts a try in vain. After as many as there are contacts, the wait doubles with each view's worth of them.
func (v *view) miss() {
	if v.misses++; v.misses > len(v.contacts) {
		v.pause = v.now + min(backoffMin<<min((v.misses-len(v.contacts))/v.most, 8), backoffMax)
	}
}

// expire gives up peers that greeted and do not answer.
func (v *view) expire(out *step.Effects) {
	for len(v.wishes) > 0 && v.now >= v.wishes[0].since+wishWait {
		v.hangUp(v.wishes[0].link, true, out)
	}
}

// recall tries to reach a peer that fell silent, one at a time. Both make room: each side of a partition has filled its views.
func (v *view) recall(out *step.Effects) {
	if len(v.lost) > 0 && v.now >= v.recallAt && !slices.ContainsFunc(v.wishes, func(w *wish) bool { return w.urgent && w.evicts }) {
		p := v.lost[0]
		v.lost = append(without(v.lost, p), p) // or one who refuses would have every turn
		v.want(p, wish{urgent: true, evicts: true}, out)
	}
}
