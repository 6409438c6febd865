package overlay

import (
	"crypto/ed25519"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// SDPBytes is the size of a data channel's description with a candidate of each kind, as pion writes it. It begins with the fingerprint
// of the certificate that DTLS will accept. The rest is the browser's business, and is left blank.
const SDPBytes = 1350

// Address is what a peer is known by: a step.Addr is short for a public key, as a peer id of libp2p is. Whoever carries a description
// could put his own fingerprint into it and sit in the middle (RFC 8827, 9.1); so each is signed with this key (SEC-4).
type Address struct {
	Key   ed25519.PrivateKey     // the node's own
	KeyOf func(step.Addr) op.Key // zero where the address is nobody's
}

// answer makes the answer to an authentic offer.
func (s *Signaler) answer(offer *wire.Signal, out *step.Effects) *wire.Signal {
	return s.describe(&wire.Signal{Peer: offer.Peer, Type: step.Answer, Session: offer.Session}, offer.SDP[:len(s.fingerprint)], out)
}

// describe fills in the description of a signal, then its signature.
func (s *Signaler) describe(f *wire.Signal, offered []byte, out *step.Effects) *wire.Signal {
	f.SDP = make([]byte, SDPBytes, SDPBytes+ed25519.SignatureSize)
	copy(f.SDP, s.fingerprint[:])
	f.SDP = append(f.SDP, ed25519.Sign(s.address.Key, described(f, s.address.KeyOf(f.Peer), offered))...)
	out.Cost += op.CostSign
	return f
}

// authentic tells whether a description that was carried here is its sender's, and meant for this node.
func (s *Signaler) authentic(f *wire.Signal, out *step.Effects) bool {
	sender := s.address.KeyOf(f.Peer)
	out.Cost += op.CostVerify
	if len(f.SDP) > SDPBytes && sender != (op.Key{}) && ed25519.Verify(sender[:], described(f, op.KeyOf(s.address.Key), s.fingerprint[:]), f.SDP[SDPBytes:]) {
		return true
	}
	n := out.Note(step.NoteDropped)
	n.Text, n.N = "a description that its sender did not sign", int64(len(f.SDP)) // nobody is named: it may be anybody's doing
	return false
}

// described is what is signed. An answer is bound to the fingerprint that was offered, since each life counts its sessions anew.
func described(f *wire.Signal, to op.Key, offered []byte) []byte {
	if f.Type == step.Offer {
		offered = nil
	}
	return slices.Concat([]byte("lgos-sdp-1"), to[:], binary.BigEndian.AppendUint64([]byte{byte(f.Type)}, uint64(f.Session)), offered, f.SDP[:SDPBytes])
}
