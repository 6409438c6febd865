package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Overstayer keeps writing after its scoped grant has expired or its key was rotated. Whenever an operation may end a
// grant, it signs a write with the parents and wall time of the moment at which it received its own grant (APP-SUB;
// I19, I21).
type Overstayer struct{}

func (*Overstayer) Kind() string { return "overstayer" }

func (*Overstayer) Lies() []string { return []string{"write from before the end"} }

func (*Overstayer) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &overstayer{grants: map[op.SpaceID]*op.Operation{}} })
}

type overstayer struct {
	honest
	grants map[op.SpaceID]*op.Operation
}

func (s *overstayer) after(l *wrapper, _ step.Input, out *step.Effects) {
	for log, e := range l.newEntries() {
		switch grant := s.grants[log.ID]; e.Op.Kind {
		case op.RightsGrant, op.RightsDelegate:
			if grant == nil && l.targetsSelf(e.Op) {
				s.grants[log.ID] = e.Op
			}
		case op.RightsTime, op.RightsEpoch, op.RightsRecall:
			if grant != nil {
				p := l.newSigner(log)
				x := p.draft(draftVertex("note", "still here"), grant.ID)
				x.header.WallMS = grant.WallMS
				p.publish("write from before the end", x, out)
			}
		}
	}
}
