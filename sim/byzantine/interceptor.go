package byzantine

import (
	"bytes"
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Interceptor is a signaling service, or a neighbour, that wants to sit in the middle: into each offer and answer that it carries it puts the
// fingerprint of a certificate of its own (SEC-4).
type Interceptor struct{}

func (*Interceptor) Kind() string { return "interceptor" }

func (*Interceptor) Lies() []string { return []string{"swapped fingerprint"} }

// Serve implements Servant.
func (*Interceptor) Serve(env Env) func(uint32) sim.Process {
	return serve(env, func() strategy { return interceptor{} })
}

func (*Interceptor) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return interceptor{} })
}

type interceptor struct{ honest }

func (interceptor) effect(l *liar, e step.Effect, out *step.Effects) bool {
	conn, f := l.carried(e)
	if f == nil || f.Type == step.Rollback {
		return false
	}
	own := sha256.Sum256(l.env.Identity[:])
	f.SDP = bytes.Clone(f.SDP)
	copy(f.SDP, own[:])
	say(conn, "swapped fingerprint", f, out)
	return true
}

// carried is the signal that an effect passes on, or nil.
func (l *liar) carried(e step.Effect) (step.Conn, *wire.Signal) {
	if s, ok := e.(*step.Send); ok && wire.Class(s.Bytes) == wire.ClassSignal {
		if f := l.decode(s.Bytes).(*wire.Signal); f.Carried {
			return s.Conn, f
		}
	}
	return 0, nil
}
