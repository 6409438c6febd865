package voting

import (
	"bytes"
	"crypto/ed25519"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// ballot is one voter's part in the agreement on one checkpoint. It has all the rules on which safety depends, and knows
// nothing of time, disks or operations.
type ballot struct {
	store  *op.Store
	space  op.SpaceID
	voters op.Voters
	key    ed25519.PrivateKey
	self   int // among the voters

	afterUpgrade bool // a proposal may follow any upgrade of the election; policy.stores checks that

	own      Votes
	peers    []*Votes // by voter: the last that it sent, verified; nil for this one, and for those that sent none
	verified map[signed]bool
	cost     time.Duration // virtual CPU time that no step has been charged yet
}

// signed is a signature with what it signs.
type signed struct {
	voter     op.Key
	message   string
	signature Signature
}

// maxVerified bounds the cache of verified signatures.
const maxVerified = 256

// newBallot returns nil if the key is no voter's.
func newBallot(store *op.Store, space op.SpaceID, voters op.Voters, key ed25519.PrivateKey, own Votes) *ballot {
	self := slices.IndexFunc(voters.Members, func(m op.Voter) bool { return m.Key == op.KeyOf(key) })
	if self < 0 {
		return nil
	}
	return &ballot{
		store: store, space: space, voters: voters, key: key, self: self, own: own,
		peers: make([]*Votes, len(voters.Members)), verified: map[signed]bool{},
	}
}

// tolerated returns how many voters may be Byzantine: two quorums share one more, and the rest are a quorum.
func tolerated(v op.Voters) int {
	n := len(v.Members)
	return min(2*v.Quorum-n-1, n-v.Quorum)
}

// proposer returns the voter that proposes in a round.
func (b *ballot) proposer(round uint64) int {
	return int((b.own.Height + round) % uint64(len(b.peers)))
}

// votesOf returns what a voter has said, or nil.
func (b *ballot) votesOf(voter int) *Votes {
	if voter == b.self {
		return &b.own
	}
	return b.peers[voter]
}

// receive takes another voter's votes for this height, unless they are invalid.
func (b *ballot) receive(voter int, v Votes) {
	if voter == b.self || !b.isValid(b.voters.Members[voter].Key, &v) {
		return
	}
	b.peers[voter] = &v
	if v.Lock != nil && (b.own.Lock == nil || v.Lock.Round > b.own.Lock.Round) {
		b.enter(v.Lock.Round)
		b.own.Lock = v.Lock
	}
	for _, other := range b.peers {
		if other != nil && b.countFrom(other.Round) > tolerated(b.voters) { // an honest voter is among them
			b.enter(other.Round)
		}
	}
}

func (b *ballot) isValid(voter op.Key, v *Votes) bool {
	if v.Prevote != nil && (v.Prevote.Voter != voter || !b.verifyPrevote(*v.Prevote, v.Round)) {
		return false
	}
	if v.Lock == nil {
		return v.Precommit == nil
	}
	_, id, ok := b.open(v.Lock.Proposal)
	if !ok || v.Lock.Round > v.Round || !b.isQuorumFor(id, v.Lock) {
		return false
	}
	return v.Precommit == nil || v.Lock.Round == v.Round && b.verify(voter, op.PrecommitMessage(id, v.Round), *v.Precommit)
}

// isQuorumFor reports whether a lock has the prevotes of a quorum, in the order of their voters.
func (b *ballot) isQuorumFor(id op.CheckpointID, lock *Lock) bool {
	for i, p := range lock.Prevotes {
		ascends := i == 0 || lock.Prevotes[i-1].Voter.Compare(p.Voter) < 0
		if !ascends || p.Checkpoint != id || !b.voters.Has(p.Voter) || !b.verifyPrevote(p, lock.Round) {
			return false
		}
	}
	return len(lock.Prevotes) >= b.voters.Quorum
}

func (b *ballot) verifyPrevote(p Prevote, round uint64) bool {
	return b.verify(p.Voter, prevoteMessage(p.Checkpoint, round), p.Signature)
}

func (b *ballot) verify(voter op.Key, message []byte, signature Signature) bool {
	s := signed{voter, string(message), signature}
	if b.verified[s] {
		return true
	}
	b.cost += op.CostVerify
	if !b.store.VerifyVote(op.Signature{Key: voter, Value: signature, Message: message}) {
		return false
	}
	if len(b.verified) >= maxVerified {
		clear(b.verified)
	}
	b.verified[s] = true
	return true
}

// open decodes a proposal for this height. Only an owner can force a checkpoint.
func (b *ballot) open(p Proposal) (c op.Checkpoint, id op.CheckpointID, ok bool) {
	c, ok = op.CheckpointOf(p)
	follows := c.Previous == b.own.Previous || b.afterUpgrade
	if !ok || !follows || c.Height != b.own.Height || c.Term != 0 {
		return c, id, false
	}
	return c, c.ID(b.space), true
}

// countFrom returns how many voters have reached a round.
func (b *ballot) countFrom(round uint64) (n int) {
	for voter := range b.peers {
		v := b.votesOf(voter)
		if v != nil && v.Round >= round {
			n++
		}
	}
	return n
}

// hasQuorum reports whether a quorum has reached this voter's round.
func (b *ballot) hasQuorum() bool { return b.countFrom(b.own.Round) >= b.voters.Quorum }

// enter moves on to a later round. It never goes back, so no prevote can precede the lock of an earlier precommit.
func (b *ballot) enter(round uint64) {
	if round > b.own.Round {
		b.own = Votes{Previous: b.own.Previous, Height: b.own.Height, Round: round, Lock: b.own.Lock}
	}
}

// policy is what a ballot leaves to the voter.
type policy interface {
	// draft returns a new checkpoint for a round, or nil if there is nothing to certify.
	draft(round uint64) *op.Checkpoint
	// approves reports whether a new checkpoint is one that this voter could have drafted.
	approves(*op.Checkpoint) bool
	// stores reports whether all that a checkpoint covers is on this voter's disk.
	stores(*op.Checkpoint) bool
}

// vote takes all steps that have become possible in the round.
func (b *ballot) vote(p policy) {
	b.propose(p)
	b.prevote(p)
	b.lock()
	b.precommit(p)
}

// propose waits for a quorum, whose votes bring the lock of any checkpoint that has been decided.
func (b *ballot) propose(p policy) {
	if b.proposer(b.own.Round) != b.self || b.own.Proposal != nil || !b.hasQuorum() {
		return
	}
	if b.own.Lock != nil {
		b.own.Proposal = &b.own.Lock.Proposal
		return
	}
	c := p.draft(b.own.Round)
	if c != nil {
		proposal := Proposal(c.Append(nil))
		b.own.Proposal = &proposal
	}
}

// proposal returns that of this round, or nil.
func (b *ballot) proposal() Proposal {
	v := b.votesOf(b.proposer(b.own.Round))
	if v == nil || v.Round != b.own.Round || v.Proposal == nil {
		return nil
	}
	return *v.Proposal
}

func (b *ballot) prevote(p policy) {
	proposal := b.proposal()
	if b.own.Prevote != nil || proposal == nil {
		return
	}
	c, id, ok := b.open(proposal)
	switch {
	case !ok || !p.stores(&c):
		return
	case b.own.Lock != nil && !bytes.Equal(b.own.Lock.Proposal, proposal):
		return
	case b.own.Lock == nil && !p.approves(&c):
		return
	}
	b.cost += op.CostSign
	b.own.Prevote = &Prevote{Voter: op.KeyOf(b.key), Checkpoint: id, Signature: b.store.SignVote(b.key, prevoteMessage(id, b.own.Round))}
}

func (b *ballot) isLockedInRound() bool { return b.own.Lock != nil && b.own.Lock.Round == b.own.Round }

// lock collects the prevotes for the round's proposal.
func (b *ballot) lock() {
	proposal := b.proposal()
	if b.isLockedInRound() || proposal == nil {
		return
	}
	_, id, ok := b.open(proposal)
	lock := &Lock{Round: b.own.Round, Proposal: proposal}
	for voter := range b.peers {
		v := b.votesOf(voter)
		if v != nil && v.Round == lock.Round && v.Prevote != nil && v.Prevote.Checkpoint == id {
			lock.Prevotes = append(lock.Prevotes, *v.Prevote)
		}
	}
	if ok && len(lock.Prevotes) >= b.voters.Quorum {
		b.own.Lock = lock
	}
}

func (b *ballot) precommit(p policy) {
	if b.own.Precommit != nil || !b.isLockedInRound() {
		return
	}
	c, id, _ := b.open(b.own.Lock.Proposal)
	if p.stores(&c) {
		b.cost += op.CostSign
		signature := b.store.SignVote(b.key, op.PrecommitMessage(id, b.own.Round))
		b.own.Precommit = &signature
	}
}

// certificate returns the arguments of a certificate if a quorum has precommitted, or else nil. Of this voter's own votes
// only those count that its disk has.
func (b *ballot) certificate(stored *Votes) *op.Certified {
	all := slices.Clone(b.peers)
	all[b.self] = stored
	for _, first := range all {
		if first == nil || first.Precommit == nil {
			continue
		}
		var precommits []op.Precommit
		for voter, v := range all {
			if v != nil && v.Precommit != nil && v.Round == first.Round && bytes.Equal(v.Lock.Proposal, first.Lock.Proposal) {
				precommits = append(precommits, op.Precommit{Voter: b.voters.Members[voter].Key, Signature: *v.Precommit})
			}
		}
		if len(precommits) >= b.voters.Quorum {
			c, _, _ := b.open(first.Lock.Proposal)
			return &op.Certified{Checkpoint: c, Round: first.Round, Precommits: precommits[:b.voters.Quorum]}
		}
	}
	return nil
}
