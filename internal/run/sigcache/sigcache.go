// Package sigcache spares the nodes and checkers of one run the Ed25519 arithmetic that one of them has already done. Every
// result is that of crypto/ed25519.
package sigcache

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"sync"
)

// Cache has the functions of crypto/ed25519 as methods, and is safe for concurrent use. A nil Cache remembers nothing.
type Cache struct {
	verifiesAll bool
	keys        table[[ed25519.SeedSize]byte, [ed25519.PublicKeySize]byte]
	valid       table[claim, bool]
}

// claim is the SHA-256 of a public key, a signature and a message.
type claim [sha256.Size]byte

// New returns a cache that accepts the signatures that it has made without verifying them.
func New() *Cache { return &Cache{} }

// NewVerifying returns a cache that verifies each signature once, even if it has made it.
func NewVerifying() *Cache { return &Cache{verifiesAll: true} }

// NewKeyFromSeed is ed25519.NewKeyFromSeed.
func (c *Cache) NewKeyFromSeed(seed []byte) ed25519.PrivateKey {
	if c == nil || len(seed) != ed25519.SeedSize {
		return ed25519.NewKeyFromSeed(seed)
	}
	public := c.publicKeyOf([ed25519.SeedSize]byte(seed))
	key := make([]byte, 0, ed25519.PrivateKeySize)
	return append(append(key, seed...), public[:]...)
}

func (c *Cache) publicKeyOf(seed [ed25519.SeedSize]byte) [ed25519.PublicKeySize]byte {
	public, known := c.keys.get(seed)
	if !known {
		copy(public[:], ed25519.NewKeyFromSeed(seed[:])[ed25519.SeedSize:])
		c.keys.put(seed, public)
	}
	return public
}

// Sign is ed25519.Sign.
func (c *Cache) Sign(key ed25519.PrivateKey, message []byte) []byte {
	signature := ed25519.Sign(key, message)
	if c != nil && !c.verifiesAll && c.isGenuine(key) {
		c.valid.put(claimOf(key[ed25519.SeedSize:], message, signature), true)
	}
	return signature
}

// isGenuine reports whether a private key's public half follows from its seed. A forger can join its own seed to another's
// public key. ed25519.Sign takes such a key, and returns an invalid signature.
func (c *Cache) isGenuine(key ed25519.PrivateKey) bool {
	public := c.publicKeyOf([ed25519.SeedSize]byte(key))
	return bytes.Equal(public[:], key[ed25519.SeedSize:])
}

// Verify is ed25519.Verify.
func (c *Cache) Verify(key ed25519.PublicKey, message, signature []byte) bool {
	if c == nil || len(key) != ed25519.PublicKeySize || len(signature) != ed25519.SignatureSize {
		return ed25519.Verify(key, message, signature)
	}
	id := claimOf(key, message, signature)
	valid, known := c.valid.get(id)
	if !known {
		valid = ed25519.Verify(key, message, signature)
		c.valid.put(id, valid)
	}
	return valid
}

// claimOf needs a key and a signature of the right lengths, so that no other three arguments have the same concatenation.
func claimOf(key, message, signature []byte) (id claim) {
	h := sha256.New()
	h.Write(key)
	h.Write(signature)
	h.Write(message)
	h.Sum(id[:0])
	return id
}

// generationSize is the most entries in each of a table's two generations.
const generationSize = 1 << 16

// table is a map that forgets its oldest entries.
type table[K comparable, V any] struct {
	mu         sync.Mutex
	young, old map[K]V
}

func (t *table[K, V]) get(key K) (value V, known bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	value, known = t.young[key]
	if !known {
		value, known = t.old[key]
	}
	return value, known
}

func (t *table[K, V]) put(key K, value V) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.young == nil || len(t.young) == generationSize {
		t.young, t.old = map[K]V{}, t.young
	}
	t.young[key] = value
}
