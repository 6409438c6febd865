package setup

import (
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The lengths of the signaling handshake's challenge and response.
const (
	NonceBytes = 32
	ProofBytes = 4 + ed25519.PublicKeySize + 2*ed25519.SignatureSize
)

const proofContext = "lgos-signal-1"

// Proof answers the signaling service's nonce with the node's address, its address key, the certificate of the two and
// a signature of the nonce. The setup must be valid, which Config checks.
func (s *Setup) Proof(nonce []byte) []byte {
	key := ed25519.NewKeyFromSeed(s.AddressSeed)
	public := op.KeyOf(key)
	signature := ed25519.Sign(key, slices.Concat([]byte(proofContext), nonce))
	return slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(s.Address)), public[:], s.Certificate, signature)
}

// CheckProof returns the address that the sender of a proof holds, and the index of its issuer.
func CheckProof(issuers []op.Key, nonce, proof []byte) (addr step.Addr, issuer int, err error) {
	if len(proof) != ProofBytes {
		return 0, 0, fmt.Errorf("the proof has %d bytes, want %d", len(proof), ProofBytes)
	}
	addr, key := step.Addr(binary.BigEndian.Uint32(proof)), op.Key(proof[4:36])
	certificate, signature := proof[36:100], proof[100:]
	issuer = slices.IndexFunc(issuers, func(k op.Key) bool { return overlay.Certified(k, addr, key, certificate) })
	if issuer < 0 {
		return 0, 0, errors.New("this server did not issue the address")
	}
	if !ed25519.Verify(key[:], slices.Concat([]byte(proofContext), nonce), signature) {
		return 0, 0, errors.New("the address key did not sign the nonce")
	}
	return addr, issuer, nil
}
