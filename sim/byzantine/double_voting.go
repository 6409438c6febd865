package byzantine

import (
	"bytes"
	"crypto/ed25519"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// DoubleVoter is a beacon that votes twice on checkpoints. It sends every other voter another proposal and another prevote
// than the rest, precommits to whatever a voter has locked, and signs a certificate for a rival checkpoint if it can.
// Quorums tolerate it only if any two share more than one beacon, as with 3 of 4.
type DoubleVoter struct{}

const secondVote = "second vote"

func (*DoubleVoter) Kind() string { return "double-voter" }

func (*DoubleVoter) Lies() []string { return []string{secondVote} }

// Generate implements needs.Generator.
func (*DoubleVoter) Generate(r *needs.Run) {
	r.RequireWork("finality")
	r.Attackers.Seat = needs.Beacon
}

func (*DoubleVoter) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy {
		return &doubleVoter{key: ed25519.NewKeyFromSeed(env.Identity[:]), spaces: map[op.SpaceID]*election{}}
	})
}

type doubleVoter struct {
	key    ed25519.PrivateKey
	spaces map[op.SpaceID]*election
	heard  *election // in this step
	from   step.Conn
}

// election is what the strategy knows of the votes in one space.
type election struct {
	space    op.SpaceID
	own      votingStatus // what the node last tried to send
	conns    []step.Conn  // to the other voters; those at even positions are deceived
	peers    map[step.Conn]votingStatus
	rival    *op.Certified // the last
	withheld bool          // it is not published yet
	height   uint64        // of the node's highest certificate
}

// statusIn returns the election that a frame is about and the status in it, or nil.
func (s *doubleVoter) statusIn(l *wrapper, frame []byte, conn step.Conn) (*election, *votingStatus) {
	f, isDirect := l.decode(frame).(*wire.Direct)
	if !isDirect {
		return nil, nil
	}
	status := votesIn(f)
	if status == nil {
		return nil, nil
	}
	if s.spaces[f.Space] == nil {
		s.spaces[f.Space] = &election{space: f.Space, peers: map[step.Conn]votingStatus{}}
	}
	x := s.spaces[f.Space]
	if !slices.Contains(x.conns, conn) {
		x.conns = append(x.conns, conn)
	}
	return x, status
}

func (s *doubleVoter) input(l *wrapper, in step.Input) step.Input {
	s.heard = nil
	p, isPacket := in.(*step.Packet)
	if !isPacket {
		return in
	}
	x, status := s.statusIn(l, p.Bytes, p.Conn)
	if x != nil {
		x.peers[p.Conn] = *status
		s.heard = x
		s.from = p.Conn
	}
	if x != nil && x.isRival(status.Votes) {
		return nil // or the node would adopt it
	}
	return in
}

// isRival reports whether a voter is locked on what the strategy has proposed in place of the node's proposal.
func (x *election) isRival(v votes) bool {
	own := x.own.Votes
	isSameRound := v.Previous == own.Previous && v.Lock != nil && v.Lock.Round == own.Round
	return isSameRound && own.Proposal != nil && !bytes.Equal(v.Lock.Proposal, own.Proposal)
}

func (s *doubleVoter) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	send, isSend := e.(*step.Send)
	if !isSend {
		return false
	}
	x, status := s.statusIn(l, send.Bytes, send.Conn)
	if x == nil {
		return false
	}
	x.own = *status
	return s.deceive(x, send.Conn, out)
}

// after follows a deceived voter's votes at once, since the node would not.
func (s *doubleVoter) after(l *wrapper, _ step.Input, out *step.Effects) {
	x := s.heard
	if x != nil && l.node.Insides().Overlay.Link(s.from) != nil && x.peers[s.from].Votes.Previous == x.own.Votes.Previous {
		s.deceive(x, s.from, out)
		s.certifyRival(x)
		publishRival(l, x, out)
	}
	for log, e := range l.newEntries() {
		x := s.spaces[log.ID]
		if x != nil && e.Op.Certified != nil {
			x.height = max(x.height, e.Op.Certified.Height)
			publishRival(l, x, out)
		}
	}
}

// publishRival signs the rival certificate once there is another of its height.
func publishRival(l *wrapper, x *election, out *step.Effects) {
	log := l.node.Insides().Journal.Log(x.space)
	if !x.withheld || x.height < x.rival.Height || len(log.Heads()) > op.MaxDeps {
		return
	}
	x.withheld = false
	signer := l.newSigner(log)
	signer.publish(secondVote, signer.draft(op.Draft{Kind: op.RightsCheckpoint, Args: x.rival.Args()}, log.Heads()...), out)
}

// deceive sends a voter other votes than the node's, and reports whether it did.
func (s *doubleVoter) deceive(x *election, conn step.Conn, out *step.Effects) bool {
	status, peer := x.own, x.peers[conn].Votes
	v := &status.Votes
	if slices.Index(x.conns, conn)%2 != 0 || v.Prevote == nil && v.Proposal == nil {
		return false
	}
	rival := op.CheckpointID{1} // which nobody has proposed
	if v.Proposal != nil {
		c, _ := op.CheckpointOf(v.Proposal)
		c.TimeMS++
		v.Proposal = c.Append(nil)
		rival = c.ID(x.space)
	}
	v.Prevote = &prevote{Voter: status.Key, Checkpoint: rival, Signature: signPrevote(s.key, rival, v.Round)}
	v.Lock = nil
	v.Precommit = nil
	if peer.Previous == v.Previous && peer.Lock != nil && peer.Lock.Round == v.Round {
		v.Lock = peer.Lock
		v.Precommit = s.precommit(peer.Lock)
	}
	noteByzantine(out, secondVote, out.Send(conn, step.Reliable, votingFrame(x.space, &status)))
	return true
}

func (s *doubleVoter) precommit(lock *voteLock) []byte {
	return ed25519.Sign(s.key, op.PrecommitMessage(lock.Prevotes[0].Checkpoint, lock.Round))
}

// certifyRival collects the precommits that deceived voters have given to its rival proposal, if they are a quorum.
func (s *doubleVoter) certifyRival(x *election) {
	lock := x.peers[s.from].Votes.Lock
	if !x.isRival(x.peers[s.from].Votes) || x.peers[s.from].Votes.Precommit == nil {
		return
	}
	c := op.Certified{Round: lock.Round}
	c.Checkpoint, _ = op.CheckpointOf(lock.Proposal)
	c.Precommits = []op.Precommit{{Voter: x.own.Key, Signature: [64]byte(s.precommit(lock))}}
	for _, conn := range x.conns {
		peer := x.peers[conn]
		isCounted := slices.ContainsFunc(c.Precommits, func(p op.Precommit) bool { return p.Voter == peer.Key })
		if !isCounted && peer.Votes.Precommit != nil && peer.Votes.Round == lock.Round && bytes.Equal(peer.Votes.Lock.Proposal, lock.Proposal) {
			c.Precommits = append(c.Precommits, op.Precommit{Voter: peer.Key, Signature: [64]byte(peer.Votes.Precommit)})
		}
	}
	slices.SortFunc(c.Precommits, func(a, b op.Precommit) int { return a.Voter.Compare(b.Voter) })
	isNew := x.rival == nil || x.rival.Previous != c.Previous
	if isNew && len(c.Precommits) >= len(lock.Prevotes) {
		x.rival = &c
		x.withheld = true
	}
}
