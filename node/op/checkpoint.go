package op

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of a checkpoint.
const (
	MaxVoters          = 15
	MaxCheckpointHeads = MaxDeps - 1 // so that a certificate can name them and its predecessor as parents
)

// Voter is a beacon that takes part in certifying checkpoints.
type Voter struct {
	Key  Key // its identity
	Addr step.Addr
}

// Voters is a set of voters and the size of its quorums. The zero value has none.
type Voters struct {
	Members []Voter // ascending by key
	Quorum  int     // more than half of them
}

// IsZero reports whether there are no voters.
func (v Voters) IsZero() bool { return len(v.Members) == 0 }

// Has reports whether an identity is a voter.
func (v Voters) Has(k Key) bool {
	return slices.ContainsFunc(v.Members, func(m Voter) bool { return m.Key == k })
}

// CheckpointID identifies a checkpoint, of which there may be several certificates.
type CheckpointID [32]byte

// Checkpoint is a cut of a space's history: all that its predecessor covers, its heads, and their causal past. It says
// nothing about state, so beacons can agree on one in a space that they cannot read.
type Checkpoint struct {
	Height   uint64       // from 1
	Previous CheckpointID // zero at height 1
	Heads    []ID         // ascending
	TimeMS   int64        // Unix time, by the voters' clocks
	Next     Voters       // who certifies the following checkpoints; zero if that does not change
	Nonces   [][16]byte   // of voters that have forgotten their votes, and may vote again above this height
	Term     uint64       // 0, unless an owner forced it: then 1 more than the highest in its causal past
}

// Precommit is a voter's signature of PrecommitMessage.
type Precommit struct {
	Voter     Key
	Signature [ed25519.SignatureSize]byte
}

// Certified holds the arguments of a rights.checkpoint, which is called a certificate.
type Certified struct {
	Checkpoint
	Round      uint64
	Precommits []Precommit // ascending by voter; none if the checkpoint is forced
}

// ID returns the id that the checkpoint has in a space.
func (c *Checkpoint) ID(space SpaceID) CheckpointID {
	return sha256.Sum256(c.Append(slices.Concat([]byte("lgos-checkpoint-1"), space[:])))
}

// PrecommitMessage returns what a voter signs to commit to a checkpoint in a round.
func PrecommitMessage(id CheckpointID, round uint64) []byte {
	return binary.BigEndian.AppendUint64(slices.Concat([]byte("lgos-precommit-1"), id[:]), round)
}

// Append appends the canonical encoding: an array of the fields.
func (c *Checkpoint) Append(b []byte) []byte {
	b = appendHead(append(b, majorArray<<5|7), majorUint, c.Height)
	b = appendBytes(b, c.Previous[:])
	b = appendHead(b, majorArray, uint64(len(c.Heads)))
	for i := range c.Heads {
		b = appendBytes(b, c.Heads[i][:])
	}
	b = appendInt(b, c.TimeMS)
	b = appendVoters(b, c.Next)
	b = appendHead(b, majorArray, uint64(len(c.Nonces)))
	for i := range c.Nonces {
		b = appendBytes(b, c.Nonces[i][:])
	}
	return appendHead(b, majorUint, c.Term)
}

// Args returns the canonical encoding: an array of the fields.
func (c *Certified) Args() []byte {
	b := c.Append([]byte{majorArray<<5 | 3})
	b = appendHead(b, majorUint, c.Round)
	b = appendHead(b, majorArray, uint64(len(c.Precommits)))
	for i := range c.Precommits {
		b = appendBytes(append(b, majorArray<<5|2), c.Precommits[i].Voter[:])
		b = appendBytes(b, c.Precommits[i].Signature[:])
	}
	return b
}

func appendVoters(b []byte, v Voters) []byte {
	b = appendHead(append(b, majorArray<<5|2), majorUint, uint64(v.Quorum))
	b = appendHead(b, majorArray, uint64(len(v.Members)))
	for i := range v.Members {
		b = appendBytes(append(b, majorArray<<5|2), v.Members[i].Key[:])
		b = appendHead(b, majorUint, uint64(v.Members[i].Addr))
	}
	return b
}

// CheckpointOf decodes the result of Checkpoint.Append.
func CheckpointOf(b []byte) (c Checkpoint, ok bool) {
	if !Canonical(b) {
		return c, false
	}
	r := reader{b: b}
	c = r.checkpoint()
	return c, r.failure == ""
}

// certifiedOf decodes the arguments of a rights.checkpoint, or returns nil.
func certifiedOf(args []byte) *Certified {
	r := reader{b: args}
	r.expectArray(3)
	c := &Certified{Checkpoint: r.checkpoint(), Round: r.uint()}
	c.Precommits = make([]Precommit, r.arrayUpTo(MaxVoters))
	for i := range c.Precommits {
		p := &c.Precommits[i]
		r.expectArray(2)
		r.fixed(p.Voter[:])
		r.fixed(p.Signature[:])
		if i > 0 && c.Precommits[i-1].Voter.Compare(p.Voter) >= 0 {
			r.fail("precommits not ascending")
		}
	}
	if r.failure != "" {
		return nil
	}
	return c
}

func (r *reader) checkpoint() (c Checkpoint) {
	r.expectArray(7)
	c.Height = r.uint()
	r.fixed(c.Previous[:])
	c.Heads = make([]ID, r.arrayUpTo(MaxCheckpointHeads))
	for i := range c.Heads {
		r.fixed(c.Heads[i][:])
		if i > 0 && c.Heads[i-1].Compare(c.Heads[i]) >= 0 {
			r.fail("heads not ascending")
		}
	}
	c.TimeMS = r.int()
	c.Next = r.voters()
	c.Nonces = make([][16]byte, r.arrayUpTo(MaxVoters))
	for i := range c.Nonces {
		r.fixed(c.Nonces[i][:])
	}
	c.Term = r.uint()
	return c
}

func (r *reader) voters() (v Voters) {
	r.expectArray(2)
	quorum := r.uint()
	n := r.arrayUpTo(MaxVoters)
	for i := range n {
		var m Voter
		r.expectArray(2)
		r.fixed(m.Key[:])
		addr := r.uint()
		if addr > math.MaxUint32 {
			r.fail("no such address")
		}
		if i > 0 && v.Members[i-1].Key.Compare(m.Key) >= 0 {
			r.fail("voters not ascending")
		}
		m.Addr = step.Addr(addr)
		v.Members = append(v.Members, m)
	}
	if quorum > n || n > 0 && quorum <= n/2 {
		r.fail("a quorum is a majority of the voters")
	}
	v.Quorum = int(quorum)
	return v
}

// arrayUpTo reads the length of an array, and fails above a limit.
func (r *reader) arrayUpTo(limit uint64) uint64 {
	n := r.array()
	if n > limit {
		r.fail("too many")
		return 0
	}
	return n
}

// precommits returns the signatures in a certificate, and nil for any other operation.
func (o *Operation) precommits() (all []Signature) {
	c := o.Certified
	if c == nil {
		return nil
	}
	message := PrecommitMessage(c.ID(o.Space), c.Round)
	for _, p := range c.Precommits {
		all = append(all, Signature{p.Voter, p.Signature, message})
	}
	return all
}

func badPrecommit() *Refusal {
	return &Refusal{step.RefuseSignature, "a voter's signature does not verify"}
}
