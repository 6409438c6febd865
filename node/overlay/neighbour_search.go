package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Limits of the neighbour search.
const (
	requestGrace      = 2 * time.Second  // an older request no longer counts as filling a slot
	requestTimeout    = 45 * time.Second // a request is abandoned after this long
	localLimitPause   = 2 * time.Second  // between searches while this host can open no connection
	maxLost           = limits.LostPeers // silent peers remembered
	maxRetryLostDelay = 15 * time.Second // maximum delay between attempts to reach a silent peer
)

// neighbourSearch is the state with which a view finds neighbours.
type neighbourSearch struct {
	contacts    []step.Addr // from the invitation; kept even if unreachable
	nextContact int         // number of contacts tried
	joined      bool        // the view has reached its minimum size at least once
	joinedAt    time.Duration
	requests    []*neighbourRequest
	refusals    int           // since the last neighbour was lost
	misses      int           // failed attempts since the last neighbour was found
	pausedUntil time.Duration // end of the backoff that misses cause

	vacantCycles int // with a free slot, since the neighbours last changed

	lost        []step.Addr   // peers that fell silent, in retry order
	lostAt      time.Duration // when the last one was added
	retryLostAt time.Duration // when the next one is retried
}

// neighbourRequest is a request to a peer to become a neighbour. It is sent once the link's handshake completes.
type neighbourRequest struct {
	link     *Link
	since    time.Duration
	tieBreak uint32
	urgent   bool // the peer should evict a neighbour if necessary
	evicts   bool // this node will evict one if necessary
	join     bool
	outbound bool // this node chose the peer
}

func (s *neighbourSearch) requestFor(p step.Addr) *neighbourRequest {
	for _, w := range s.requests {
		if w.link.Peer == p {
			return w
		}
	}
	return nil
}

// takeRequest removes and returns the request that was made on a link, or nil.
func (s *neighbourSearch) takeRequest(l *Link) *neighbourRequest {
	w := s.requestFor(l.Peer)
	if w == nil || w.link != l {
		return nil
	}
	s.requests = without(s.requests, w)
	return w
}

// fill requests neighbours for the free slots: once per slot at low priority, then urgently. The last slot is left to
// the random walk of each cycle.
func (v *view) fill(out *step.Effects) {
	if v.isLeaf {
		return
	}
	size := v.size()
	for _, w := range v.requests {
		if v.now < w.since+requestGrace {
			size++
		}
	}
	goal := v.maxActive
	if !v.joined || v.now < v.joinedAt+requestGrace {
		goal = v.minActive // the join's random walks bring the rest
	}
	for ; size < goal && v.now >= v.pausedUntil; size++ {
		lowPriority := v.refusals < v.maxActive-size
		if !lowPriority && size == v.maxActive-1 {
			return // the peer evicted to make room would then lack a neighbour itself
		}
		if !v.request(v.candidate(), neighbourRequest{urgent: size < v.minActive || !lowPriority, join: size == 0 && !v.joined, outbound: true}, out) {
			return
		}
	}
}

// candidate returns the next peer to ask, or 0. While the view is below its minimum size and the search is failing,
// every second one is a remembered peer.
func (v *view) candidate() step.Addr {
	if v.size() < v.minActive && (v.misses > 0 || len(v.passive) == 0) {
		if v.remembered.itsTurn = !v.remembered.itsTurn; !v.remembered.itsTurn {
			if p := v.contactOrPassive(); p != 0 {
				return p
			}
		}
		if p := v.remembered.next(v.isCandidate); p != 0 {
			return p
		}
	}
	return v.contactOrPassive()
}

// contactOrPassive returns a contact or a peer of the passive view, or 0. At first it takes the contacts in order.
// Later it still picks a contact one time in four, because other peers control the passive view.
func (v *view) contactOrPassive() step.Addr {
	invited := !v.joined && v.nextContact < len(v.contacts) || v.cfg.Random.IntN(4) == 0
	var known step.Addr
	if some := v.pickRandom(v.passive, 1, v.isCandidate); len(some) > 0 {
		known = some[0]
	}
	for i := 0; i < len(v.contacts) && (invited || known == 0); i++ {
		p := v.contacts[v.nextContact%len(v.contacts)]
		if v.nextContact++; v.isCandidate(p) {
			return p
		}
	}
	return known
}

// isCandidate reports whether a peer may become a neighbour, and is neither one nor already requested as one.
func (v *view) isCandidate(p step.Addr) bool {
	if v.cfg.Static && !slices.Contains(v.contacts, p) {
		return false
	}
	if l := v.LinkTo(p); v.avoids(p) || l != nil && v.now < l.refusesUntil && !v.cfg.Static {
		return false
	}
	return p != 0 && v.neighbour(p) == nil && v.requestFor(p) == nil
}

// request starts a neighbour request and reports whether it could.
func (v *view) request(p step.Addr, w neighbourRequest, out *step.Effects) bool {
	if v.isLeaf || !v.isCandidate(p) || len(v.requests) >= 3*v.maxActive {
		return false
	}
	if w.link = v.linkTo(p, out); w.link == nil {
		return false
	}
	w.since, w.tieBreak = v.now, v.cfg.Random.Uint32()
	v.requests = append(v.requests, &w)
	if w.link.Version != 0 {
		v.sendRequest(&w, out)
	}
	return true
}

// sendRequest sends a neighbour request on a link whose handshake is complete.
func (v *view) sendRequest(w *neighbourRequest, out *step.Effects) {
	switch l := w.link; {
	case !l.Open(v.space):
		v.takeRequest(l)
		v.contacts = without(v.contacts, l.Peer)
		v.remembered.forget(l.Peer)
		v.onUnreachable(l.Peer, false)
	case !l.usesViews:
		v.takeRequest(l)
	default:
		urgent := w.urgent && (w.evicts || v.size() < v.maxActive-1) || v.size() < v.minActive && v.joined
		v.sendNeighbour(l, &wire.Neighbour{Space: v.space, Urgent: urgent, Join: w.join, Lot: w.tieBreak}, out)
	}
}

// onNeighbourFound updates the search for a new neighbour.
func (v *view) onNeighbourFound(p step.Addr) {
	v.requests, v.lost = without(v.requests, v.requestFor(p)), without(v.lost, p)
	v.misses, v.pausedUntil = 0, 0
	if !v.joined && v.size() >= v.minActive {
		v.joined, v.joinedAt = true, v.now
	}
}

func (v *view) onRefused(w *neighbourRequest) {
	if v.refusals++; w.urgent {
		w.link.refusesUntil = v.now + timing.LeafLinger
		v.recordMiss()
	}
}

// onUnreachable handles a peer that cannot be reached. A node without any neighbours keeps silent peers in its passive
// view, because it is probably offline itself.
func (v *view) onUnreachable(p step.Addr, silent bool) {
	if len(v.neighbours) > 0 {
		v.remembered.onUnreachable(p)
	}
	known := len(v.passive)
	if !silent || len(v.neighbours) > 0 {
		v.passive = without(v.passive, p)
	}
	if len(v.passive) == known {
		v.recordMiss()
	}
	if !v.joined && len(v.neighbours) == 0 {
		v.learnDialled(p)
	}
	if silent && !slices.Contains(v.lost, p) {
		v.lostAt = v.now
	}
	if v.lost = without(v.lost, p); silent {
		v.lost = append(v.lost[max(0, len(v.lost)+1-maxLost):], p)
		v.retryLostAt = v.now + min((v.now-v.lostAt)/16, maxRetryLostDelay)
	}
}

// learnDialled adds the peers that the node has reached for other purposes, such as the space's beacons, to the passive view. They
// are its only way in if no contact can be reached. Peers that have dialled the node are left out, since anyone can do that.
func (v *view) learnDialled(except step.Addr) {
	for _, l := range v.links {
		if l.dialed && l.Peer != except && l.usesViews && l.Open(v.space) {
			v.learn([]step.Addr{l.Peer}, nil)
		}
	}
}

// onLocalLimit handles a dial that this host could not make. That says nothing about the peer, and any other dial would
// fail too, so the request is withdrawn and the search pauses.
func (v *view) onLocalLimit(l *Link) {
	v.takeRequest(l)
	v.pausedUntil = max(v.pausedUntil, v.now+localLimitPause)
}

// recordMiss counts a failed attempt. Once there are more than contacts, the backoff doubles with every maxActive
// further misses.
func (v *view) recordMiss() {
	if v.misses++; v.misses > len(v.contacts) {
		v.pausedUntil = v.now + min(backoffMin<<min((v.misses-len(v.contacts))/v.maxActive, 8), backoffMax)
	}
}

// expire closes the links of peers that have not answered a neighbour request in time.
func (v *view) expire(out *step.Effects) {
	for len(v.requests) > 0 && v.now >= v.requests[0].since+requestTimeout {
		v.closeLink(v.requests[0].link, true, out)
	}
}

// retryLost retries the peers that fell silent, one at a time. Both ends evict if necessary, because each side of a
// partition has refilled its views.
func (v *view) retryLost(out *step.Effects) {
	if len(v.lost) > 0 && v.now >= v.retryLostAt && !slices.ContainsFunc(v.requests, func(w *neighbourRequest) bool { return w.urgent && w.evicts }) {
		p := v.lost[0]
		v.lost = append(without(v.lost, p), p) // rotate, or a peer that refuses would take every retry
		v.request(p, neighbourRequest{urgent: true, evicts: true}, out)
	}
}
