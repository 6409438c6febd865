package decode

import (
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// SessionDescription is an offer or an answer, as far as a middleman would change it.
type SessionDescription struct {
	from, to    sim.HostID
	kind        step.SDPType
	session     step.Conn
	fingerprint Key
}

func (x *Signal) Description(from, to sim.HostID) SessionDescription {
	d := SessionDescription{from: from, to: to, kind: x.Kind, session: x.Session}
	copy(d.fingerprint[:], x.Sdp)
	return d
}

type Signal struct {
	Carried bool
	Peer    sim.HostID
	Kind    step.SDPType
	Session step.Conn
	Sdp     []byte
}

func (f *Frame) Signal() Signal {
	return Signal{f.Number(0) == 1, sim.HostID(f.Number(0)), step.SDPType(f.Number(0)), step.Conn(f.Number(0)), f.Take(f.Number(0))}
}
