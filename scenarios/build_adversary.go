package scenarios

import (
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// adversary holds what Byzantine nodes know before the run: the private keys of their own group, and the addresses and
// public keys of all groups.
type adversary struct {
	seed           sim.Seed
	allies, public map[string][]byzantine.Peer // by group; only allies have private keys
	kernels        map[string]step.KernelInfo
}

func newAdversary(c *layout, seed sim.Seed, kernels map[string]step.KernelInfo) *adversary {
	p := &adversary{seed, map[string][]byzantine.Peer{}, map[string][]byzantine.Peer{}, kernels}
	for _, m := range c.hosts {
		peer, g := byzantine.Peer{Addr: sim.AddrOf(m.host), Key: m.identity}, m.group.Name
		p.public[g] = append(p.public[g], peer)
		if peer.Seed = m.seed; m.group.Liar != nil {
			p.allies[g] = append(p.allies[g], peer)
		}
	}
	return p
}

// wrap makes a host's node, or its signaling service, Byzantine.
func (p *adversary) wrap(m *hostInfo, inner func(uint32) *node.Node) func(uint32) sim.Process {
	strategy, env := m.group.Liar.Spec, byzantine.Env{Host: m.host, Seed: p.seed, Identity: m.seed, Gang: p.allies[m.group.Name], Kernels: p.kernels}
	if a, ok := strategy.(byzantine.Aimed); ok {
		env.Targets = p.public[a.Aim()]
	}
	if m.group.Signaling {
		return strategy.(byzantine.Servant).Serve(env)
	}
	return strategy.Seat(inner, env)
}
