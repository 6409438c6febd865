package byzantine

import (
	"math"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Timewarper writes with false clocks, to win against all future writes. Its wall times are a century ahead or behind,
// which nodes admit, and which win only against concurrent writes. Its logical clocks jump to the wall time or to the
// maximum value, which nodes refuse (SIM-3; I6).
type Timewarper struct{}

func (*Timewarper) Kind() string { return "timewarper" }

func (*Timewarper) Lies() []string { return []string{"false wall time", "leaping clock"} }

func (*Timewarper) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return timewarper{} })
}

type timewarper struct{ honest }

const century = 100 * 365 * 24 * time.Hour

func (timewarper) after(l *wrapper, in step.Input, out *step.Effects) {
	if !l.roundDue(in, 3*time.Second, 4, out) {
		return
	}
	wall := (l.now.Wall + century*time.Duration(l.rounds%2*2-1)).Milliseconds()
	for _, log := range l.node.Insides().Journal.Logs() {
		d, ok := draftUpdate(log, "title", "for ever")
		if !ok {
			d = draftVertex("note", "for ever")
		}
		for _, leap := range [...]uint64{0, uint64(wall), math.MaxUint64} {
			p, kind := l.newSigner(log), "false wall time"
			x := p.draft(d, log.Heads()...)
			if x.header.WallMS = wall; leap > 0 {
				x.header.Clock, kind = leap, "leaping clock"
			}
			p.publish(kind, x, out)
		}
	}
}
