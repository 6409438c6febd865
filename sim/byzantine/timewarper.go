package byzantine

import (
	"math"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Timewarper writes with false clocks, to win over whatever others will write: wall times a century ahead and behind, which are taken and
// mean nothing, and logical clocks that leap to the wall time and to the greatest number, which are refused (SIM-3; I6).
type Timewarper struct{}

func (*Timewarper) Kind() string { return "timewarper" }

func (*Timewarper) Lies() []string { return []string{"false wall time", "leaping clock"} }

func (*Timewarper) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return timewarper{} })
}

type timewarper struct{ honest }

const century = 100 * 365 * 24 * time.Hour

func (timewarper) after(l *liar, in step.Input, out *step.Effects) {
	if !l.round(in, 3*time.Second, 4, out) {
		return
	}
	wall := (l.now.Wall + century*time.Duration(l.rounds%2*2-1)).Milliseconds()
	for _, log := range l.node.Insides().Journal.Logs() {
		d, ok := retitle(log, "title", "for ever")
		if !ok {
			d = note("note", "for ever")
		}
		for _, leap := range [...]uint64{0, uint64(wall), math.MaxUint64} {
			p, kind := l.pen(log), "false wall time"
			x := p.draft(d, log.Heads()...)
			if x.header.WallMS = wall; leap > 0 {
				x.header.Clock, kind = leap, "leaping clock"
			}
			p.tell(kind, x, out)
		}
	}
}
