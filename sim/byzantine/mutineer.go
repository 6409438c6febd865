package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Mutineer is one of a gang of admins, where admins remove admins. At one instant each removes the next two, and the members who wrote last,
// as if it had heard of nothing. They want nodes that hear of the cycles in different orders to break them differently (SEC-1; I13, I19).
type Mutineer struct{}

func (*Mutineer) Kind() string { return "mutineer" }

func (*Mutineer) Lies() []string { return []string{"revoke in a cycle"} }

func (*Mutineer) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return mutineer{} })
}

type mutineer struct{ honest }

func (mutineer) after(l *liar, in step.Input, out *step.Effects) {
	if !l.round(in, 6*time.Second, 1, out) {
		return
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		gang, p := l.env.Gang, l.pen(log)
		whom := append(writers(log), gang[(l.env.place()+1)%len(gang)].Key, gang[(l.env.place()+2)%len(gang)].Key)
		p.tell("revoke in a cycle", p.draft(rights.Revoke(whom), log.Genesis), out)
	}
}
