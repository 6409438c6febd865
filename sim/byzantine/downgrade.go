package byzantine

import (
	"bytes"
	"crypto/ed25519"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Downgrader is a signaling service, or a relaying neighbour, that tries to make two honest nodes settle on an older
// protocol. It makes the first dial between two nodes fail, in the hope of a fallback. Before a later description it
// sends a Hello for protocol 1, an altered copy and a copy in the form of release 3, and after it the description of an
// earlier session, which may be from before an upgrade (SEC-4, VER-4).
type Downgrader struct{}

func (*Downgrader) Kind() string { return "downgrader" }

func (*Downgrader) Lies() []string {
	return []string{"failed dial", "handshake for an old protocol", "altered description", "replayed description"}
}

func newDowngrader() strategy { return &downgrader{first: map[descriptionKey]wire.Signal{}} }

// Serve implements Servant.
func (*Downgrader) Serve(env Env) func(uint32) sim.Process { return wrapService(env, newDowngrader) }

func (*Downgrader) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, newDowngrader)
}

type downgrader struct {
	honest
	first map[descriptionKey]wire.Signal // the first description that it was asked to relay

	// The description that it is relaying in this step.
	conn step.Conn
	key  descriptionKey
}

type descriptionKey struct {
	from, to step.Addr
	kind     step.SDPType
}

func (s *downgrader) input(l *wrapper, in step.Input) step.Input {
	if p, ok := in.(*step.Packet); ok && wire.Class(p.Bytes) == wire.ClassSignal {
		if f, ok := l.decode(p.Bytes).(*wire.Signal); ok {
			s.conn, s.key = p.Conn, descriptionKey{to: f.Peer, kind: f.Type}
		}
	}
	return in
}

func (s *downgrader) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	to, f := l.relayedSignal(e)
	if f == nil || f.Type == step.Rollback {
		return false
	}
	s.key.from = f.Peer
	earlier, seen := s.first[s.key]
	if !seen {
		s.first[s.key] = *f
		if f.Type == step.Offer {
			sendByzantine(s.conn, "failed dial", &wire.Signal{Carried: true, Peer: s.key.to, Type: step.Rollback, Session: f.Session}, out)
			return true
		}
	}
	old := &wire.Hello{Min: wire.V1, Max: wire.V1}
	sendByzantine(to, "handshake for an old protocol", old, out)
	altered := *f
	altered.SDP = bytes.Clone(f.SDP)
	copy(altered.SDP[len(f.SDP)/2:], wire.Append(nil, 0, old))
	sendByzantine(to, "altered description", &altered, out)
	if stripped := withoutSDP(*f); !bytes.Equal(stripped.SDP, f.SDP) {
		sendByzantine(to, "altered description", stripped, out)
	}
	copyEffect(e, out)
	if seen && earlier.Session != f.Session {
		sendByzantine(to, "replayed description", &earlier, out)
	}
	return true
}

// withoutSDP returns a signal as release 3 would have sent it: with zeros between the nonce and the signature.
func withoutSDP(f wire.Signal) *wire.Signal {
	const nonceBytes = 32
	if f.SDP = bytes.Clone(f.SDP); len(f.SDP) > nonceBytes+ed25519.SignatureSize {
		clear(f.SDP[nonceBytes : len(f.SDP)-ed25519.SignatureSize])
	}
	return &f
}
