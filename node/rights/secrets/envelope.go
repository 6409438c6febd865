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

// Envelopes are HPKE in base mode (RFC 9180, the suite of A.1), and boxes AES-256-GCM: WebCrypto has all parts of both. They go to the
// identity's own key as X25519, by the map of RFC 7748 §4.1, so that whoever can be granted a role can be given a key. That one key may
// serve both is Thormarker's result ("On using the same key pair for Ed25519 and an X25519 based KEM", 2021).
const exchange = hpke.KEM_X25519_HKDF_SHA256

func suite() hpke.Suite { return hpke.NewSuite(exchange, hpke.KDF_HKDF_SHA256, hpke.AEAD_AES128GCM) }

// dataKey is the key of an epoch.
type dataKey [32]byte

func (k *dataKey) epoch() op.Epoch { return sha256.Sum256(append([]byte("lgos-epoch-1"), k[:]...)) }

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

// Shares drafts the operations that give a data key to identities, ascending: as many as it takes. Where the first one begins the
// epoch, it says so. An identity that is no point of the curve, or one of small order, gets an envelope of zeros.
func Shares(space op.SpaceID, key [32]byte, to []op.Key, begins bool, random io.Reader) (drafts []op.Draft) {
	epoch := (*dataKey)(&key).epoch()
	info := envelopeInfo(space, epoch)
	for some := range slices.Chunk(to, op.MaxEnvelopes) {
		s := op.Share{Epoch: epoch, Begins: begins && drafts == nil, Envelopes: make([]byte, len(some)*op.EnvelopeBytes)}
		for i, who := range some {
			envelope := s.Envelopes[i*op.EnvelopeBytes:]
			copy(envelope, who[:])
			if point, err := new(edwards25519.Point).SetBytes(who[:]); err == nil {
				copy(envelope[len(who):], wrap(point.BytesMontgomery(), info, nil, key[:], random))
			}
		}
		drafts = append(drafts, op.Draft{Kind: op.KeysShare, Args: s.Args()})
	}
	return drafts
}

// opened is the data key in an envelope, if it is the epoch's.
func opened(private kem.PrivateKey, space op.SpaceID, epoch op.Epoch, envelope []byte) *dataKey {
	key := unwrap(private, envelopeInfo(space, epoch), nil, envelope)
	if len(key) != len(dataKey{}) || (*dataKey)(key).epoch() != epoch {
		return nil
	}
	return (*dataKey)(key)
}

func envelopeInfo(space op.SpaceID, epoch op.Epoch) []byte {
	return slices.Concat([]byte("lgos-envelope-1"), space[:], epoch[:])
}

// boxData binds a box to its space and its signer: nobody passes another's off as her own.
func boxData(space op.SpaceID, device op.Key) []byte {
	return slices.Concat([]byte("lgos-box-1"), space[:], device[:])
}

// exchangeKey is the X25519 key of an identity: its scalar (RFC 8032 §5.1.5).
func exchangeKey(identity ed25519.PrivateKey) kem.PrivateKey {
	h := sha512.Sum512(identity.Seed())
	private, err := exchange.Scheme().UnmarshalBinaryPrivateKey(h[:32])
	if err != nil {
		panic(err)
	}
	return private
}

// wrap is HPKE's single-shot Seal: the encapsulated key, then the ciphertext. It is nil for a public key of small order.
func wrap(public, info, aad, plaintext []byte, random io.Reader) []byte {
	to, err := exchange.Scheme().UnmarshalBinaryPublicKey(public)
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

// unwrap undoes it, or is nil.
func unwrap(private kem.PrivateKey, info, aad, wrapped []byte) []byte {
	n := exchange.Scheme().CiphertextSize()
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
