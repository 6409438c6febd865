package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Mutineer is one of a group of admins, in a space where admins may remove admins. At the same instant each revokes the
// next two and the most recent writers, back-dated to the genesis. The aim is that nodes that learn of the revocation
// cycles in different orders resolve them differently (SEC-1; I13, I19).
type Mutineer struct{}

func (*Mutineer) Kind() string { return "mutineer" }

func (*Mutineer) Lies() []string { return []string{"revoke in a cycle"} }

func (*Mutineer) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return mutineer{} })
}

type mutineer struct{ honest }

func (mutineer) after(l *wrapper, in step.Input, out *step.Effects) {
	if !l.roundDue(in, 6*time.Second, 1, out) {
		return
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		group, p := l.env.Gang, l.newSigner(log)
		targets := append(recentWriters(log), group[(l.env.groupIndex()+1)%len(group)].Key, group[(l.env.groupIndex()+2)%len(group)].Key)
		p.publish("revoke in a cycle", p.draft(rights.Revoke(targets), log.Genesis), out)
	}
}
