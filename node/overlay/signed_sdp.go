package overlay

import (
	"crypto/ed25519"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// A signal holds a signed description: a body, and the sender's signature of it. The body is
//
//	nonce (32 bytes) | length of the SDP (2, big-endian) | SDP | trailer
//
// The nonce is new at each boot. Where addresses have certificates, the trailer is the sender's key and certificate.
// Otherwise it is zeros that fill the body up to SDPBytes, or nothing in an answer with SDP, which release 3 is never sent.
//
// Release 3 sends no SDP, so its body is the nonce and zeros. It accepts any signed body of exactly SDPBytes. One signal
// therefore serves both releases, and a relay has no weaker form to choose: to remove the SDP is to break the signature.
//
// The signature also covers the type, the session number, the recipient and, in an answer, the offer's nonce. A signal holds at most
// 4,096 bytes, which leaves 3,902 for the SDP. A longer one loses candidates: first RTCP, then TCP, host, and reflexive and relayed
// ones.
const (
	nonceBytes     = 32
	headerBytes    = nonceBytes + 2
	certifiedBytes = ed25519.PublicKeySize + ed25519.SignatureSize // a trailer with a certificate

	// maxSDP is the longest SDP that fits a signal.
	maxSDP = wire.MaxSDP - headerBytes - certifiedBytes - ed25519.SignatureSize
)

// SDPBytes is the size of the body of a signed description in release 3. It is that of a data channel's session
// description with one candidate of each type, as pion writes it.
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
	return ed25519.Sign(issuer, addressStatement(addr, key))
}

// Certified reports whether a certificate ties an address to a key.
func Certified(issuer op.Key, addr step.Addr, key op.Key, certificate []byte) bool {
	return ed25519.Verify(issuer[:], addressStatement(addr, key), certificate)
}

func addressStatement(addr step.Addr, key op.Key) []byte {
	return append(binary.BigEndian.AppendUint32([]byte("lgos-address-1"), uint32(addr)), key[:]...)
}

// UseEd25519 replaces op.StandardEd25519 for signed descriptions.
func (s *Signaler) UseEd25519(e op.Ed25519) { s.ed25519 = e }

// sign fills in a signal's signed description. An answer needs the nonce of its offer. sign reports whether the SDP fits.
func (s *Signaler) sign(f *wire.Signal, sdp string, offered []byte, out *step.Effects) bool {
	if sdp = dropCandidates(sdp, maxSDP); len(sdp) > maxSDP {
		n := out.Note(step.NoteDropped)
		n.Text, n.N = "a local description that is too long for a signal", int64(len(sdp))
		return false
	}
	body := make([]byte, 0, max(SDPBytes, headerBytes+len(sdp)+certifiedBytes)+ed25519.SignatureSize)
	body = append(binary.BigEndian.AppendUint16(append(body, s.nonce[:]...), uint16(len(sdp))), sdp...)
	var parties []byte
	if a := &s.address; a.KeyOf == nil {
		own := op.KeyOf(a.Key)
		body, parties = append(append(body, own[:]...), a.Certificate...), a.certifiedParties(a.Self, f.Peer)
	} else {
		parties = listedParties(a.KeyOf(f.Peer))
		if mayReachRelease3 := f.Type == step.Offer || sdp == ""; mayReachRelease3 {
			body = body[:max(len(body), SDPBytes)]
		}
	}
	f.SDP = append(body, s.ed25519.Sign(s.address.Key, signedBytes(f, parties, offered, body))...)
	out.Cost += op.CostSign
	return true
}

// verify reports whether a relayed description was signed by its sender and is addressed to this node, and returns its
// SDP. That is empty if either end is of release 3.
func (s *Signaler) verify(f *wire.Signal, out *step.Effects) (sdp string, ok bool) {
	out.Cost += op.CostVerify
	if d, ok := s.split(f.SDP); ok {
		sender, parties := s.address.sender(f.Peer, &d, out)
		if sender != (op.Key{}) && s.ed25519.Verify(sender[:], signedBytes(f, parties, s.nonce[:], d.body), d.signature) {
			return string(d.sdp), true
		}
	}
	n := out.Note(step.NoteDropped)
	n.Text, n.N = "a description that its sender did not sign", int64(len(f.SDP)) // names no peer: anyone may have forged it
	return "", false
}

// signedDescription holds the parts of a signal's description. The SDP and the trailer are parts of the body.
type signedDescription struct{ body, sdp, trailer, signature []byte }

// split parses a signed description, and reports whether it is well-formed.
func (s *Signaler) split(b []byte) (d signedDescription, ok bool) {
	end := len(b) - ed25519.SignatureSize
	if end < headerBytes {
		return d, false
	}
	d.body, d.signature = b[:end], b[end:]
	if !s.negotiate {
		return d, end == SDPBytes
	}
	n := headerBytes + int(binary.BigEndian.Uint16(b[nonceBytes:]))
	if n > end {
		return d, false
	}
	d.sdp, d.trailer = b[headerBytes:n], b[n:end]
	return d, true
}

// sender returns the key of a description's sender, or zero if there is none, and the parties that it must have signed.
// Release 3 has no certificates, so a description with one must have SDP.
func (a *Address) sender(from step.Addr, d *signedDescription, out *step.Effects) (key op.Key, parties []byte) {
	if a.KeyOf != nil {
		return a.KeyOf(from), listedParties(op.KeyOf(a.Key))
	}
	if len(d.sdp) == 0 || len(d.trailer) != certifiedBytes {
		return op.Key{}, nil
	}
	out.Cost += op.CostVerify
	if key = op.Key(d.trailer); !Certified(a.Issuer, from, key, d.trailer[len(key):]) {
		return op.Key{}, nil
	}
	return key, a.certifiedParties(from, a.Self)
}

// listedParties returns the start of the signed bytes where a table lists the keys.
func listedParties(to op.Key) []byte { return append([]byte("lgos-sdp-1"), to[:]...) }

// certifiedParties returns the start of the signed bytes where a dialer knows only the address of its peer.
func (a *Address) certifiedParties(from, to step.Addr) []byte {
	b := append([]byte("lgos-sdp-2"), a.Issuer[:]...)
	return binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(b, uint32(from)), uint32(to))
}

// signedBytes returns the bytes that a description's signature covers. An answer is bound to its offer by the session
// number and, because those restart at each boot, by the offer's nonce.
func signedBytes(f *wire.Signal, parties, offered, body []byte) []byte {
	if f.Type == step.Offer {
		offered = nil
	}
	return slices.Concat(parties, binary.BigEndian.AppendUint64([]byte{byte(f.Type)}, uint64(f.Session)), offered, body)
}
