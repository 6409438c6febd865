package overlay

import (
	"crypto/ed25519"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// SDPBytes is the size of a data channel's session description with one candidate of each type, as pion writes it. It
// begins with the fingerprint of the certificate that DTLS will accept. The rest is up to the browser and is left blank.
const SDPBytes = 1350

// Address ties peers' addresses to their keys: a step.Addr stands for a public key, like a libp2p peer id. Whoever
// relays a session description could substitute its own fingerprint and become a man in the middle (RFC 8827, 9.1), so
// each description is signed with this key (SEC-4).
type Address struct {
	Key   ed25519.PrivateKey     // the node's own
	KeyOf func(step.Addr) op.Key // zero for an unassigned address

	// Where no table of keys exists, KeyOf is nil, and each description carries its sender's key and certificate.
	Issuer      op.Key // the key that assigns addresses
	Self        step.Addr
	Certificate []byte // from Certify, for Self and Key
}

// Certify returns the issuer's statement that an address belongs to a key.
func Certify(issuer ed25519.PrivateKey, addr step.Addr, key op.Key) []byte {
	return ed25519.Sign(issuer, certifiedBytes(addr, key))
}

// Certified reports whether a certificate ties an address to a key.
func Certified(issuer op.Key, addr step.Addr, key op.Key, certificate []byte) bool {
	return ed25519.Verify(issuer[:], certifiedBytes(addr, key), certificate)
}

func certifiedBytes(addr step.Addr, key op.Key) []byte {
	return append(binary.BigEndian.AppendUint32([]byte("lgos-address-1"), uint32(addr)), key[:]...)
}

// answer returns the answer to a verified offer.
func (s *Signaler) answer(offer *wire.Signal, out *step.Effects) *wire.Signal {
	return s.fillAndSign(&wire.Signal{Peer: offer.Peer, Type: step.Answer, Session: offer.Session}, offer.SDP[:len(s.fingerprint)], out)
}

// fillAndSign fills in a signal's session description and appends the signature.
func (s *Signaler) fillAndSign(f *wire.Signal, offered []byte, out *step.Effects) *wire.Signal {
	f.SDP = make([]byte, SDPBytes, SDPBytes+ed25519.SignatureSize)
	copy(f.SDP, s.fingerprint[:])
	f.SDP = append(f.SDP, ed25519.Sign(s.address.Key, signedBytes(f, s.address.KeyOf(f.Peer), offered))...)
	out.Cost += op.CostSign
	return f
}

// verify reports whether a relayed description was signed by its sender and is addressed to this node.
func (s *Signaler) verify(f *wire.Signal, out *step.Effects) bool {
	sender := s.address.KeyOf(f.Peer)
	out.Cost += op.CostVerify
	if len(f.SDP) > SDPBytes && sender != (op.Key{}) && ed25519.Verify(sender[:], signedBytes(f, op.KeyOf(s.address.Key), s.fingerprint[:]), f.SDP[SDPBytes:]) {
		return true
	}
	n := out.Note(step.NoteDropped)
	n.Text, n.N = "a description that its sender did not sign", int64(len(f.SDP)) // names no peer: anyone may have forged it
	return false
}

// signedBytes returns the bytes that a description's signature covers. An answer is bound to the offered fingerprint,
// because session numbers restart at each boot.
func signedBytes(f *wire.Signal, to op.Key, offered []byte) []byte {
	if f.Type == step.Offer {
		offered = nil
	}
	return slices.Concat([]byte("lgos-sdp-1"), to[:], binary.BigEndian.AppendUint64([]byte{byte(f.Type)}, uint64(f.Session)), offered, f.SDP[:SDPBytes])
}
