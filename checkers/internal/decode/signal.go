package decode

import (
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// SessionDescription holds the parts of an offer or an answer that a man in the middle would change.
type SessionDescription struct {
	from, to    sim.HostID
	kind        step.SDPType
	session     step.Conn
	fingerprint Key
}

// Description returns the session description that a signal carries between two hosts.
func (x *Signal) Description(from, to sim.HostID) SessionDescription {
	d := SessionDescription{from: from, to: to, kind: x.Kind, session: x.Session}
	copy(d.fingerprint[:], x.Sdp)
	return d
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
