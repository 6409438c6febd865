package model

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Limits of an operation.
const (
	MaxOperationBytes = 64 << 10
	MaxDeps           = 64
	MaxMutations      = 256
)

// header is an operation's signed part.
type header struct {
	Format      uint64   `cbor:"0,keyasint"`
	Space       []byte   `cbor:"1,keyasint"`
	Device      []byte   `cbor:"2,keyasint"`
	Incarnation uint64   `cbor:"3,keyasint"`
	Seq         uint64   `cbor:"4,keyasint"`
	Prev        []byte   `cbor:"5,keyasint,omitempty"`
	Deps        [][]byte `cbor:"6,keyasint,omitempty"`
	Clock       uint64   `cbor:"7,keyasint"`
	Schema      uint64   `cbor:"8,keyasint"`
	Wall        int64    `cbor:"9,keyasint"`
	BodyHash    []byte   `cbor:"10,keyasint"`
	Identity    []byte   `cbor:"11,keyasint,omitempty"`
	Certificate []byte   `cbor:"12,keyasint,omitempty"`
}

// body is an operation's content.
type body struct {
	Kind      string            `cbor:"0,keyasint"`
	Mutations []cbor.RawMessage `cbor:"1,keyasint,omitempty"`
	Args      cbor.RawMessage   `cbor:"2,keyasint,omitempty"`
}

// Operation is one operation as the checkers know it.
type Operation struct {
	ID           decode.Key
	Bytes        []byte
	Size         int    // of Bytes with all payloads
	RawBody      []byte // with its numbered fields only, and its payloads filled in
	BodySize     int    // as it was signed
	Header       header
	Kind         string
	Args         cbor.RawMessage
	RefuseReason string // why no honest host may admit it: a step.Refuse… reason, or ""
	RefuseDetail string
	Resolved     bool          // its ancestors are known, and the fields derived from them are set
	Reading      *spec.Reading // of RawBody; nil until it is folded
	changes      []Change      // see Changes
	facts        *opFacts      // see Space.factsOf
	changesOf    *spec.Reading // the Reading at the time when changes were decoded
	decoded      decodedBody   // see Decoded

	Payloads []Payload             // as Bytes has them; nil if it has none
	Holes    []Hole                // of the payloads that its readable body uses
	Erasure  *ErasureList          // if it is a well-formed list of payloads
	copies   map[string]*Operation // see OpSet.CopyOf
	lacking  string                // of such a copy: the indexes of the payloads

	Sealed   *SealedBody // if it is sealed; once it is decrypted, Kind, Header.Schema, Args and RawBody are the plaintext's
	KeyShare *keyShare   // if it shares a key

	Certificate     *Certificate     // if it is a well-formed rights.checkpoint
	Proves          *Checkpoint      // if that is admissible, or it is a genesis that names voters
	CheckpointsPast container.Bitset // the checkpoints that its causal past proves, by number

	Space      *Space
	Index      int // in Space.Ops, parents first; -1 if it is not there
	Number     int // among all operations, in the order of learning
	Chain      decode.ChainID
	Author     decode.Key // the identity that signed it
	User       decode.Key // for whom it acts: its author, unless that is a linked device
	Principal  decode.Key // that user, or the only issuer of delegations to an author without a grant; otherwise zero
	ByOwner    bool       // its author is an owner in its causal past
	Parents    []*Operation
	RightsPast container.Bitset // the rights operations in its causal past, by number
	Rights     *RightsOp        // if it is a rights operation
	scopes     []mutationScope  // set when a policy is first applied to it
	hasScopes  bool
	mutations  []mutation   // see creatorMutations
	Referenced []*Operation // the operations that it refers to, once checked to be in its causal past

	Admitted     bool          // some honest host admitted it
	AdmittedAt   time.Duration // of the first snapshot that showed it
	Honest       bool          // signed by an honest host, as its note says
	Host         sim.HostID
	Life         uint32
	At           time.Duration // when it was signed
	Request      uint64
	Signer       decode.Key   // the identity that was signed in at its host
	KnownParents []*Operation // the parents known when it was signed, except the genesis, which every host has
	OpsKnown     int          // how many operations of its space the host had then
	Pending      []*Operation // what the host had signed and not yet saved then

	saved             bool         // its author has saved it, or a host has applied it
	reportedDurable   bool         // by its honest author
	holders           []sim.HostID // the hosts whose receipts those reports counted
	savedAfterRefusal bool         // its author's disk had refused a commit in the boot that saved it
}

// Stored reports whether an operation is in its space and has been more than signed. Space.Ops also has the operations of
// honest hosts that no disk ever took.
func (o *Operation) Stored() bool { return o.Index >= 0 && (o.saved || !o.Honest) }

// GivesRoleTo reports whether an operation grants or delegates a role to an identity, whether or not it is valid.
func (o *Operation) GivesRoleTo(who decode.Key) bool {
	return o.Rights != nil && o.Rights.Roles[who] > 0
}

// markStored records that a host has an operation, which may be nil.
func (o *Operation) markStored() {
	if o == nil || o.saved {
		return
	}
	o.saved = true
	if o.Space != nil {
		o.Space.invalidated = nil
	}
}

// StoredOps returns the operations that are Stored, parents first. Only those can have had an effect.
func (s *Space) StoredOps() []*Operation {
	return slices.DeleteFunc(slices.Clone(s.Ops), func(o *Operation) bool { return !o.Stored() })
}

func (o *Operation) String() string { return decode.ShortID(o.ID) }

// OpenOp decodes an operation and runs the checks that need no causal parents. The id is set if there is a header.
func (b *History) OpenOp(raw []byte) *Operation {
	o := &Operation{Bytes: raw, Index: -1}
	refuse := func(reason, detail string) *Operation {
		o.RefuseReason, o.RefuseDetail = reason, detail
		return o
	}
	var parts [][]byte
	if err := b.CBOR.Unmarshal(raw, &parts); err != nil || len(parts) != 3 {
		return refuse(step.RefuseMalformed, "not an array of header, body and signature")
	}
	var filled []byte
	filled, o.Payloads = SplitBody(parts[1])
	filled, o.Holes = b.fillSkeleton(filled, o.Payloads)
	o.ID, o.RawBody, o.BodySize = sha256.Sum256(parts[0]), decode.NumberedFields(filled), len(parts[1])
	o.Size = wholeSize(raw, parts[1])
	if err := b.CBOR.Unmarshal(decode.NumberedFields(parts[0]), &o.Header); err != nil {
		return refuse(step.RefuseMalformed, "header: "+err.Error())
	}
	var inside body
	if err := b.CBOR.Unmarshal(o.RawBody, &inside); err != nil {
		return refuse(step.RefuseMalformed, "body: "+err.Error())
	}
	o.Kind, o.Args = inside.Kind, decode.NumberedFields(inside.Args)
	h := &o.Header
	o.Chain = decode.ChainID{Device: decode.ToKey(h.Device), Incarnation: h.Incarnation}
	hash := hashOfBody(parts[1])
	switch {
	case o.Size+stubGrowth*len(o.Payloads) > MaxOperationBytes || len(h.Deps) > MaxDeps || len(inside.Mutations) > MaxMutations:
		return refuse(step.RefuseMalformed, "over a limit")
	case decode.IsCanonical(raw) != nil || decode.IsCanonical(parts[0]) != nil || decode.IsCanonical(parts[1]) != nil:
		return refuse(step.RefuseMalformed, "not canonical")
	case !bytes.Equal(raw, decode.Encode(parts)):
		return refuse(step.RefuseMalformed, "header, body or signature is not a byte string")
	case h.Format != 1 || len(h.Space) != 32 || len(h.Device) != 32 || len(parts[2]) != 64 || h.Seq == 0:
		return refuse(step.RefuseMalformed, "a field is missing or of the wrong size")
	case !bytes.Equal(h.BodyHash, hash[:]):
		return refuse(step.RefuseMalformed, "the body does not match its hash")
	case !decode.AscendingIDs(h.Deps) ||
		slices.ContainsFunc(h.Deps, func(d []byte) bool { return decode.ToKey(d) == decode.ToKey(h.Prev) }):
		return refuse(step.RefuseMalformed, "deps are not ascending, or prev is among them")
	case h.Seq > 1 && len(h.Prev) != 32 || h.Seq == 1 && (len(h.Identity) != 32 || len(h.Certificate) != 64):
		return refuse(step.RefuseMalformed, "prev, identity or certificate do not fit seq")
	}
	if why := b.headerFieldError(parts[0], h); why != "" {
		return refuse(step.RefuseMalformed, "header: "+why)
	}
	if why := b.bodyError(filled, &inside); why != "" {
		return refuse(step.RefuseMalformed, "body: "+why)
	}
	switch {
	case !b.Truth.Signatures.Verify(h.Device, append([]byte("lgos-op-1"), parts[0]...), parts[2]):
		return refuse(step.RefuseSignature, "the device did not sign it")
	case h.Seq == 1 && !b.Truth.Signatures.Verify(h.Identity, append([]byte("lgos-device-1"), h.Device...), h.Certificate):
		return refuse(step.RefuseSignature, "the identity did not certify the device")
	}
	o.Erasure = b.decodeErasure(o, &inside)
	o.Certificate = b.decodeCertificate(o, &inside)
	if o.Certificate != nil && !o.Certificate.signed(decode.ToKey(h.Space)) {
		return refuse(step.RefuseSignature, "a voter did not sign its precommit")
	}
	return o
}
