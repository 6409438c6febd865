package op

import (
	"bytes"
	"sort"
)

// Secrecy says whether the bodies of a space are encrypted, and what those read who join it (SEC-1).
type Secrecy uint8

const (
	Plain         Secrecy = iota
	SharedHistory         // sealed: a member reads all that was ever written
	JoinedHistory         // sealed: she reads what was written knowing her to be one. The names are Matrix's
)

func (s Secrecy) String() string {
	return [...]string{"plain", "shared", "joined", "invalid"}[min(s, 3)]
}

// Epoch names a data key, and commits to it: it is a hash of the key.
type Epoch [32]byte

// EnvelopeBytes is the size of an envelope: the identity that it is for, then HPKE's encapsulated key and the encrypted data key.
const EnvelopeBytes = 32 + 32 + 48

// MaxEnvelopes is how many of them fit one operation.
const MaxEnvelopes = 512

// Share is the arguments of a keys.share: the key of an epoch for some identities.
type Share struct {
	Epoch     Epoch
	Envelopes []byte // ascending by identity
	Begins    bool   // its author has just drawn the key
}

// Len counts the envelopes.
func (s *Share) Len() int { return len(s.Envelopes) / EnvelopeBytes }

// To is whom an envelope is for.
func (s *Share) To(i int) Key { return Key(s.Envelopes[i*EnvelopeBytes:]) }

// For gives the envelope of an identity, without her key; nil if there is none.
func (s *Share) For(who Key) []byte {
	i, found := sort.Find(s.Len(), func(i int) int { return who.Compare(s.To(i)) })
	if !found {
		return nil
	}
	return s.Envelopes[i*EnvelopeBytes+len(who) : (i+1)*EnvelopeBytes]
}

// Args gives the canonical bytes.
func (s *Share) Args() []byte {
	b := appendBytes([]byte{majorMap<<5 | 3, 0}, s.Epoch[:])
	return appendBool(append(appendBytes(append(b, 1), s.Envelopes), 2), s.Begins)
}

// ShareOf reads a keys.share. Older kernels admit one whatever it holds, so that one which cannot be read is not refused: it does nothing.
func ShareOf(o *Operation) (s Share, ok bool) {
	ok = o.Kind == KeysShare && readArgs(o.Args, 3, func(key uint64, r *reader) {
		switch key {
		case 0:
			r.fixed(s.Epoch[:])
		case 1:
			s.Envelopes = r.bytes()
		case 2:
			s.Begins = r.bool()
		}
	})
	for i := 1; i < s.Len(); i++ {
		ok = ok && s.To(i-1).Compare(s.To(i)) < 0
	}
	return s, ok && len(s.Envelopes)%EnvelopeBytes == 0
}

// Box is the arguments of an operation of the kind Sealed: another body, encrypted.
type Box struct {
	Epoch      Epoch
	Nonce      [12]byte
	Ciphertext []byte
}

// Args gives the canonical bytes.
func (x *Box) Args() []byte {
	b := appendBytes([]byte{majorMap<<5 | 3, 0}, x.Epoch[:])
	return appendBytes(append(appendBytes(append(b, 1), x.Nonce[:]), 2), x.Ciphertext)
}

// BoxOf reads a sealed operation. One that cannot be read, or has mutations beside its box, hides nothing.
func BoxOf(o *Operation) (x Box, ok bool) {
	ok = o.Kind == Sealed && len(o.Mutations) == 0 && readArgs(o.Args, 3, func(key uint64, r *reader) {
		switch key {
		case 0:
			r.fixed(x.Epoch[:])
		case 1:
			r.fixed(x.Nonce[:])
		case 2:
			x.Ciphertext = r.bytes()
		}
	})
	return x, ok
}

// Sealable tells whether a kind is the graph's business alone. What all holders of a space must read, rights above all, is never sealed.
func Sealable(kind string) bool {
	switch kind {
	case GraphEdit, TextEditing, StructureEdit, CreateChannel, CreateThread, SendMessage, EditMessage, DeleteMessage, AddReaction, RemoveReaction:
		return true
	}
	return false
}

// Unsealed is the operation with the body that its box held, for one node's graph: no store or journal must have it. A body that is
// malformed, or of no kind that may be sealed, gives a *Refusal.
func (o *Operation) Unsealed(body []byte) (*Operation, error) {
	u := &Operation{Header: o.Header, ID: o.ID, Serial: o.Serial, Bytes: o.Bytes, Body: bytes.Clone(body), Known: true}
	if why := u.decodeBody(u.Body); why != "" {
		return nil, malformed("body: " + why)
	}
	if !Sealable(u.Kind) {
		return nil, malformed("body: a kind that is never sealed")
	}
	u.Schema, _ = SchemaOf(u.Kind)
	return u, nil
}
