package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A neighbour without room gives no receipt, and stays a neighbour. So an author whose requests go unanswered also asks the
// peers of its passive view, a few at a time. A leaf never becomes a neighbour, so an author that lacks neighbours, or bridges
// if it is a leaf itself, asks the leaves that are connected to it.

const (
	neighbourAttempts = 5 // at an operation, before other peers are asked too
	searchRetries     = 2 // retry periods in which such a peer must connect, and then again in which it must answer
)

// search is the state of asking a space's passive view for receipts.
type search struct {
	peers []*searchedPeer
	tried []step.Addr // those of the passive view that have had their turn
}

// searchedPeer is a peer whose turn it is.
type searchedPeer struct {
	addr     step.Addr
	until    time.Duration // the end of its turn
	wasAsked bool
	hasRoom  bool // it has given a receipt in this turn
}

// askPassivePeers sends the peers whose turn it is an operation that the neighbours have not made durable. A peer gets a
// single operation until it gives a receipt, in case the real cause is a congested uplink.
func (r *Replica) askPassivePeers(p *pendingWrite, now time.Duration, out *step.Effects) {
	if r.overlay.HasFixedPeers() { // a request carries its operation, which would bypass the topology
		return
	}
	isQueued := r.overlay.IsStoring() || !r.hasSharedRoom(now) // it waits for this node's link, and not for its neighbours
	if isQueued || !p.entry.Strict() {
		return
	}
	candidates := r.searchCandidates(p)
	if len(candidates) == 0 {
		return
	}
	if r.searches[p.space] == nil {
		r.searches[p.space] = &search{}
	}
	s, until := r.searches[p.space], now+searchRetries*r.cfg.Retry
	s.peers = slices.DeleteFunc(s.peers, func(x *searchedPeer) bool { return now > x.until })
	s.fill(candidates, r.cfg.Receipts+r.cfg.Spare, until)
	r.targets = r.targets[:0]
	for _, x := range s.peers {
		l := r.overlay.Await(x.addr, out)
		isOnTrial := x.wasAsked && !x.hasRoom
		if l == nil || isOnTrial || !r.mayAskPassive(p, l, now) {
			continue
		}
		if !x.wasAsked {
			x.wasAsked = true
			x.until = until
		}
		r.targets = append(r.targets, l)
	}
	r.send(p, now, out)
}

// searchCandidates returns the peers besides the neighbours that may be asked about a write now.
func (r *Replica) searchCandidates(p *pendingWrite) (peers []step.Addr) {
	neighbours, isInMesh := r.overlay.Neighbours(p.space), !r.overlay.IsLeaf()
	usual := neighbours
	if !isInMesh {
		usual = slices.DeleteFunc(slices.Clone(r.overlay.Links()), func(l *overlay.Link) bool { return !l.Serves(p.space) })
	}
	if len(usual) < r.cfg.Receipts {
		for _, l := range r.overlay.Links() {
			isUsual := slices.ContainsFunc(usual, func(k *overlay.Link) bool { return k.Peer == l.Peer })
			if l.UsesViews() && l.Open(p.space) && !l.Serves(p.space) && !isUsual {
				peers = append(peers, l.Peer)
			}
		}
	}
	isAlone := isInMesh && len(neighbours) == 0 // the overlay is dialling the passive view already
	if p.attempts > neighbourAttempts && !isAlone {
		peers = append(peers, r.overlay.Holders(p.space)...)
	}
	return peers
}

func (r *Replica) mayAskPassive(p *pendingWrite, l *overlay.Link, now time.Duration) bool {
	isPassive := l.Open(p.space) && !l.Serves(p.space)
	needsRequest := !slices.Contains(p.from, l.Peer) && !r.isUnderWay(p, l, now)
	return isPassive && l.Roomy() && needsRequest && r.isAmongOldest(p, l)
}

// isAmongOldest reports whether the earlier writes of a space that lack a peer's receipt leave room for one more in its link's window.
//
// Retries fall due in any order, and a peer can store a write only after its ancestors. If it got later ones, it would fetch its way back
// through the backlog, and a leaf would refuse the author for what it has to buffer.
func (r *Replica) isAmongOldest(p *pendingWrite, l *overlay.Link) bool {
	room := l.Upload().Window()
	for _, q := range r.waiting {
		if q == p || room <= 0 {
			break
		}
		if q.space == p.space && !r.isDurable(q) && !slices.Contains(q.from, l.Peer) {
			room -= len(q.entry.Op.Bytes)
		}
	}
	return room > 0
}

// fill gives the turn to untried peers of a passive view, until n have it. Once all are tried, it starts over.
func (s *search) fill(passive []step.Addr, n int, until time.Duration) {
	if len(s.peers) >= n {
		return
	}
	s.tried = slices.DeleteFunc(s.tried, func(a step.Addr) bool { return !slices.Contains(passive, a) })
	for _, addr := range passive {
		if len(s.peers) < n && !slices.Contains(s.tried, addr) && s.peer(addr) == nil {
			s.peers = append(s.peers, &searchedPeer{addr: addr, until: until})
			s.tried = append(s.tried, addr)
		}
	}
	if len(s.peers) < n {
		s.tried = s.tried[:0]
	}
}

// peer returns the peer with an address if it has the turn, or else nil.
func (s *search) peer(addr step.Addr) *searchedPeer {
	for _, x := range s.peers {
		if x.addr == addr {
			return x
		}
	}
	return nil
}

// extendTurn keeps a passive peer that has answered a request, for the operations that follow.
func (r *Replica) extendTurn(space op.SpaceID, addr step.Addr, askedAt time.Duration) {
	s := r.searches[space]
	if s == nil || s.peer(addr) == nil {
		return
	}
	x := s.peer(addr)
	x.hasRoom = true
	x.until = max(x.until, askedAt+2*neighbourAttempts*r.cfg.Retry)
}
