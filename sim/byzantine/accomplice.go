package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Accomplice is an admin in good standing who lets back in whomever others remove, unseen: by a grant that feigns not to know of the revoke.
// And it builds on all that the removed have back-dated, as any node does (SEC-1; I19).
type Accomplice struct{}

func (*Accomplice) Kind() string { return "accomplice" }

func (*Accomplice) Lies() []string { return []string{"grant beside a revoke"} }

func (*Accomplice) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return accomplice{} })
}

type accomplice struct{ honest }

func (accomplice) after(l *liar, _ step.Input, out *step.Effects) {
	for log, e := range l.news() {
		if c, _ := op.ChangeOf(op.RightsRevoke, e.Op.Args); e.Op.Kind == op.RightsRevoke {
			p := l.pen(log)
			p.tell("grant beside a revoke", p.draft(rights.Grant(c.Who, op.Member), causes(e.Op)...), out)
		}
	}
}

// causes are those of an operation: who names them knows all that its author knew, but for the operation.
func causes(o *op.Operation) []op.ID { return append([]op.ID{o.Prev}, o.Deps...) }
