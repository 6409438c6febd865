package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Flooder has every right, and uses it without measure: operations as large as may be, and one long chain of small ones. All must take them,
// and it wants that to overflow their connections and hold up what others write (SIM-3; I16).
type Flooder struct{}

func (*Flooder) Kind() string { return "flooder" }

func (*Flooder) Lies() []string { return []string{"huge operation", "long chain"} }

func (*Flooder) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return flooder{} })
}

type flooder struct{ honest }

// So many operations come in one frame: small ones that follow each other, and huge ones.
const (
	longChain = 100
	huge      = wire.MaxFrame / op.MaxBytes / 2
)

func (flooder) after(l *liar, in step.Input, out *step.Effects) {
	if !l.round(in, 3*time.Second, 2, out) {
		return
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		p, kind, n := l.pen(log), "long chain", longChain
		if l.rounds == 2 {
			kind, n = "huge operation", huge
		}
		f := wire.Gossip{Space: log.ID}
		for causes := log.Heads(); len(f.Ops) < n; causes = nil {
			x := p.draft(note("flotsam", kind), causes...)
			if l.rounds == 2 {
				x.fill(op.MaxBytes)
			}
			f.Ops = append(f.Ops, wire.Payload{Hops: 1, Op: p.sign(x)})
		}
		for _, link := range l.node.Insides().Links {
			if link.First(log.ID) && link.Version >= wire.V3 {
				say(link.Conn, kind, &f, out)
			}
		}
	}
}
