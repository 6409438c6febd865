package voting

import (
	"crypto/ed25519"
	"encoding/binary"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Topic is that of the direct frames that carry a Message.
const Topic = "checkpoint"

// Message has one of its fields set.
type Message struct {
	Status  *Status `cbor:"0,keyasint,omitempty"`
	Hurry   *op.ID  `cbor:"1,keyasint,omitempty"` // a user waits for this operation to become final
	Inquiry bool    `cbor:"2,keyasint,omitempty"` // asks a beacon for its Status
}

// Status is all that a beacon has to say about the next checkpoint.
type Status struct {
	Key     op.Key    `cbor:"0,keyasint"`
	Nonce   *[16]byte `cbor:"1,keyasint,omitempty"` // it has forgotten its votes, and abstains until a checkpoint has this
	ClockMS int64     `cbor:"2,keyasint"`
	Wants   bool      `cbor:"3,keyasint,omitempty"` // it has work that is due for a checkpoint
	Voting  bool      `cbor:"4,keyasint,omitempty"` // it takes part in Votes.Round
	Votes   Votes     `cbor:"5,keyasint"`
}

// Votes is what a voter has said at one height. Its disk has them before any peer does. What they point to never changes.
type Votes struct {
	Previous  op.CheckpointID `cbor:"0,keyasint"` // its finality.Point.Election
	Height    uint64          `cbor:"1,keyasint"`
	Round     uint64          `cbor:"2,keyasint,omitempty"`
	Proposal  *Proposal       `cbor:"3,keyasint,omitempty"` // if it is the round's proposer
	Prevote   *Prevote        `cbor:"4,keyasint,omitempty"` // of this round
	Lock      *Lock           `cbor:"5,keyasint,omitempty"` // the latest that it knows; not of a later round
	Precommit *Signature      `cbor:"6,keyasint,omitempty"` // for the lock, which is then of this round
}

// Signature is a voter's, by its identity key.
type Signature = [ed25519.SignatureSize]byte

// Proposal is a checkpoint in its canonical encoding.
type Proposal []byte

// Prevote is a vote for a proposal.
type Prevote struct {
	_          struct{} `cbor:",toarray"`
	Voter      op.Key
	Checkpoint op.CheckpointID
	Signature  Signature
}

// Lock proves that a quorum has prevoted for a proposal in a round.
type Lock struct {
	_        struct{} `cbor:",toarray"`
	Round    uint64
	Proposal Proposal
	Prevotes []Prevote
}

// Encode returns the body of a frame.
func (m Message) Encode() []byte { return encode(m) }

// Decode decodes the body of a frame.
func Decode(body []byte) (m Message, err error) {
	err = cbor.Unmarshal(body, &m)
	return m, err
}

func encode(v any) []byte {
	b, err := cbor.Marshal(v)
	if err != nil {
		panic(err) // all types of this package can be encoded
	}
	return b
}

func prevoteMessage(id op.CheckpointID, round uint64) []byte {
	return binary.BigEndian.AppendUint64(slices.Concat([]byte("lgos-prevote-1"), id[:]), round)
}
