package overlay

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Parameters of HyParView's random walks, with the paper's values.
const (
	activeWalk    = 6 // ARWL: hops after which a joining node enters an active view
	passiveWalk   = 3 // PRWL: hops left when it enters a passive view; also the length of a shuffle
	sampleActive  = 3 // ka
	samplePassive = 4 // kp

	vacancyWalk      = 30                   // hops in search of a free slot: as many peers as the paper would dial
	maxWalksPerCycle = limits.WalksPerCycle // accepted from one neighbour

	patientCycles = 60 // with a free slot and the same neighbours; after that the space is probably too small to fill the view
	rareWalks     = 10 // cycles from one walk to the next from then on
)

// announce starts a random walk with a joining node's address at each other neighbour.
func (v *view) announce(newcomer *Link, out *step.Effects) {
	for _, m := range v.active {
		if m.Link != newcomer && m.Roomy() {
			v.Send(m.Link, step.Reliable, &wire.ForwardJoin{Space: v.space, Peer: newcomer.Peer, TTL: activeWalk}, out)
		}
	}
}

// onForwardJoin forwards the address of a peer that is looking for neighbours, or asks to become one.
func (v *view) onForwardJoin(from *Link, f *wire.ForwardJoin, out *step.Effects) {
	p, ttl := cmp.Or(f.Peer, from.Peer), min(f.TTL, vacancyWalk)
	next := v.nextHop(from.Peer, p)
	if i := slices.IndexFunc(v.active, func(m member) bool { return m.Peer == p }); i >= 0 && f.Vacancy {
		v.active[i].seeksUntil = v.now + 2*v.cfg.Membership.Cycle
	}
	far := ttl < vacancyWalk-1 // a neighbour's neighbour would form a triangle
	seeksNeighbour := len(v.active)+len(v.requests) < v.maxActive
	if f.Vacancy && far && seeksNeighbour && v.request(p, neighbourRequest{}, out) {
		return
	}
	if ttl == 0 || next == nil {
		if !f.Vacancy && v.isCandidate(p) {
			if full := v.full(); !full || v.mayEvict() {
				v.request(p, neighbourRequest{evicts: full}, out)
			}
		}
		return
	}
	if ttl == passiveWalk {
		v.learn([]step.Addr{p}, nil)
	}
	v.Send(next, step.Reliable, &wire.ForwardJoin{Space: v.space, Peer: p, TTL: ttl - 1, Vacancy: f.Vacancy}, out)
}

// nextHop picks a random neighbour with send credit to continue a walk, or nil.
func (v *view) nextHop(not ...step.Addr) (next *Link) {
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

// cycle starts a shuffle and, if the view has a free slot, a walk to fill it.
func (v *view) cycle(out *step.Effects) {
	v.component.age()
	next := v.nextHop()
	if next == nil {
		return
	}
	v.offered = v.sample(next.Peer)
	v.Send(next, step.Reliable, &wire.Shuffle{Space: v.space, Peers: v.offered}, out)
	if v.size() >= v.maxActive {
		return
	}
	v.vacantCycles++
	if v.vacantCycles <= patientCycles || v.vacantCycles%rareWalks == 0 {
		v.Send(next, step.Reliable, &wire.ForwardJoin{Space: v.space, TTL: vacancyWalk, Vacancy: true}, out)
	}
	if v.vacantCycles%cliqueCycles == 0 && v.mayBeInClique() {
		v.leaveClique(out)
	}
}

// onShuffle forwards a shuffle, routes its reply back, or completes it. A node does not know its own address, so
// senders leave the recipient out of the list.
func (v *view) onShuffle(from *Link, f *wire.Shuffle, out *step.Effects) {
	peers := f.Peers[:min(len(f.Peers), sampleActive+samplePassive+1)]
	switch last := len(f.Path) - 1; {
	case isCensusToken(f):
		v.onCensusToken(from, f, out)
	case len(f.Path) >= passiveWalk:
	case f.Reply && last < 0:
		if v.offered != nil { // accept one reply per shuffle started
			v.learn(peers, v.offered)
			v.offered = nil
		}
	case f.Reply:
		if back := v.neighbour(f.Path[last]); back != nil && back.usesViews && back.Roomy() {
			v.Send(back, step.Reliable, &wire.Shuffle{Space: v.space, Reply: true, Path: f.Path[:last], Peers: peers}, out)
		}
	default:
		v.notePath(f.Path)
		path := append(f.Path, from.Peer)
		if next := v.nextHop(path...); next != nil && len(path) < passiveWalk {
			v.Send(next, step.Reliable, &wire.Shuffle{Space: v.space, Path: path, Peers: without(peers, next.Peer)}, out)
		} else if from.Roomy() {
			given := v.pickRandom(v.passive, len(peers)+1, func(p step.Addr) bool { return p != path[0] })
			v.Send(from, step.Reliable, &wire.Shuffle{Space: v.space, Reply: true, Path: f.Path, Peers: given}, out)
			v.learn(append(peers, path[0]), given)
		}
	}
}

// sample returns a random sample of both views to send to a peer.
func (v *view) sample(to step.Addr) []step.Addr {
	active := make([]step.Addr, len(v.neighbours))
	for i, l := range v.neighbours {
		active[i] = l.Peer
	}
	other := func(p step.Addr) bool { return p != to }
	return append(v.pickRandom(active, sampleActive, other), v.pickRandom(v.passive, samplePassive, other)...)
}

// pickRandom returns up to n matching peers, chosen uniformly. It reorders the list.
func (v *view) pickRandom(peers []step.Addr, n int, fits func(step.Addr) bool) []step.Addr {
	picked := make([]step.Addr, 0, n)
	for i := 0; i < len(peers) && len(picked) < n; i++ {
		k := i + v.cfg.Random.IntN(len(peers)-i)
		if peers[i], peers[k] = peers[k], peers[i]; fits(peers[i]) {
			picked = append(picked, peers[i])
		}
	}
	return picked
}
