package byzantine

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Shuffler passes nothing on when it should. Each second it sends what came meanwhile, the last first, so that effects come before their
// causes (VM-5; I5, I13).
type Shuffler struct{}

func (*Shuffler) Kind() string { return "shuffler" }

func (*Shuffler) Lies() []string { return []string{"effects before causes"} }

func (*Shuffler) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return &shuffler{} })
}

type shuffler struct {
	withholder
	held [][]*op.Operation // by log
}

func (s *shuffler) after(l *liar, in step.Input, out *step.Effects) {
	logs := l.node.Insides().Journal.Logs()
	s.held = append(s.held, make([][]*op.Operation, len(logs)-len(s.held))...)
	for log, e := range l.news() {
		i := slices.Index(logs, log)
		s.held[i] = append(s.held[i], e.Op)
	}
	if !l.round(in, time.Second, 30, out) {
		return
	}
	for i, ops := range s.held {
		for _, o := range slices.Backward(ops) {
			l.spread(logs[i].ID, "effects before causes", o.Bytes, out)
		}
		s.held[i] = nil
	}
}
