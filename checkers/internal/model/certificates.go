package model

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// The kind and the schema of a certificate, and its limits.
const (
	CheckpointKind     = "rights.checkpoint"
	CheckpointSchema   = 6
	maxVoters          = 15
	maxCheckpointHeads = MaxDeps - 1
)

// Voter is a beacon that takes part in certifying checkpoints.
type Voter struct {
	_    struct{} `cbor:",toarray"`
	Key  decode.Key
	Addr uint32
}

// Voters is a set of voters and the size of its quorums.
type Voters struct {
	_       struct{} `cbor:",toarray"`
	Quorum  int
	Members []Voter
}

// Has reports whether an identity is a voter.
func (v Voters) Has(k decode.Key) bool {
	return slices.ContainsFunc(v.Members, func(m Voter) bool { return m.Key == k })
}

func (v Voters) wellFormed() bool {
	n := len(v.Members)
	isMajority := v.Quorum > n/2 && v.Quorum <= n
	isEmpty := v.Quorum == 0 && n == 0
	return (isMajority || isEmpty) && isKeyList(v.Members, maxVoters, func(m Voter) decode.Key { return m.Key })
}

// CheckpointValue is what the voters agree on.
type CheckpointValue struct {
	_        struct{} `cbor:",toarray"`
	Height   uint64
	Previous decode.Key
	Heads    []decode.Key
	TimeMS   int64
	Next     Voters
	Nonces   [][16]byte
	Term     uint64 // not 0 if an owner forced it
}

// IDIn returns the id that the checkpoint has in a space.
func (c *CheckpointValue) IDIn(space decode.Key) decode.Key {
	return sha256.Sum256(slices.Concat([]byte("lgos-checkpoint-1"), space[:], decode.Encode(c)))
}

// Precommit is a voter's signature of a checkpoint and a round.
type Precommit struct {
	_         struct{} `cbor:",toarray"`
	Voter     decode.Key
	Signature [ed25519.SignatureSize]byte
}

// Certificate is the arguments of a rights.checkpoint.
type Certificate struct {
	_          struct{} `cbor:",toarray"`
	Value      CheckpointValue
	Round      uint64
	Precommits []Precommit

	upgrade *upgradeArgs // if it is one
}

// isKeyList reports whether a decoded list is an array of limited length, strictly ascending by a key.
func isKeyList[T any](list []T, limit int, key func(T) decode.Key) bool {
	for i := 1; i < len(list); i++ {
		a, b := key(list[i-1]), key(list[i])
		if bytes.Compare(a[:], b[:]) >= 0 {
			return false
		}
	}
	return list != nil && len(list) <= limit
}

// decodeCertificate returns the arguments of a well-formed rights.checkpoint, or nil.
func (b *History) decodeCertificate(o *Operation, inside *body) *Certificate {
	if o.Kind != CheckpointKind || o.Header.Schema != CheckpointSchema || len(inside.Mutations) > 0 {
		return nil
	}
	c := new(Certificate)
	switch {
	case b.CBOR.Unmarshal(inside.Args, c) != nil,
		!bytes.Equal(decode.Encode(c), inside.Args),
		!isKeyList(c.Precommits, maxVoters, func(p Precommit) decode.Key { return p.Voter }),
		!c.Value.wellFormed():
		return b.decodeUpgrade(inside.Args)
	}
	return c
}

func (c *CheckpointValue) wellFormed() bool {
	hasNonces := c.Nonces != nil && len(c.Nonces) <= maxVoters
	return hasNonces && c.Next.wellFormed() && isKeyList(c.Heads, maxCheckpointHeads, func(id decode.Key) decode.Key { return id })
}

// signed reports whether all precommits verify.
func (c *Certificate) signed(space decode.Key) bool {
	id := c.Value.IDIn(space)
	message := binary.BigEndian.AppendUint64(slices.Concat([]byte("lgos-precommit-1"), id[:]), c.Round)
	return !slices.ContainsFunc(c.Precommits, func(p Precommit) bool { return !ed25519.Verify(p.Voter[:], message, p.Signature[:]) })
}

// certificateError returns why a well-formed certificate is inadmissible, or "".
func (s *Space) certificateError(o *Operation) string {
	c := o.Certificate
	previous := s.CheckpointByID(c.Value.Previous)
	past := s.PastOf(o)
	outside := func(id decode.Key) bool { return s.byID[id] == nil || !past.Has(s.byID[id].Index) }
	hasVoters := func(n int) bool { return len(s.Checkpoints[n].Voters.Members) > 0 }
	switch {
	case slices.ContainsFunc(c.Value.Heads, outside):
		return "one of its heads is not in its causal past"
	case o.IsUpgrade():
		return s.upgradeError(o)
	case !slices.ContainsFunc(o.CheckpointsPast.Members(), hasVoters):
		return "nothing in its causal past names voters"
	case previous == nil || previous.Height > 0 && !o.CheckpointsPast.Has(previous.Number):
		return "its causal past does not prove the previous checkpoint"
	case c.Value.Height != previous.Height+1:
		return fmt.Sprintf("its height is %d, after %d", c.Value.Height, previous.Height)
	case c.Value.Term != 0:
		return s.forcingError(o)
	case !previous.Voters.Has(o.Author):
		return "its author is not a voter"
	case slices.ContainsFunc(c.Precommits, func(p Precommit) bool { return !previous.Voters.Has(p.Voter) }):
		return "one of its precommits is not a voter's"
	case len(c.Precommits) < previous.Voters.Quorum:
		return fmt.Sprintf("it has %d precommits, but the quorum is %d", len(c.Precommits), previous.Voters.Quorum)
	}
	return ""
}

func (s *Space) forcingError(o *Operation) string {
	c := &o.Certificate.Value
	switch {
	case !o.ByOwner:
		return "only an owner may force a checkpoint"
	case c.Term != s.lastForced(o.CheckpointsPast).Term+1:
		return "its term does not follow the highest in its causal past"
	case len(c.Next.Members) == 0:
		return "it is forced, but names no voters"
	}
	return ""
}
