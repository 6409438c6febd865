package messenger

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hkdf"
	"crypto/sha256"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The body of a direct frame is the sender's element, the receiver's element, a nonce and an AES-256-GCM ciphertext. Each
// ordered pair of endpoints has a key of its own, by HKDF from the X25519 secret of the keys that both have signed into the
// graph. So a frame also proves its sender, and nobody's leaving calls for new keys. WebCrypto has all three primitives.
const (
	idBytes     = len(op.Element{})
	nonceBytes  = 12
	headerBytes = 2*idBytes + nonceBytes

	maxCachedKeys = 256
)

// Labels of the derivation, so that a frame of one topic cannot pass for one of another between the same endpoints.
const (
	mediaKeys   = "lgos-messenger-1" // voice between streams, and files between devices
	captionKeys = "lgos-captions-1"
)

// crypto seals and opens frames, and caches the results of scalar multiplications.
type crypto struct {
	label   string
	nonces  *rand.ChaCha8 // random, since the keys of devices outlive any counter
	private map[[32]byte]*ecdh.PrivateKey
	ciphers map[direction]cipher.AEAD // nil for a key of small order
}

// direction identifies the key of the frames from one endpoint to another.
type direction struct{ from, to endpoint }

func newCrypto(label string, secret [32]byte) *crypto {
	return &crypto{label: label, nonces: rand.NewChaCha8(secret), private: map[[32]byte]*ecdh.PrivateKey{}, ciphers: map[direction]cipher.AEAD{}}
}

func (c *crypto) privateKey(secret [32]byte, out *step.Effects) *ecdh.PrivateKey {
	if c.private[secret] == nil {
		if len(c.private) == maxCachedKeys {
			clear(c.private)
		}
		out.Cost += op.CostEnvelope / 2
		c.private[secret] = must(ecdh.X25519().NewPrivateKey(secret[:]))
	}
	return c.private[secret]
}

// cipherFor returns the cipher of a direction, given one end's private key and the other's public key, or nil.
func (c *crypto) cipherFor(d direction, own *ecdh.PrivateKey, peer publicKey, out *step.Effects) cipher.AEAD {
	aead, cached := c.ciphers[d]
	if cached {
		return aead
	}
	if len(c.ciphers) == maxCachedKeys {
		clear(c.ciphers)
	}
	out.Cost += op.CostEnvelope / 2
	if shared, err := own.ECDH(must(ecdh.X25519().NewPublicKey(peer[:]))); err == nil {
		info := c.label + string(d.from.element[:]) + string(d.to.element[:])
		aead = must(cipher.NewGCM(must(aes.NewCipher(must(hkdf.Key(sha256.New, shared, nil, info, 32))))))
	}
	c.ciphers[d] = aead
	return aead
}

// seal returns the body of a frame, or nil if the receiver's key is unusable. own is the sender's key.
func (c *crypto) seal(d direction, own *ecdh.PrivateKey, plaintext []byte, out *step.Effects) []byte {
	aead := c.cipherFor(d, own, d.to.key, out)
	if aead == nil {
		return nil
	}
	var nonce [nonceBytes]byte
	must(c.nonces.Read(nonce[:]))
	chargeBytes(len(plaintext), out)
	return aead.Seal(slices.Concat(d.from.element[:], d.to.element[:], nonce[:]), nonce[:], plaintext, nil)
}

// open returns the plaintext of a body that has a header, or nil. own is the receiver's key.
func (c *crypto) open(d direction, own *ecdh.PrivateKey, body []byte, out *step.Effects) []byte {
	aead := c.cipherFor(d, own, d.from.key, out)
	if aead == nil {
		return nil
	}
	chargeBytes(len(body), out)
	plaintext, _ := aead.Open(nil, body[2*idBytes:headerBytes], body[headerBytes:], nil)
	return plaintext
}

// endsOf returns the elements that a body names as its sender and its receiver. They are zero if it is too short.
func endsOf(body []byte) (from, to op.Element) {
	if len(body) < headerBytes {
		return from, to
	}
	return op.Element(body), op.Element(body[idBytes:])
}

// chargeBytes adds the CPU time for hashing or encrypting some bytes to a step.
func chargeBytes(n int, out *step.Effects) {
	for ; n > 0; n -= 1 << 10 {
		out.Cost += op.CostHashKB
	}
}

// must is for calls that fail only on arguments of the wrong length.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
