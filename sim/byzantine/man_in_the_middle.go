package byzantine

import (
	"bytes"
	"crypto/sha256"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Interceptor is a signaling service, or a relaying neighbour, that attempts a man-in-the-middle attack. It puts the
// fingerprint of its own certificate into every offer and answer that it relays (SEC-4).
type Interceptor struct {
	Replay bool `yaml:"replay,omitempty"` // instead, swap an answer for one from before its recipient restarted
}

func (*Interceptor) Kind() string { return "interceptor" }

func (s *Interceptor) Lies() []string {
	if s.Replay {
		return []string{"replayed answer"}
	}
	return []string{"swapped fingerprint"}
}

func (s *Interceptor) newStrategy() strategy {
	if s.Replay {
		return answerReplayer{first: map[answerKey][]byte{}}
	}
	return interceptor{}
}

// Serve implements Servant.
func (s *Interceptor) Serve(env Env) func(uint32) sim.Process {
	return wrapService(env, s.newStrategy)
}

func (s *Interceptor) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, s.newStrategy)
}

type interceptor struct{ honest }

func (interceptor) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	conn, f := l.relayedSignal(e)
	if f == nil || f.Type == step.Rollback {
		return false
	}
	own := sha256.Sum256(l.env.Identity[:])
	f.SDP = bytes.Clone(f.SDP)
	if _, value, found := bytes.Cut(f.SDP, []byte("a=fingerprint:sha-256 ")); found {
		copy(value, bytes.ReplaceAll(fmt.Appendf(nil, "% X", own), []byte(" "), []byte(":")))
	} else {
		copy(f.SDP, own[:]) // release 3 sends no SDP, and begins with what stands for its fingerprint
	}
	sendByzantine(conn, "swapped fingerprint", f, out)
	return true
}

// answerReplayer uses the fact that session numbers restart at each boot.
type answerReplayer struct {
	honest
	first map[answerKey][]byte // the first description that it relayed
}

type answerKey struct {
	from    step.Addr
	session step.Conn
}

func (s answerReplayer) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	conn, f := l.relayedSignal(e)
	if f == nil || f.Type != step.Answer {
		return false
	}
	k := answerKey{f.Peer, f.Session}
	if s.first[k] == nil {
		s.first[k] = bytes.Clone(f.SDP)
	}
	if bytes.Equal(f.SDP, s.first[k]) {
		return false
	}
	f.SDP = s.first[k]
	sendByzantine(conn, "replayed answer", f, out)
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
