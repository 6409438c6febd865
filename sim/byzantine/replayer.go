package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Replayer sends again what was long delivered: the oldest operations of each space, also in the name of the others. It wants them to
// count twice, or their authors to be blamed (SEC-2; I1, I15).
type Replayer struct{}

func (*Replayer) Kind() string { return "replayer" }

func (*Replayer) Lies() []string { return []string{"replay", "replay in another space"} }

func (*Replayer) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return replayer{} })
}

type replayer struct{ honest }

func (replayer) after(l *liar, in step.Input, out *step.Effects) {
	if !l.round(in, 4*time.Second, 4, out) {
		return
	}
	logs := l.node.Insides().Journal.Logs()
	for _, from := range logs {
		for _, e := range from.Entries[:min(from.Count(), 6)] {
			for _, to := range logs {
				kind := "replay"
				if to != from {
					kind = "replay in another space"
				}
				l.spread(to.ID, kind, e.Op.Bytes, out)
			}
		}
	}
}
