package byzantine

import (
	"bytes"
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Interceptor is a signaling service, or a relaying neighbour, that attempts a man-in-the-middle attack. It puts the
// fingerprint of its own certificate into every offer and answer that it relays (SEC-4).
type Interceptor struct{}

func (*Interceptor) Kind() string { return "interceptor" }

func (*Interceptor) Lies() []string { return []string{"swapped fingerprint"} }

// Serve implements Servant.
func (*Interceptor) Serve(env Env) func(uint32) sim.Process {
	return wrapService(env, func() strategy { return interceptor{} })
}

func (*Interceptor) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return interceptor{} })
}

type interceptor struct{ honest }

func (interceptor) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	conn, f := l.relayedSignal(e)
	if f == nil || f.Type == step.Rollback {
		return false
	}
	own := sha256.Sum256(l.env.Identity[:])
	f.SDP = bytes.Clone(f.SDP)
	copy(f.SDP, own[:])
	sendByzantine(conn, "swapped fingerprint", f, out)
	return true
}

// relayedSignal returns the signal that an effect relays, or nil.
func (l *wrapper) relayedSignal(e step.Effect) (step.Conn, *wire.Signal) {
	if s, ok := e.(*step.Send); ok && wire.Class(s.Bytes) == wire.ClassSignal {
		if f := l.decode(s.Bytes).(*wire.Signal); f.Carried {
			return s.Conn, f
		}
	}
	return 0, nil
}
