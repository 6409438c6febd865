package byzantine

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Amnesiac is a beacon, or any replica, that acknowledges everything and stores nothing. No operation reaches its disk
// or any other node (REP-3; I3).
type Amnesiac struct{}

func (*Amnesiac) Kind() string { return "amnesiac" }

func (*Amnesiac) Lies() []string { return []string{"forgotten", "withheld"} }

func (*Amnesiac) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return amnesiac{} })
}

type amnesiac struct{ withholder }

func (s amnesiac) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	c, ok := e.(*step.Commit)
	if !ok {
		return s.withholder.effect(l, e, out)
	}
	kept := slices.DeleteFunc(slices.Clone(c.Put), func(r step.Record) bool {
		return strings.HasPrefix(r.Key, "op/") || strings.HasPrefix(r.Key, "op2/")
	})
	if out.Commit(c.ID, c.Strict, kept, c.Delete); len(kept) < len(c.Put) {
		noteByzantine(out, "forgotten", -1)
	}
	return true
}
