package secrets

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/sha512"
	"io"
	"slices"

	"filippo.io/edwards25519"
	"github.com/cloudflare/circl/hpke"
	"github.com/cloudflare/circl/kem"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Envelopes use HPKE in base mode (RFC 9180, suite A.1) and boxes use AES-256-GCM; WebCrypto has the primitives for
// both. An envelope is addressed to the identity's own key, mapped to X25519 (RFC 7748 §4.1), so any identity that can
// be granted a role can also receive a key. Thormarker shows that one key pair can serve both purposes ("On using the
// same key pair for Ed25519 and an X25519 based KEM", 2021).
//
//lint:ignore SA1019 the suite is part of the stored format, and no other can be addressed to an Ed25519 key
const kemID = hpke.KEM_X25519_HKDF_SHA256

func suite() hpke.Suite { return hpke.NewSuite(kemID, hpke.KDF_HKDF_SHA256, hpke.AEAD_AES128GCM) }

// dataKey is the key of an epoch.
type dataKey [32]byte

func (k *dataKey) epoch() op.Epoch { return sha256.Sum256(append([]byte("lgos-epoch-1"), k[:]...)) }

// lastingMark ends each key for lasting operations, which leaves 192 random bits. The mark is in the key, and not in its
// shares, so that nobody can have members forward a key for messages by calling it lasting.
const lastingMark = "lasting1"

func (k *dataKey) lasting() bool { return string(k[len(k)-len(lastingMark):]) == lastingMark }

func (k *dataKey) markLasting() { copy(k[len(k)-len(lastingMark):], lastingMark) }

func (k *dataKey) aead() cipher.AEAD {
	block, err := aes.NewCipher(k[:])
	if err != nil {
		panic(err)
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		panic(err)
	}
	return gcm
}

// Shares drafts as many operations as it takes to give a data key to the identities, which must be sorted. If begins is
// set, the first draft is marked as beginning the epoch. An identity that is not a curve point, or has small order,
// gets an envelope of zeros.
func Shares(space op.SpaceID, key [32]byte, to []op.Key, begins bool, random io.Reader) (drafts []op.Draft) {
	return SharesIn(space, op.Scope{}, key, to, begins, random)
}

// SharesIn is Shares for the key of any scope.
func SharesIn(space op.SpaceID, scope op.Scope, secret [32]byte, to []op.Key, begins bool, random io.Reader) (drafts []op.Draft) {
	key := (*dataKey)(&secret)
	id := epochID{scope, key.epoch()}
	info := envelopeInfo(space, id)
	for batch := range slices.Chunk(to, op.MaxEnvelopes) {
		s := op.Share{
			Epoch: id.name, Scope: scope, Begins: begins && drafts == nil, Lasting: key.lasting(),
			Envelopes: make([]byte, len(batch)*op.EnvelopeBytes),
		}
		for i, who := range batch {
			envelope := s.Envelopes[i*op.EnvelopeBytes:]
			copy(envelope, who[:])
			if point, err := new(edwards25519.Point).SetBytes(who[:]); err == nil {
				copy(envelope[len(who):], wrap(point.BytesMontgomery(), info, nil, key[:], random))
			}
		}
		drafts = append(drafts, op.Draft{Kind: s.Kind(), Args: s.Args()})
	}
	return drafts
}

// openEnvelope returns the data key in an envelope, or nil if it cannot be opened or is not the epoch's key.
func openEnvelope(private kem.PrivateKey, space op.SpaceID, id epochID, envelope []byte) *dataKey {
	key := unwrap(private, envelopeInfo(space, id), nil, envelope)
	if len(key) != len(dataKey{}) || (*dataKey)(key).epoch() != id.name {
		return nil
	}
	return (*dataKey)(key)
}

// envelopeInfo binds an envelope to its scope, so that a copy of it gives no key in another.
func envelopeInfo(space op.SpaceID, id epochID) []byte {
	info := slices.Concat([]byte("lgos-envelope-1"), space[:], id.name[:])
	if id.scope.IsZero() {
		return info
	}
	return append(info, id.scope[:]...)
}

// boxAAD returns the associated data that binds a box to its space and signer, so that no device can present another's
// box as its own.
func boxAAD(space op.SpaceID, device op.Key) []byte {
	return slices.Concat([]byte("lgos-box-1"), space[:], device[:])
}

// exchangeKey returns the X25519 private key of an identity: its Ed25519 scalar (RFC 8032 §5.1.5).
func exchangeKey(identity ed25519.PrivateKey) kem.PrivateKey {
	h := sha512.Sum512(identity.Seed())
	private, err := kemID.Scheme().UnmarshalBinaryPrivateKey(h[:32])
	if err != nil {
		panic(err)
	}
	return private
}

// wrap is HPKE's single-shot Seal. It returns the encapsulated key followed by the ciphertext, or nil for a public key
// of small order.
func wrap(public, info, aad, plaintext []byte, random io.Reader) []byte {
	to, err := kemID.Scheme().UnmarshalBinaryPublicKey(public)
	if err != nil {
		return nil
	}
	sender, err := suite().NewSender(to, info)
	if err != nil {
		return nil
	}
	enc, sealer, err := sender.Setup(random)
	if err != nil {
		return nil
	}
	ciphertext, err := sealer.Seal(plaintext, aad)
	if err != nil {
		return nil
	}
	return append(enc, ciphertext...)
}

// unwrap reverses wrap. It returns nil on failure.
func unwrap(private kem.PrivateKey, info, aad, wrapped []byte) []byte {
	n := kemID.Scheme().CiphertextSize()
	receiver, err := suite().NewReceiver(private, info)
	if err != nil || len(wrapped) < n {
		return nil
	}
	opener, err := receiver.Setup(wrapped[:n:n])
	if err != nil {
		return nil
	}
	plaintext, err := opener.Open(wrapped[n:], aad)
	if err != nil {
		return nil
	}
	return plaintext
}
