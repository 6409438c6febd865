//go:build wasip1

// Package ed25519 replaces crypto/ed25519 in a compiled node. It leaves the arithmetic to the host, as a page leaves it
// to WebCrypto. The results are the same.
package ed25519

import (
	"crypto/ed25519"
	"unsafe"
)

type (
	PrivateKey = ed25519.PrivateKey
	PublicKey  = ed25519.PublicKey
	Options    = ed25519.Options
)

const (
	PublicKeySize  = ed25519.PublicKeySize
	PrivateKeySize = ed25519.PrivateKeySize
	SignatureSize  = ed25519.SignatureSize
	SeedSize       = ed25519.SeedSize
)

//go:wasmimport lgos ed25519_key
//go:noescape
func hostKey(seed, key unsafe.Pointer)

//go:wasmimport lgos ed25519_sign
//go:noescape
func hostSign(key, message unsafe.Pointer, length uint32, signature unsafe.Pointer)

//go:wasmimport lgos ed25519_verify
//go:noescape
func hostVerify(key, message unsafe.Pointer, length uint32, signature unsafe.Pointer) uint32

func first(b []byte) unsafe.Pointer { return unsafe.Pointer(unsafe.SliceData(b)) }

// NewKeyFromSeed is ed25519.NewKeyFromSeed.
func NewKeyFromSeed(seed []byte) PrivateKey {
	if len(seed) != SeedSize {
		panic("ed25519: bad seed length")
	}
	key := make(PrivateKey, PrivateKeySize)
	hostKey(first(seed), first(key))
	return key
}

// Sign is ed25519.Sign.
func Sign(key PrivateKey, message []byte) []byte {
	if len(key) != PrivateKeySize {
		panic("ed25519: bad private key length")
	}
	signature := make([]byte, SignatureSize)
	hostSign(first(key), first(message), uint32(len(message)), first(signature))
	return signature
}

// Verify is ed25519.Verify.
func Verify(key PublicKey, message, signature []byte) bool {
	if len(key) != PublicKeySize {
		panic("ed25519: bad public key length")
	}
	return len(signature) == SignatureSize && hostVerify(first(key), first(message), uint32(len(message)), first(signature)) == 1
}

// VerifyWithOptions is ed25519.VerifyWithOptions.
func VerifyWithOptions(key PublicKey, message, signature []byte, o *Options) error {
	return ed25519.VerifyWithOptions(key, message, signature, o)
}
