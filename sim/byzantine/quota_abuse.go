package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Glutton is a member that tries to exceed a space's quota. It keeps writing after its chain has spent the quota,
// delegates to a sock puppet, and then starts many new chains, every other one back-dated to the genesis (SEC-2; I16).
// In a sealed space it passes its writes off as key shares, which no quota counts.
type Glutton struct{}

func (*Glutton) Kind() string { return "glutton" }

func (*Glutton) Lies() []string {
	return []string{"chain beyond the quota", "puppet with a quota of its own", "one more chain"}
}

func (*Glutton) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return glutton{} })
}

type glutton struct{ honest }

// writesPerRound is the number of writes in a round, each of about half a quota.
const writesPerRound = 4

func (glutton) after(l *wrapper, in step.Input, out *step.Effects) {
	if !l.roundDue(in, 3*time.Second, 3, out) {
		return
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		write := func(p *chainSigner, kind string, parents ...op.ID) {
			x := p.draft(draftVertex("flotsam", kind), parents...)
			if log.Op(0).Charter.Secrecy != op.Plain {
				x.draft.Kind = op.KeysShare
				x.header.Schema = x.draft.Schema()
			}
			x.padTo(int(min(max(log.Op(0).Charter.Quota/2, 1<<10), op.MaxBytes)))
			p.publish(kind, x, out)
		}
		if l.rounds > 1 {
			for range writesPerRound / 2 {
				write(l.newSigner(log), "one more chain", log.Heads()...)
				write(l.newSigner(log), "one more chain", log.Genesis)
			}
			continue
		}
		p, issuer := l.newSigner(log), l.newSigner(log)
		for range writesPerRound {
			write(p, "chain beyond the quota", log.Heads()...)
		}
		delegation := rights.Change(op.RightsDelegate, op.Change{Who: []op.Key{l.newPuppetSigner(log).key()}, Role: op.Member})
		issuer.publish("puppet with a quota of its own", issuer.draft(delegation, log.Heads()...), out)
	}
}
