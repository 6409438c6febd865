package op

import "crypto/ed25519"

// Ed25519 has the functions of crypto/ed25519, and must return exactly what they do. With it, a simulation lets its nodes
// share their results. A node's effects and costs do not depend on it.
type Ed25519 interface {
	NewKeyFromSeed(seed []byte) ed25519.PrivateKey
	Sign(key ed25519.PrivateKey, message []byte) []byte
	Verify(key ed25519.PublicKey, message, signature []byte) bool
}

// StandardEd25519 calls crypto/ed25519.
type StandardEd25519 struct{}

// NewKeyFromSeed implements Ed25519.
func (StandardEd25519) NewKeyFromSeed(seed []byte) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(seed)
}

// Sign implements Ed25519.
func (StandardEd25519) Sign(key ed25519.PrivateKey, message []byte) []byte {
	return ed25519.Sign(key, message)
}

// Verify implements Ed25519.
func (StandardEd25519) Verify(key ed25519.PublicKey, message, signature []byte) bool {
	return ed25519.Verify(key, message, signature)
}

// UseEd25519 replaces StandardEd25519 for the store and its nodes. Call it before the store is used, and before Beside.
func (s *Store) UseEd25519(e Ed25519) { s.certs.ed25519 = e }

// Ed25519 returns what the store and its nodes sign and verify with. The store may be nil.
func (s *Store) Ed25519() Ed25519 {
	if s == nil {
		return StandardEd25519{}
	}
	return s.certs.ed25519
}

// Certify returns what the function Certify does.
func (s *Store) Certify(identity ed25519.PrivateKey, device Key) (certificate [64]byte) {
	return [64]byte(s.Ed25519().Sign(identity, certificateMessage(device)))
}
