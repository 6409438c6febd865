package overlay

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// The random walks of HyParView, with the paper's figures.
const (
	activeWalk    = 6 // ARWL: hops after which a newcomer enters an active view
	passiveWalk   = 3 // PRWL: hops that are left when it enters a passive one; and those of a shuffle
	sampleActive  = 3 // ka
	samplePassive = 4 // kp

	vacancyWalk  = 30  // hops for which a free place is sought: as many peers as the paper would dial
	walksInCycle = 100 // that are taken from one neighbour
)

// announce sends a newcomer's address on a walk by each other neighbour.
func (v *view) announce(newcomer *Link, out *step.Effects) {
	for _, m := range v.active {
		if m.Link != newcomer && m.Roomy() {
			v.Send(m.Link, step.Reliable, &wire.ForwardJoin{Space: v.space, Peer: newcomer.Peer, TTL: activeWalk}, out)
		}
	}
}

// forwardJoin passes on the address of a peer that seeks neighbours, or becomes one.
func (v *view) forwardJoin(from *Link, f *wire.ForwardJoin, out *step.Effects) {
	p, ttl := cmp.Or(f.Peer, from.Peer), min(f.TTL, vacancyWalk)
	next := v.onward(from.Peer, p)
	far := ttl < vacancyWalk-1 // a neighbour's neighbour would make a triangle
	if f.Vacancy && far && len(v.active)+len(v.wishes) < v.most && v.want(p, wish{}, out) {
		return
	}
	if ttl == 0 || next == nil {
		if !f.Vacancy && v.stranger(p) {
			if full := v.full(); !full || v.mayEvict() {
				v.want(p, wish{evicts: full}, out)
			}
		}
		return
	}
	if ttl == passiveWalk {
		v.learn([]step.Addr{p}, nil)
	}
	v.Send(next, step.Reliable, &wire.ForwardJoin{Space: v.space, Peer: p, TTL: ttl - 1, Vacancy: f.Vacancy}, out)
}

// onward draws where a walk goes next, or nil.
func (v *view) onward(not ...step.Addr) (next *Link) {
	n := 0
	for _, m := range v.active {
		if m.Roomy() && !slices.Contains(not, m.Peer) {
			if n++; v.cfg.Random.IntN(n) == 0 {
				next = m.Link
			}
		}
	}
	return next
}

// cycle begins a shuffle, and a walk for a free place.
func (v *view) cycle(out *step.Effects) {
	next := v.onward()
	if next == nil {
		return
	}
	v.offered = v.sample(next.Peer)
	v.Send(next, step.Reliable, &wire.Shuffle{Space: v.space, Peers: v.offered}, out)
	if v.size() < v.most {
		v.Send(next, step.Reliable, &wire.ForwardJoin{Space: v.space, TTL: vacancyWalk, Vacancy: true}, out)
	}
}

// shuffled passes a shuffle on or back, or ends it. A node does not know its own address: who sends to it leaves that out.
func (v *view) shuffled(from *Link, f *wire.Shuffle, out *step.Effects) {
	peers := f.Peers[:min(len(f.Peers), sampleActive+samplePassive+1)]
	switch last := len(f.Path) - 1; {
	case len(f.Path) >= passiveWalk:
	case f.Reply && last < 0:
		if v.offered != nil { // once for each that it began
			v.learn(peers, v.offered)
			v.offered = nil
		}
	case f.Reply:
		if back := v.neighbour(f.Path[last]); back != nil && back.chosen && back.Roomy() {
			v.Send(back, step.Reliable, &wire.Shuffle{Space: v.space, Reply: true, Path: f.Path[:last], Peers: peers}, out)
		}
	default:
		path := append(f.Path, from.Peer)
		if next := v.onward(path...); next != nil && len(path) < passiveWalk {
			v.Send(next, step.Reliable, &wire.Shuffle{Space: v.space, Path: path, Peers: without(peers, next.Peer)}, out)
		} else if from.Roomy() {
			given := v.draw(v.passive, len(peers)+1, func(p step.Addr) bool { return p != path[0] })
			v.Send(from, step.Reliable, &wire.Shuffle{Space: v.space, Reply: true, Path: f.Path, Peers: given}, out)
			v.learn(append(peers, path[0]), given)
		}
	}
}

// sample draws some of both views for a peer.
func (v *view) sample(to step.Addr) []step.Addr {
	active := make([]step.Addr, len(v.neighbours))
	for i, l := range v.neighbours {
		active[i] = l.Peer
	}
	other := func(p step.Addr) bool { return p != to }
	return append(v.draw(active, sampleActive, other), v.draw(v.passive, samplePassive, other)...)
}

// draw gives up to n peers that fit, each as likely as any. It reorders the list.
func (v *view) draw(peers []step.Addr, n int, fits func(step.Addr) bool) []step.Addr {
	drawn := make([]step.Addr, 0, n)
	for i := 0; i < len(peers) && len(drawn) < n; i++ {
		k := i + v.cfg.Random.IntN(len(peers)-i)
		if peers[i], peers[k] = peers[k], peers[i]; fits(peers[i]) {
			drawn = append(drawn, peers[i])
		}
	}
	return drawn
}
