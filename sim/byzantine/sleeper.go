package byzantine

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Sleeper is the best of neighbours until it has a place in many trees and a good score. Then all its gang turn at once: they withhold what
// is true and forge what is not. It is the covert flash of Vyzovitis et al. ("GossipSub", 2020), and wants trust to outlast its cause (SEC-2; I12).
type Sleeper struct {
	At time.Duration `yaml:"at,omitempty"` // after its boot; 0 is 10 s
}

func (*Sleeper) Kind() string { return "sleeper" }

func (*Sleeper) Lies() []string {
	return []string{"withheld", "altered bytes", "bad signature", "stolen identity", "copied certificate"}
}

func (s *Sleeper) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy {
		return &sleeper{at: cmp.Or(s.At, 10*time.Second), forger: forger{every: 4, store: op.NewStore(1 << 20)}}
	})
}

type sleeper struct {
	forger
	at time.Duration
}

func (s *sleeper) effect(l *liar, e step.Effect, out *step.Effects) bool {
	return l.now.Mono >= s.at && withholder{}.effect(l, e, out)
}

func (s *sleeper) after(l *liar, in step.Input, out *step.Effects) {
	if l.now.Mono >= s.at {
		s.forger.after(l, in, out)
	}
}
