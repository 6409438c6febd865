package gossip

import (
	"bytes"
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// treeRebuild is the state of a Plumtree rebuild, which uses Survey frames. Each graft and prune is optimal for only
// one author, so after many the tree is as deep as a random one. A node that has seen the tree change therefore starts
// a root election, and the winner floods a few bytes. The links on which they first arrive form the shortest-path tree
// from the root, in which no two hosts are further apart than twice the root's distance to the furthest. These links
// are grafted at once and the others are pruned one timeout later, so operations in flight always find a complete tree.
// Among concurrent rebuilds the lowest id wins (extinction of echo waves; Tel, Introduction to Distributed Algorithms,
// §7.3).
type treeRebuild struct {
	id           wire.ShortID
	at           time.Duration // when it arrived
	waves        int           // rebuilds forwarded in this round; 0 before the first
	redundant    []*Peer       // peers that sent it too late to be the parent, and so are not children either; fastest first
	parent       *Peer
	rooted       bool // this node has a parent, or is the root
	prunePending bool // the redundant links have not been pruned yet
	treeChanged  bool // the tree has changed here since the rebuild
}

const (
	maxWaves             = limits.RebuildWaves // a node forwards about ln n of n concurrent rebuilds; a Byzantine node could go on forever
	rebuildQuietTimeouts = 3                   // timeouts after a rebuild in which duplicates, caused by the two trees, prune nothing
)

// within reports whether the last rebuild arrived less than d ago.
func (v *treeRebuild) within(t *Topic, d time.Duration) bool { return v.waves > 0 && t.Now() < v.at+d }

// startRebuildIfDue starts a rebuild once this node's election timer has expired. A less remote node uses a lower id.
func (s *Plumtree) startRebuildIfDue(t *Topic) {
	if s.election == nil {
		return
	}
	if far := s.election.remoteness(t); t.Now() >= s.election.at+min(electionDelayFactor*far, 2*t.Timeout()) {
		var id wire.ShortID
		binary.BigEndian.PutUint64(id[:], uint64(far.Milliseconds())<<48|t.Rand().Uint64()>>16)
		s.onSurvey(t, nil, id)
	}
}

// onSurvey handles a rebuild from a peer, or this node's own. One that arrives too soon after the last round is not
// forwarded.
func (s *Plumtree) onSurvey(t *Topic, from *Peer, id wire.ShortID) {
	switch v := &s.rebuild; {
	case s.Survey == 0:
		return
	case !v.within(t, s.Survey*3/4):
		*v = treeRebuild{id: id, at: t.Now(), waves: 1}
	case v.within(t, t.Timeout()) && v.waves < maxWaves && bytes.Compare(id[:], v.id[:]) < 0:
		*v = treeRebuild{id: id, at: t.Now(), waves: v.waves + 1}
	default:
		if id == v.id && !slices.Contains(v.redundant, from) {
			v.redundant, v.prunePending = append(v.redundant, from), true
		}
		return
	}
	s.rebuild.rooted, s.election = true, nil
	for _, p := range t.Peers {
		if p == from {
			s.setParent(t, p)
		} else {
			t.Send(p, &wire.Survey{Space: t.Space, ID: id})
		}
	}
}

// pruneRedundant prunes the links that the last rebuild found redundant, once a timeout has passed.
func (s *Plumtree) pruneRedundant(t *Topic) {
	if v := &s.rebuild; v.prunePending && !v.within(t, t.Timeout()) {
		for _, p := range v.redundant {
			if p.Eager {
				s.prune(t, p, v.id)
			}
		}
		v.prunePending = false
	}
}

// onJoined keeps a new link out of a rebuilt tree. The cycle that it would close would be cut at an arbitrary point,
// usually at a better link. A Prune without an id means that its sender has a parent.
func (s *Plumtree) onJoined(t *Topic, p *Peer) {
	if p.Eager = true; s.rebuild.rooted {
		s.prune(t, p, wire.ShortID{})
	}
}

// setParent makes a peer the parent and grafts its link.
func (s *Plumtree) setParent(t *Topic, p *Peer) {
	s.rebuild.parent, s.rebuild.rooted, p.Eager = p, true, true
	t.Send(p, &wire.Graft{Space: t.Space})
}

// onLeft replaces a lost parent with the next fastest peer, or else with the next new link. If that peer is a
// descendant of this node, timeouts repair the tree.
func (s *Plumtree) onLeft(t *Topic, p *Peer) {
	v := &s.rebuild
	if v.redundant = slices.DeleteFunc(v.redundant, func(q *Peer) bool { return q == p }); p != v.parent {
		return
	}
	if v.treeChanged, v.rooted, v.parent = true, false, nil; len(v.redundant) > 0 {
		s.setParent(t, v.redundant[0])
		v.redundant = v.redundant[1:]
		t.Ask(v.parent, t.Offered(v.parent)...)
	}
}
