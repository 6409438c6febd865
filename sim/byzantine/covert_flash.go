package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Sleeper behaves correctly until it is part of many trees and has a good score. Then its whole group defects at once,
// withholding real operations and sending forged ones. This is the covert flash attack of Vyzovitis et al.
// ("GossipSub", 2020), which exploits trust that was earned earlier (SEC-2; I12).
type Sleeper struct {
	At time.Duration `yaml:"at,omitempty"` // when to defect, after boot; 0 means 10 s

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Sleeper) Kind() string { return "sleeper" }

func (*Sleeper) Lies() []string {
	return []string{"withheld", "altered bytes", "bad signature", "stolen identity", "copied certificate"}
}

func (s *Sleeper) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy {
		return &sleeper{at: explicit.Or(s.Zeros, "at", s.At, 10*time.Second), forger: forger{every: 4, store: op.NewStore(1 << 20)}}
	})
}

type sleeper struct {
	forger
	at time.Duration
}

func (s *sleeper) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	return l.now.Mono >= s.at && withholder{}.effect(l, e, out)
}

func (s *sleeper) after(l *wrapper, in step.Input, out *step.Effects) {
	if l.now.Mono >= s.at {
		s.forger.after(l, in, out)
	}
}
