package model

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hpke"
	"crypto/sha256"
	"crypto/sha512"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// Kinds of operations in a sealed space. The checkers know all private keys, and decrypt with the standard library's
// HPKE, a different implementation from the node's.
const (
	shareKind  = "keys.share"
	sealedKind = "sealed"

	privateShareKind = "keys.private" // these two are for a scope, in any space
	privateKind      = "private"
)

// Secrecy modes as the genesis encodes them: a new member reads either the whole history or only what follows its
// grant.
const (
	SharedHistory = iota + 1
	JoinedHistory
)

// envelopeBytes is the size of an envelope: an identity, an encapsulated key, and a data key with its tag.
const envelopeBytes = 32 + 32 + 32 + 16

// KeyEpoch is one data key of a space.
type KeyEpoch struct {
	Name   decode.Key
	Scope  decode.ElementID // a room, or a user's identity and a last byte; zero for the whole space
	Key    []byte           // nil until an envelope has yielded it
	Shares []*Operation
}

// keyShare is the content of a keys.share operation.
type keyShare struct {
	Epoch     *KeyEpoch
	Begins    bool
	To        []decode.Key
	Envelopes map[decode.Key][]byte
	opens     map[decode.Key]bool // by recipient, once tried: the envelope holds the key
}

// SealedBody is the content of a sealed operation.
type SealedBody struct {
	Epoch             *KeyEpoch
	Nonce, ciphertext []byte
	tried, Opened     bool
	inScope           *bool // see staysInScope; nil until then
}

// Sealed reports whether the space is end-to-end encrypted.
func (s *Space) Sealed() bool { return len(s.RightsOps) > 0 && s.RightsOps[0].Secrecy != 0 }

func (s *Space) epoch(scope decode.ElementID, name decode.Key) *KeyEpoch {
	i := slices.IndexFunc(s.Epochs, func(e *KeyEpoch) bool { return e.Name == name && e.Scope == scope })
	if i < 0 {
		i, s.Epochs = len(s.Epochs), append(s.Epochs, &KeyEpoch{Name: name, Scope: scope})
	}
	return s.Epochs[i]
}

// decodeKeyFields sets KeyShare or Sealed of a newly learned operation. A malformed one gets neither.
func (b *History) decodeKeyFields(o *Operation) {
	s := b.SpaceByID[decode.ToKey(o.Header.Space)]
	private := o.Kind == privateShareKind || o.Kind == privateKind
	if s == nil || o.RefuseReason != "" || !private && !(s.Sealed() && (o.Kind == shareKind || o.Kind == sealedKind)) {
		return
	}
	var args map[any]cbor.RawMessage
	var name, first, second []byte
	part := func(i uint64, to *[]byte) bool {
		return len(args[i]) > 0 && args[i][0]>>5 == 2 && b.CBOR.Unmarshal(args[i], to) == nil
	}
	if b.CBOR.Unmarshal(o.Args, &args) != nil || !part(0, &name) || len(name) != len(decode.Key{}) || !part(1, &first) {
		return
	}
	var scope decode.ElementID
	if private {
		var named []byte
		if !part(3, &named) || len(named) != len(scope) || decode.ElementID(named) == scope {
			return
		}
		scope = decode.ElementID(named)
	}
	if o.Kind == sealedKind || o.Kind == privateKind {
		var outside body
		if part(2, &second) && len(first) == 12 && b.CBOR.Unmarshal(o.RawBody, &outside) == nil && len(outside.Mutations) == 0 {
			o.Sealed = &SealedBody{Epoch: s.epoch(scope, decode.Key(name)), Nonce: first, ciphertext: second}
			b.unseal(o)
		}
		return
	}
	flag := args[uint64(2)]
	if len(flag) != 1 || flag[0]&^1 != 0xf4 || len(first)%envelopeBytes != 0 {
		return
	}
	beginsLasting := bytes.Equal(args[uint64(4)], []byte{0xf5})
	x := &keyShare{Begins: flag[0] == 0xf5 || beginsLasting, Envelopes: map[decode.Key][]byte{}, opens: map[decode.Key]bool{}}
	for e := range slices.Chunk(first, envelopeBytes) {
		if n := len(x.To); n > 0 && bytes.Compare(x.To[n-1][:], e[:32]) >= 0 {
			return
		}
		x.To, x.Envelopes[decode.Key(e)] = append(x.To, decode.Key(e)), e[32:]
	}
	o.KeyShare, x.Epoch = x, s.epoch(scope, decode.Key(name))
	x.Epoch.Shares = append(x.Epoch.Shares, o)
	for i := 0; i < len(x.To) && x.Epoch.Key == nil; i++ {
		b.ShareGivesKey(o, x.To[i])
	}
}

// ShareGivesKey reports whether a key share has an envelope that gives an identity the key of its epoch.
func (b *History) ShareGivesKey(o *Operation, who decode.Key) bool {
	x := o.KeyShare
	if x.Envelopes[who] == nil {
		return false
	}
	seed, known := b.Seeds[who]
	opens, tried := x.opens[who]
	if tried || !known {
		return opens
	}
	info := slices.Concat([]byte("lgos-envelope-1"), o.Header.Space, x.Epoch.Name[:])
	if x.Epoch.Private() {
		info = append(info, x.Epoch.Scope[:]...)
	}
	data, err := hpke.Open(b.exchangeKey(seed), hpke.HKDFSHA256(), hpke.AES128GCM(), info, x.Envelopes[who])
	x.opens[who] = err == nil && sha256.Sum256(append([]byte("lgos-epoch-1"), data...)) == x.Epoch.Name
	if x.opens[who] {
		x.Epoch.Key = data
	}
	return x.opens[who]
}

// exchangeKey returns the key that opens an identity's envelopes. Deriving it costs as much as opening one.
func (b *History) exchangeKey(seed decode.Key) hpke.PrivateKey {
	if b.exchangeKeys[seed] == nil {
		private, err := hpke.DHKEM(ecdh.X25519()).NewPrivateKey(X25519Scalar(seed))
		if err != nil {
			panic(err)
		}
		b.exchangeKeys[seed] = private
	}
	return b.exchangeKeys[seed]
}

// X25519Scalar derives the X25519 private key of an identity from its seed (RFC 8032 §5.1.5).
func X25519Scalar(seed decode.Key) []byte {
	h := sha512.Sum512(seed[:])
	return h[:32]
}

// unseal replaces a sealed operation's kind and body with the decrypted ones, once the key is known. The plaintext must
// be a valid body of a kind that changes only the graph.
func (b *History) unseal(o *Operation) {
	x := o.Sealed
	if x == nil || x.tried || x.Epoch.Key == nil {
		return
	}
	x.tried = true
	plain, holes := b.fillSkeleton(o.Plaintext(), o.DecryptedPayloads(o.Payloads))
	var inside body
	if plain == nil || decode.IsCanonical(plain) != nil || b.CBOR.Unmarshal(decode.NumberedFields(plain), &inside) != nil ||
		len(inside.Mutations) > MaxMutations || b.bodyError(plain, &inside) != "" {
		return
	}
	if kind := b.Vocabulary.Kinds[inside.Kind]; kind.Sealable || kind.SealsArgs && len(inside.Mutations) == 0 {
		x.Opened, o.Kind, o.Header.Schema = true, inside.Kind, uint64(kind.Schema)
		o.RawBody, o.Args, o.Reading = decode.NumberedFields(plain), decode.NumberedFields(inside.Args), nil
		o.Holes = holes
	}
}

// Plaintext decrypts the body of a sealed operation, without its payloads. It returns nil if the key is not known, or does not fit.
func (o *Operation) Plaintext() []byte {
	x := o.Sealed
	if x == nil || x.Epoch.Key == nil {
		return nil
	}
	plain, err := x.Epoch.aead().Open(nil, x.Nonce, x.ciphertext, slices.Concat([]byte("lgos-box-1"), o.Header.Space, o.Header.Device))
	if err != nil {
		return nil
	}
	return plain
}

// aead returns the cipher of an epoch whose key is known.
func (e *KeyEpoch) aead() cipher.AEAD {
	block, err := aes.NewCipher(e.Key)
	if err != nil {
		panic(err)
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		panic(err)
	}
	return gcm
}

// HasKey reports whether one of some key shares gives an identity the key of an epoch.
func (b *History) HasKey(who decode.Key, e *KeyEpoch, among func(share *Operation) bool) bool {
	return slices.ContainsFunc(e.Shares, func(o *Operation) bool { return among(o) && b.ShareGivesKey(o, who) })
}

// HasEpochKey is HasKey for the shares in a set.
func (b *History) HasEpochKey(members container.Bitset, who decode.Key, e *KeyEpoch) bool {
	return b.HasKey(who, e, func(o *Operation) bool { return o.Index >= 0 && members.Has(o.Index) })
}

// MayRead reports whether an operation is not sealed, or any known share gives an identity its key.
func (b *History) MayRead(who decode.Key, o *Operation) bool {
	return o.Sealed == nil || b.HasKey(who, o.Sealed.Epoch, func(*Operation) bool { return true })
}

// ExposingShare returns a share of an epoch that an identity made or could open if it fetched it, or nil. The envelopes of honest
// hosts are not opened, since the checker confidentiality does that. Nobody can fetch a share that its host never saved.
func (b *History) ExposingShare(who decode.Key, e *KeyEpoch) *Operation {
	for i, o := range e.Shares {
		isMaker := o.Honest && o.Signer == who || i == 0 && o.Author == who
		isRecipient := o.KeyShare.Envelopes[who] != nil && (o.Honest && o.saved || !o.Honest && b.ShareGivesKey(o, who))
		if isMaker || isRecipient {
			return o
		}
	}
	return nil
}

// CanRead reports whether an operation is not sealed, or a set of operations gives an identity its key.
func (b *History) CanRead(members container.Bitset, who decode.Key, o *Operation) bool {
	return o.Sealed == nil || b.HasEpochKey(members, who, o.Sealed.Epoch)
}

// StateSeenBy is StateFor with the keys that the set gives to an identity.
func (k *OpSet) StateSeenBy(who decode.Key, r truth.Release, void []byte) *ReferenceState {
	hasKey := func(e *KeyEpoch) bool { return k.Space.history.HasEpochKey(k.Members, who, e) }
	return k.StateFor(r, void, slices.DeleteFunc(slices.Clone(k.Space.Epochs), hasKey)...)
}
