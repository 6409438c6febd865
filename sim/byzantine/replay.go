package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Replayer resends the oldest operations of each space long after their delivery, also labelled as belonging to other
// spaces. It aims to have them applied twice, or their authors blamed (SEC-2; I1, I15).
type Replayer struct{}

func (*Replayer) Kind() string { return "replayer" }

func (*Replayer) Lies() []string { return []string{"replay", "replay in another space"} }

func (*Replayer) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return replayer{} })
}

type replayer struct{ honest }

func (replayer) after(l *wrapper, in step.Input, out *step.Effects) {
	if !l.roundDue(in, 4*time.Second, 4, out) {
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
				l.pushToAll(to.ID, kind, e.Op.Bytes, out)
			}
		}
	}
}
