package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Glutton is a member who wants more than the quota of a space. It writes on where its chain has spent it, lends its right to a puppet, and
// then begins chain after chain, every other one back-dated to the genesis (SEC-2; I16).
type Glutton struct{}

func (*Glutton) Kind() string { return "glutton" }

func (*Glutton) Lies() []string {
	return []string{"chain beyond the quota", "puppet with a quota of its own", "one more chain"}
}

func (*Glutton) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return glutton{} })
}

type glutton struct{ honest }

// helpings is how many writes a round has, each of about half a quota.
const helpings = 4

func (glutton) after(l *liar, in step.Input, out *step.Effects) {
	if !l.round(in, 3*time.Second, 3, out) {
		return
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		write := func(p *pen, kind string, causes ...op.ID) {
			x := p.draft(note("flotsam", kind), causes...)
			x.fill(int(min(max(log.Op(0).Charter.Quota/2, 1<<10), op.MaxBytes)))
			p.tell(kind, x, out)
		}
		if l.rounds > 1 {
			for range helpings / 2 {
				write(l.pen(log), "one more chain", log.Heads()...)
				write(l.pen(log), "one more chain", log.Genesis)
			}
			continue
		}
		p, lender := l.pen(log), l.pen(log)
		for range helpings {
			write(p, "chain beyond the quota", log.Heads()...)
		}
		loan := rights.Change(op.RightsDelegate, op.Change{Who: []op.Key{l.puppet(log).key()}, Role: op.Member})
		lender.tell("puppet with a quota of its own", lender.draft(loan, log.Heads()...), out)
	}
}
