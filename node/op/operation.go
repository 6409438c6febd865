// Package op defines operations: their identifiers, canonical encoding, signatures and kinds, and the per-process store
// that decodes and verifies each encoding only once. It knows nothing of journals, rights or state: other packages
// decide whether an operation is admitted and what it does.
package op

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of an operation. An operation that exceeds them is malformed.
const (
	MaxBytes     = 64 << 10 // the whole encoded operation
	MaxDeps      = 64
	MaxMutations = 256
	MaxDepth     = 16      // nesting of arrays and maps in the header, and in the body
	MaxValue     = 4 << 10 // a register, set or metadata value
	MaxMark      = 256     // a mark's value, which is repeated for every span that has the mark
)

// ID identifies an operation: the SHA-256 of its encoded header. It does not cover the signature.
type ID [32]byte

// SpaceID identifies a space: the SHA-256 of "lgos-space-1" and the arguments of its space.create.
type SpaceID [32]byte

// Key is the Ed25519 public key of an identity (a user) or of a device.
type Key [32]byte

// Element identifies a vertex or a relation of the graph: the id of the creating operation, then the mutation's index.
type Element [33]byte

// Dot identifies one addition to a set: the operation's id, then the mutation's index.
type Dot [33]byte

// Compare orders ids bytewise.
func (id ID) Compare(o ID) int { return bytes.Compare(id[:], o[:]) }

// IsZero reports whether id is zero, which is no operation's id.
func (id ID) IsZero() bool { return id == ID{} }

func (id ID) String() string { return hex.EncodeToString(id[:]) }

// Compare orders spaces bytewise.
func (s SpaceID) Compare(o SpaceID) int { return bytes.Compare(s[:], o[:]) }

func (s SpaceID) String() string { return hex.EncodeToString(s[:]) }

// Compare orders keys bytewise.
func (k Key) Compare(o Key) int { return bytes.Compare(k[:], o[:]) }

func (k Key) String() string { return hex.EncodeToString(k[:]) }

// ElementOf returns the element that the given mutation of the given operation creates.
func ElementOf(id ID, index uint8) (e Element) {
	copy(e[:], id[:])
	e[32] = index
	return e
}

// Own refers, in a draft, to the element that an earlier mutation of the same draft creates. Its operation id is zero
// until the draft is signed and decoded.
func Own(index uint8) Element { return ElementOf(ID{}, index) }

// Op returns the operation that created the element.
func (e Element) Op() ID { return ID(e[:32]) }

// Index returns the index of the creating mutation.
func (e Element) Index() uint8 { return e[32] }

// Compare orders elements bytewise.
func (e Element) Compare(o Element) int { return bytes.Compare(e[:], o[:]) }

func (e Element) String() string { return hex.EncodeToString(e[:]) }

// DotOf returns the dot of the given mutation of the given operation.
func DotOf(id ID, index uint8) Dot { return Dot(ElementOf(id, index)) }

// Op returns the operation that made the addition.
func (d Dot) Op() ID { return ID(d[:32]) }

// Index returns the index of the adding mutation.
func (d Dot) Index() uint8 { return d[32] }

// Compare orders dots bytewise.
func (d Dot) Compare(o Dot) int { return bytes.Compare(d[:], o[:]) }

// Header is the unencrypted part of an operation, on which the journal, gossip and relays work.
type Header struct {
	Format      uint64
	Space       SpaceID
	Device      Key
	Incarnation uint64 // random, and new at every boot: a chain is (space, device, incarnation)
	Seq         uint64 // position in the chain, from 1
	Prev        ID     // the previous operation of the chain; zero iff Seq is 1
	Deps        []ID   // the other causal parents, ascending
	Clock       uint64 // Lamport clock: 1 + the parents' greatest clock
	Schema      uint64 // the schema of the kind
	WallMS      int64  // wall-clock time, for display
	BodyHash    [32]byte
	Identity    Key      // only if Seq is 1: the author
	Certificate [64]byte // only if Seq is 1: the identity's signature over the device key
}

// Operation is an opened operation: decoded, checked to be canonical, hashed, and with verified signatures. It is
// immutable and shared by all nodes in a process.
type Operation struct {
	Header
	ID        ID
	Serial    uint32 // dense index from the store; never use it for ordering. One id may have several
	Bytes     []byte // the whole operation, exactly as signed and sent
	Body      []byte
	Kind      string
	Args      cbor.RawMessage // nil if none
	Mutations []Mutation
	Payloads  []Payload    // nil unless its body has some; Mutations and Args then include them
	Founders  []Membership // of a valid genesis, ascending; decoded once, as there may be one per node
	Charter   Charter      // of a valid genesis
	Certified *Certified   // of a well-formed rights.checkpoint
	Known     bool         // all mutation codes are known
	Fault     string       // why the body is invalid for its kind; empty if it is valid
	Scope     Scope        // of the decrypted copy of a private operation; otherwise zero
}

// IsGenesis reports whether o is the first operation of a space, whose arguments hash to the space's id.
func (o *Operation) IsGenesis() bool {
	return o.Kind == SpaceCreate && o.Seq == 1 && len(o.Deps) == 0 && SpaceOf(o.Args) == o.Space
}

// IsRights reports whether o is a rights operation.
func (o *Operation) IsRights() bool {
	return OfRights(o.Kind)
}

// OfRights reports whether a kind is that of a rights operation.
func OfRights(kind string) bool {
	switch kind {
	case SpaceCreate, RightsGrant, RightsRevoke, RightsDelegate, RightsRecall, RightsTime, RightsEpoch, RightsAccept:
		return true
	}
	return false
}

// SpaceOf returns the id of the space that a space.create with these arguments creates.
func SpaceOf(args []byte) SpaceID {
	h := sha256.New()
	h.Write([]byte("lgos-space-1"))
	h.Write(args)
	return SpaceID(h.Sum(nil))
}

// Refusal is the reason why bytes are not a valid operation, or why an operation is not admitted.
type Refusal struct {
	Reason string // a step.Refuse… constant
	Detail string // human-readable
}

func (r *Refusal) Error() string { return r.Reason + ": " + r.Detail }

// DenialCode returns the code with which a node denies a request if it would refuse the resulting operation. A request
// can be to blame for the body and the size, but never for the header or the signature.
func (r *Refusal) DenialCode() step.DenialCode {
	switch {
	case r.Reason == step.RefuseRights:
		return step.DenyRights
	case r.Reason == step.RefuseBody, r.Reason == step.RefuseMalformed && !strings.HasPrefix(r.Detail, inHeader):
		return step.DenyInvalid
	}
	return step.DenyInternal
}
