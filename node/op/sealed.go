package op

import (
	"bytes"
	"sort"
)

// Secrecy says whether the operation bodies of a space are encrypted, and how much history a new member can read (SEC-1).
// The names of the sealed modes follow Matrix's history visibility.
type Secrecy uint8

const (
	Plain         Secrecy = iota
	SharedHistory         // sealed: a member can read everything that was ever written
	JoinedHistory         // sealed: a member can read what was written by authors who knew of the membership, and all lasting operations
)

func (s Secrecy) String() string {
	return [...]string{"plain", "shared", "joined", "invalid"}[min(s, 3)]
}

// Epoch identifies a data key. It is a hash of the key, and so also a commitment to it.
type Epoch [32]byte

// EnvelopeBytes is the size of an envelope: the recipient's identity, the HPKE encapsulated key and the encrypted data key.
const EnvelopeBytes = 32 + 32 + 48

// MaxEnvelopes is how many envelopes fit in one operation.
const MaxEnvelopes = 512

// Share holds the arguments of a keys.share or keys.private operation: the key of an epoch, encrypted for each of some identities.
type Share struct {
	Epoch     Epoch
	Envelopes []byte // sorted by recipient
	Begins    bool   // the author has just generated the key

	// Lasting, with Begins, marks a key for lasting operations. Its encoding hides the beginning from release 4, which
	// therefore reads under the key but never writes messages under it.
	Lasting bool
	Scope   Scope // zero for a key of the whole space
}

// Kind returns the kind of operation that carries the share.
func (s *Share) Kind() string {
	if s.Scope.IsZero() {
		return KeysShare
	}
	return KeysPrivate
}

// Len returns the number of envelopes.
func (s *Share) Len() int { return len(s.Envelopes) / EnvelopeBytes }

// To returns the recipient of envelope i.
func (s *Share) To(i int) Key { return Key(s.Envelopes[i*EnvelopeBytes:]) }

// For returns the envelope of a recipient, without the leading identity, or nil if there is none.
func (s *Share) For(who Key) []byte {
	i, found := sort.Find(s.Len(), func(i int) int { return who.Compare(s.To(i)) })
	if !found {
		return nil
	}
	return s.Envelopes[i*EnvelopeBytes+len(who) : (i+1)*EnvelopeBytes]
}

// Args returns the canonical encoding.
func (s *Share) Args() []byte {
	b := appendBytes([]byte{majorMap<<5 | 3, 0}, s.Epoch[:])
	b = appendBytes(append(b, 1), s.Envelopes)
	b = appendBool(append(b, 2), s.Begins && !s.Lasting)
	if !s.Scope.IsZero() {
		b[0]++
		b = appendBytes(append(b, 3), s.Scope[:])
	}
	if s.Begins && s.Lasting {
		b[0]++
		b = appendBool(append(b, 4), true)
	}
	return b
}

// ShareOf decodes a keys.share or keys.private operation. A malformed one is not rejected but has no effect, because older
// kernels admit it whatever it holds.
func ShareOf(o *Operation) (s Share, ok bool) {
	if o.Kind != KeysShare && o.Kind != KeysPrivate {
		return s, false
	}
	ok = readOptional(o.Args, 3, 5, func(key uint64, r *reader) {
		switch key {
		case 0:
			r.fixed(s.Epoch[:])
		case 1:
			s.Envelopes = r.bytes()
		case 2:
			s.Begins = r.bool()
		case 3:
			s.Scope = readScope(r, o.Kind == KeysPrivate)
		case 4: // release 4 accepts any value here
			s.Lasting = bytes.Equal(r.raw(), appendBool(nil, true))
		}
	})
	s.Begins = s.Begins || s.Lasting
	ok = ok && s.Kind() == o.Kind
	for i := 1; i < s.Len(); i++ {
		ok = ok && s.To(i-1).Compare(s.To(i)) < 0
	}
	return s, ok && len(s.Envelopes)%EnvelopeBytes == 0
}

// Box holds the arguments of a Sealed or Private operation: the encrypted body of another operation.
type Box struct {
	Epoch      Epoch
	Nonce      [12]byte
	Ciphertext []byte
	Scope      Scope // zero for the whole space
}

// Kind returns the kind of operation that carries the box.
func (x *Box) Kind() string {
	if x.Scope.IsZero() {
		return Sealed
	}
	return Private
}

// Args returns the canonical encoding.
func (x *Box) Args() []byte {
	b := appendBytes([]byte{majorMap<<5 | 3, 0}, x.Epoch[:])
	b = appendBytes(append(b, 1), x.Nonce[:])
	b = appendBytes(append(b, 2), x.Ciphertext)
	if !x.Scope.IsZero() {
		b[0]++
		b = appendBytes(append(b, 3), x.Scope[:])
	}
	return b
}

// BoxOf decodes a Sealed or Private operation. One that is malformed, or has mutations besides its box, has no valid box.
func BoxOf(o *Operation) (x Box, ok bool) {
	if o.Kind != Sealed && o.Kind != Private || len(o.Mutations) > 0 {
		return x, false
	}
	ok = readOptional(o.Args, 3, 4, func(key uint64, r *reader) {
		switch key {
		case 0:
			r.fixed(x.Epoch[:])
		case 1:
			r.fixed(x.Nonce[:])
		case 2:
			x.Ciphertext = r.bytes()
		case 3:
			x.Scope = readScope(r, o.Kind == Private)
		}
	})
	return x, ok && x.Kind() == o.Kind
}

// Unsealed returns a copy of the operation with its decrypted body. The copy is for one node's graph and must never enter
// a store or a journal. The error is a *Refusal if the body is malformed or its kind is not sealable.
func (o *Operation) Unsealed(body []byte) (*Operation, error) { return o.UnsealedWith(body, nil) }

// UnsealedWith is Unsealed for an operation with payloads, given their plaintexts. It keeps that slice.
func (o *Operation) UnsealedWith(skeleton []byte, payloads []Payload) (*Operation, error) {
	u := &Operation{Header: o.Header, ID: o.ID, Serial: o.Serial, Bytes: o.Bytes, Body: bytes.Clone(skeleton), Payloads: payloads, Known: true}
	if why := u.decodeBody(u.Body); why != "" {
		return nil, malformed("body: " + why)
	}
	if !Sealable(u.Kind) && (!SealsArgs(u.Kind) || len(u.Mutations) > 0) { // older releases would not apply those
		return nil, malformed("body: a kind that is never sealed")
	}
	u.Schema, _ = SchemaOf(u.Kind)
	return u, nil
}

// TaskNamedBy returns the public task that an extension, a result, an acceptance or a step of commit-reveal is about.
func TaskNamedBy(o *Operation) (task ID, ok bool) {
	switch o.Kind {
	case ComputeExtend, ComputeResult, ComputeAccept, ComputeCommitment, ComputeClose, ComputeReveal:
		ok = readArgs(o.Args, 1, func(_ uint64, r *reader) { r.fixed(task[:]) })
	}
	return task, ok
}
