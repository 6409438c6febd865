package decode

import (
	"crypto/sha256"
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// SessionDescription identifies an offer or an answer.
type SessionDescription struct {
	from, to sim.HostID
	kind     step.SDPType
	session  step.Conn
	digest   Key // of all its bytes
}

// Description returns the session description that a signal carries between two hosts.
func (x *Signal) Description(from, to sim.HostID) SessionDescription {
	return SessionDescription{from: from, to: to, kind: x.Kind, session: x.Session, digest: sha256.Sum256(x.Sdp)}
}

// Text returns the SDP of a signal, which follows a nonce of 32 bytes and its length in 2. Release 3 sends none.
func (x *Signal) Text() []byte {
	if len(x.Sdp) < 34 {
		return nil
	}
	return x.Sdp[34:min(len(x.Sdp), 34+int(binary.BigEndian.Uint16(x.Sdp[32:])))]
}

// Signal is a decoded signaling frame.
type Signal struct {
	Carried bool
	Peer    sim.HostID
	Kind    step.SDPType
	Session step.Conn
	Sdp     []byte
}

// Signal reads the fields of a signaling frame.
func (f *Frame) Signal() Signal {
	return Signal{
		Carried: f.Number(0) == 1, Peer: sim.HostID(f.Number(0)), Kind: step.SDPType(f.Number(0)),
		Session: step.Conn(f.Number(0)), Sdp: f.Take(f.Number(0)),
	}
}
