package byzantine

import (
	"crypto/ed25519"
	"encoding/binary"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// votingTopic is that of the voters' direct frames, whose body is a votingMessage.
const votingTopic = "checkpoint"

type votingMessage struct {
	Status *votingStatus `cbor:"0,keyasint,omitempty"`
}

type votingStatus struct {
	Key     op.Key `cbor:"0,keyasint"`
	Nonce   []byte `cbor:"1,keyasint,omitempty"`
	ClockMS int64  `cbor:"2,keyasint"`
	Wants   bool   `cbor:"3,keyasint"`
	Voting  bool   `cbor:"4,keyasint"`
	Votes   votes  `cbor:"5,keyasint"`
}

type votes struct {
	Previous  op.CheckpointID `cbor:"0,keyasint"`
	Height    uint64          `cbor:"1,keyasint"`
	Round     uint64          `cbor:"2,keyasint"`
	Proposal  []byte          `cbor:"3,keyasint,omitempty"`
	Prevote   *prevote        `cbor:"4,keyasint,omitempty"`
	Lock      *voteLock       `cbor:"5,keyasint,omitempty"`
	Precommit []byte          `cbor:"6,keyasint,omitempty"`
}

type prevote struct {
	_          struct{} `cbor:",toarray"`
	Voter      op.Key
	Checkpoint op.CheckpointID
	Signature  []byte
}

type voteLock struct {
	_        struct{} `cbor:",toarray"`
	Round    uint64
	Proposal []byte
	Prevotes []prevote
}

// votesIn returns the status in a frame, or nil unless it is that of a voter that takes part in a round.
func votesIn(f *wire.Direct) *votingStatus {
	var m votingMessage
	if string(f.Topic) != votingTopic || cbor.Unmarshal(f.Body, &m) != nil || m.Status == nil || !m.Status.Voting {
		return nil
	}
	return m.Status
}

// votingFrame returns the frame that carries a voter's status.
func votingFrame(space op.SpaceID, status *votingStatus) []byte {
	body, err := cbor.Marshal(votingMessage{status})
	if err != nil {
		panic(err)
	}
	return wire.Append(nil, wire.V6, &wire.Direct{Space: space, Topic: []byte(votingTopic), Body: body})
}

func signPrevote(voter ed25519.PrivateKey, checkpoint op.CheckpointID, round uint64) []byte {
	return ed25519.Sign(voter, binary.BigEndian.AppendUint64(slices.Concat([]byte("lgos-prevote-1"), checkpoint[:]), round))
}
