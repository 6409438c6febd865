package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Overstayer goes on writing when its pass has lapsed, or its key was rotated: whenever anything ends a pass it signs a write whose causes and
// wall time are those of the moment at which it got its own (APP-SUB; I19, I21).
type Overstayer struct{}

func (*Overstayer) Kind() string { return "overstayer" }

func (*Overstayer) Lies() []string { return []string{"write from before the end"} }

func (*Overstayer) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return &overstayer{passes: map[op.SpaceID]*op.Operation{}} })
}

type overstayer struct {
	honest
	passes map[op.SpaceID]*op.Operation
}

func (s *overstayer) after(l *liar, _ step.Input, out *step.Effects) {
	for log, e := range l.news() {
		switch pass := s.passes[log.ID]; e.Op.Kind {
		case op.RightsGrant, op.RightsDelegate:
			if pass == nil && l.named(e.Op) {
				s.passes[log.ID] = e.Op
			}
		case op.RightsTime, op.RightsEpoch, op.RightsRecall:
			if pass != nil {
				p := l.pen(log)
				x := p.draft(note("note", "still here"), pass.ID)
				x.header.WallMS = pass.WallMS
				p.tell("write from before the end", x, out)
			}
		}
	}
}
