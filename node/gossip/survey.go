package gossip

import (
	"bytes"
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// survey lays a Plumtree anew. Each graft and prune is right for one author alone, and after many the tree is as deep as one drawn by
// chance. So a node that has seen it change begins a sounding, and the root that this finds floods a few bytes. The links by which
// they come first are the tree of shortest paths from there, in which no two hosts are further apart than twice the furthest is from
// the root. These are grafted at once and the others pruned a timeout later, so that what is under way finds one whole tree or the
// other. Of surveys that begin together the least id puts out the others (the extinction of echo waves; Tel, Introduction to
// Distributed Algorithms, §7.3).
type survey struct {
	id     wire.ShortID
	at     time.Duration // when it came
	waves  int           // surveys that were passed on in this round; 0 before the first
	spare  []*Peer       // who sent it too late to be the parent, and so is no child either; the quickest first
	parent *Peer
	rooted bool // it has one, or is the root
	owing  bool // spare links are yet to be pruned
	worn   bool // the tree has changed here since
}

const (
	maxWaves   = 16 // of n that begin together a node passes on ln n; a liar could go on for ever
	surveyRest = 3  // timeouts after a survey in which duplicates come of the two trees, and prune nothing
)

// within tells whether the last survey came less than so long ago.
func (v *survey) within(t *Topic, d time.Duration) bool { return v.waves > 0 && t.Now() < v.at+d }

// resurvey begins a survey where a sounding has made one due. The less remote the node, the less its id.
func (s *Plumtree) resurvey(t *Topic) {
	if s.sounding == nil {
		return
	}
	if far := s.sounding.remoteness(t); t.Now() >= s.sounding.at+min(soundingWait*far, 2*t.Timeout()) {
		var id wire.ShortID
		binary.BigEndian.PutUint64(id[:], uint64(far.Milliseconds())<<48|t.Rand().Uint64()>>16)
		s.surveyed(t, nil, id)
	}
}

// surveyed takes a survey of a peer, or the node's own. One that comes too soon after the last round ends here.
func (s *Plumtree) surveyed(t *Topic, from *Peer, id wire.ShortID) {
	switch v := &s.survey; {
	case s.Survey == 0:
		return
	case !v.within(t, s.Survey*3/4):
		*v = survey{id: id, at: t.Now(), waves: 1}
	case v.within(t, t.Timeout()) && v.waves < maxWaves && bytes.Compare(id[:], v.id[:]) < 0:
		*v = survey{id: id, at: t.Now(), waves: v.waves + 1}
	default:
		if id == v.id && !slices.Contains(v.spare, from) {
			v.spare, v.owing = append(v.spare, from), true
		}
		return
	}
	s.survey.rooted, s.sounding = true, nil
	for _, p := range t.Peers {
		if p == from {
			s.adopt(t, p)
		} else {
			t.Send(p, &wire.Survey{Space: t.Space, ID: id})
		}
	}
}

// clear prunes the links that the last survey found spare, once their time has come.
func (s *Plumtree) clear(t *Topic) {
	if v := &s.survey; v.owing && !v.within(t, t.Timeout()) {
		for _, p := range v.spare {
			if p.Eager {
				s.prune(t, p, v.id)
			}
		}
		v.owing = false
	}
}

// joined keeps a new link out of a surveyed tree: the cycle that it closed would be cut anywhere, and mostly at a better link. A
// Prune without an id says that its sender has a parent.
func (s *Plumtree) joined(t *Topic, p *Peer) {
	if p.Eager = true; s.survey.rooted {
		s.prune(t, p, wire.ShortID{})
	}
}

// adopt takes a peer for the parent.
func (s *Plumtree) adopt(t *Topic, p *Peer) {
	s.survey.parent, s.survey.rooted, p.Eager = p, true, true
	t.Send(p, &wire.Graft{Space: t.Space})
}

// left replaces a parent by the next quickest, or else by the next new link. Where that hangs below this node, timeouts mend it.
func (s *Plumtree) left(t *Topic, p *Peer) {
	v := &s.survey
	if v.spare = slices.DeleteFunc(v.spare, func(q *Peer) bool { return q == p }); p != v.parent {
		return
	}
	if v.worn, v.rooted, v.parent = true, false, nil; len(v.spare) > 0 {
		s.adopt(t, v.spare[0])
		v.spare = v.spare[1:]
		t.Ask(v.parent, t.Offered(v.parent)...)
	}
}
