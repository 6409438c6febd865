package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Accomplice is an admin in good standing that covertly readmits everyone whom others remove, with a grant made to look
// concurrent with the revoke. Like any node, it also builds on whatever the removed members have back-dated (SEC-1; I19).
type Accomplice struct{}

func (*Accomplice) Kind() string { return "accomplice" }

func (*Accomplice) Lies() []string { return []string{"grant beside a revoke"} }

func (*Accomplice) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return accomplice{} })
}

type accomplice struct{ honest }

func (accomplice) after(l *wrapper, _ step.Input, out *step.Effects) {
	for log, e := range l.newEntries() {
		if c, _ := op.ChangeOf(op.RightsRevoke, e.Op.Args); e.Op.Kind == op.RightsRevoke {
			p := l.newSigner(log)
			p.publish("grant beside a revoke", p.draft(rights.Grant(c.Who, op.Member), parentsOf(e.Op)...), out)
		}
	}
}

// parentsOf returns the causal parents of an operation. Another operation with the same parents is concurrent with it.
func parentsOf(o *op.Operation) []op.ID { return append([]op.ID{o.Prev}, o.Deps...) }
